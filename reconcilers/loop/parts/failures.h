#pragma once
// Failures: why a task ended is in what it wrote last, which is read from its sandbox and logged. One thread.

#include <cstdint>
#include <set>
#include <string>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/model/platforms.h"
#include "reconcilers/loop/parts/journal.h"
#include "reconcilers/loop/ports.h"

namespace esaas::loop {

class Failures {
 public:
  Failures(Journal& journal, Ports& ports) : journal_(journal), ports_(ports) {}

  /// Has the last words of the node's task read if it failed by itself. `cause_seq` is of the event that told of it.
  void explain(const std::string& cluster_name, const state::Node& node, std::uint64_t cause_seq);
  /// The same of tasks that failed lately and are not explained: whose end was logged right before the controller
  /// ended, or while no master was there to tell where agents listen. Call it after a subscription.
  void explain_recent(Time now, std::string_view platform = model::kMesos);
  /// What came of Ports::read_failure: the end of the task's log. Without it the failure stays unexplained.
  void read(const FailedTask& task, const Result<std::string>& log, Time now);
  [[nodiscard]] bool is_being_read(const std::string& task_id) const { return being_read_.contains(task_id); }

 private:
  Journal& journal_;
  Ports& ports_;
  std::set<std::string> being_read_;  // by task
};

}  // namespace esaas::loop
