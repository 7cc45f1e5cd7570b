#pragma once
// PlannedCache: the PlannedWork of the newest head. Without it, a scrape of each cluster would index all. Thread-safe.

#include <mutex>

#include "reconcilers/fleet/reports/planned_work.h"

namespace esaas::api {

class PlannedCache {
 public:
  std::shared_ptr<const reports::PlannedWork> of(const std::shared_ptr<const state::Fleet>& head) {
    const std::lock_guard lock(mutex_);
    if (newest_ == nullptr || newest_->head() != head) newest_ = std::make_shared<reports::PlannedWork>(head);
    return newest_;
  }

 private:
  std::mutex mutex_;
  std::shared_ptr<const reports::PlannedWork> newest_;
};

}  // namespace esaas::api
