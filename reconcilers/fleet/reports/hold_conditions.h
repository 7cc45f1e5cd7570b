#pragma once
// Holds as conditions: which are a normal step, which need a person, and what that person can do. Pure.

#include "core/base/time.h"
#include "reconcilers/fleet/reports/condition.h"

namespace esaas::reports {

/// Waits of a moment are part of all work: a hold is shown when it has lasted some seconds, or at once if it tells of a
/// failure.
bool is_shown(const state::Hold& hold, const state::Cluster& cluster, Time now);

/// One condition for each hold that is shown. `active` is the cluster's active operation, or null.
void report_holds(const state::Cluster& cluster, const state::Operation* active, Time now, const Reporter& reporter);

}  // namespace esaas::reports
