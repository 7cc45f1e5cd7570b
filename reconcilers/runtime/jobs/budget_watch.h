#pragma once
// BudgetWatch: looks from time to time at what tenants with a budget have spent, and has the controller log what they
// are to be told. A thread of its own, because a month's use is read from the disk.

#include <chrono>
#include <functional>
#include <stop_token>
#include <thread>

#include "core/base/time.h"
#include "reconcilers/loop/front.h"
#include "store/log/renaming_log.h"

namespace esaas::jobs {

class BudgetWatch {
 public:
  /// Begins at once. `front` and `log` outlive the watch. `now` is called on the watch's thread.
  BudgetWatch(loop::Front& front, store::EventLog& log, std::chrono::seconds period, std::function<Time()> now);
  BudgetWatch(const BudgetWatch&) = delete;
  BudgetWatch& operator=(const BudgetWatch&) = delete;

 private:
  void look();

  loop::Front& front_;
  const store::RenamingLog log_;
  const std::function<Time()> now_;
  std::jthread thread_;  // the last member: it uses the others
};

}  // namespace esaas::jobs
