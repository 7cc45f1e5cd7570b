#pragma once
// CommandInbox: where the API's threads leave commands for the controller's thread. Bounded, with a share for each
// tenant; a burst costs one wake-up. Thread-safe.

#include <cstddef>
#include <functional>
#include <mutex>
#include <utility>
#include <vector>

#include "reconcilers/loop/front.h"

namespace esaas::loop {

class CommandInbox {
 public:
  struct Item {
    std::vector<Submission> submissions;
    Front::Answers answers;
    FairShares::Lease share = {};
  };

  explicit CommandInbox(std::size_t submissions_max) : shares_(submissions_max) {}

  enum class Put : std::uint8_t { kFull, kFirst, kBehindOthers };
  /// kFull: `item` is untouched. kFirst: nobody has been woken for what is in here yet.
  Put put(Item& item) {
    const ShareHolder holder = item.submissions.empty() ? ShareHolder() : share_holder_of(item.submissions[0].caller);
    item.share = shares_.take(holder, item.submissions.size());
    if (item.share == nullptr) return Put::kFull;
    const std::lock_guard lock(mutex_);
    items_.push_back(std::move(item));
    return items_.size() == 1 ? Put::kFirst : Put::kBehindOthers;
  }

  std::vector<Item> take_all() {
    const std::lock_guard lock(mutex_);
    for (Item& item : items_) item.share = nullptr;
    return std::exchange(items_, {});
  }

  [[nodiscard]] std::size_t queued() const { return shares_.held(); }

 private:
  FairShares shares_;
  std::mutex mutex_;
  std::vector<Item> items_;
};

}  // namespace esaas::loop
