#pragma once
// Requests that copy a cluster, switch to the copy or release it, and what following forbids. Pure.

#include <string_view>

#include "core/base/result.h"
#include "core/commands/begin.h"
#include "core/commands/decide.h"
#include "core/model/rule_ids.h"
#include "core/state/fleet_state.h"

namespace esaas::command {

inline constexpr std::string_view kCopyIsStalled = rule::kCopyIsStalled;

Result<void> validate(const model::CopyCluster& request);
Result<void> validate(const model::SwitchCluster& request);
Result<void> validate(const model::LimitCopy& request);
Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::LimitCopy& request);

/// Refuses the copy of a URL that the configuration does not allow to the cluster's tenant.
Result<void> check_remote(const state::Cluster& cluster, const model::Request& request, const Context& context);

/// For a request of any kind. Other clusters may change while it is queued, so this is asked again when it starts.
Result<void> check_following(const state::FleetState& state, const state::Cluster& cluster,
                             const model::Request& request);

/// The request would destroy a former source that answers, and that may have writes which are nowhere else.
bool waits_for_rescue(const state::Cluster& cluster, const model::Request& request);

}  // namespace esaas::command
