#pragma once
// Changes of the engines' cluster settings. The state does not hold these settings, so they come from the log.

#include <cstdint>

#include "store/log/event_log.h"
#include "store/views/state_diff.h"

namespace esaas::store {

/// Adds what requests have changed between the two states, as `settings.SCOPE[KEY]`. May block on the disk.
Result<void> add_settings_diff(const EventLog& log, const state::FleetState& before, const state::FleetState& after,
                               const DiffQuery& query, Diff& diff);

}  // namespace esaas::store
