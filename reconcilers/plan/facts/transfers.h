#pragma once
// Measures recoveries, drains, restores and snapshots. The log gets a measurement at growing intervals, and when work
// stalls, resumes or ends. So it alone tells slow work from stuck work. Pure.

#include <optional>

#include "core/state/state.pb.h"
#include "reconcilers/plan/observation.h"

namespace esaas::reconcile {

bool has_transfers(const state::Cluster& cluster, const Observation& seen);
void ask_for_progress(const state::Cluster& cluster, const Observation& seen, Questions& questions);

/// Nothing if there is no news for the log.
std::optional<model::Transfers> measure_transfers(const state::Cluster& cluster, const Observation& seen);

}  // namespace esaas::reconcile
