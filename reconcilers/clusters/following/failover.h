#pragma once
// Whether a standby takes over by itself: its source is down, and it was not far behind when that began. Pure.

#include <optional>

#include "reconcilers/plan/draft.h"
#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

struct Failover {
  bool is_near = false;                        ///< it happens in a moment, unless the source comes back
  std::optional<model::Warrant> warrant = {};  ///< it happens now
};

/// Says by a hold what it waits for.
Failover judge_failover(const View& view, Draft& draft);

Duration lag_max_of(const model::Following& following, const Settings& settings);

}  // namespace esaas::reconcile
