#pragma once
// What both lives of `serve` begin with, and how they tell of themselves.

#include <string_view>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/state/fleet_state.h"
#include "reconcilers/runtime/host/controller_host.h"
#include "reconcilers/runtime/logging/log.h"
#include "store/log/event_log.h"
#include "store/snapshots/snapshot_store.h"

namespace esaas::api {

/// Folds of a past state further than so many events are refused: about a second.
inline constexpr std::uint64_t kPastEventsFoldedMax = 1'000'000;

Time system_now();

/// As store::recover; what it warns of is in the program's log.
Result<state::FleetState> recover_state(const store::EventLog& log, const store::SnapshotStore& snapshots);

/// HostConfig::note: into the program's log.
void note_of_controller(loop::Severity severity, std::string_view what, const log::Fields& fields);

}  // namespace esaas::api
