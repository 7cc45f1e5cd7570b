#pragma once
// Clusters that the controller cannot plan (decision 0046). A hold in the log says so, and so outlasts a restart. Pure.

#include <optional>
#include <string_view>

#include "core/commands/begin.h"
#include "core/commands/decide.h"
#include "core/model/rule_ids.h"

namespace esaas::command {

/// Planning threw or failed an assertion. It is tried again by itself.
inline constexpr std::string_view kPlanningFailed = rule::kPlanningFailed;
/// Planning did not return. Another try could stop the fleet again, so it takes an administrator or a delete.
inline constexpr std::string_view kPlanningHung = rule::kPlanningHung;

/// The hold kPlanningHung, or null.
const state::Hold* hang_of(const state::Cluster& cluster);
event::Event hang_ended();

Result<Events> decide(const state::FleetState& state, const ReinstateCluster& command, const Context& context);

}  // namespace esaas::command
