#pragma once
// Requests about what is kept for a second chance: volumes, indices and deleted clusters; and protection from deletion
// (decision 0045). Pure.

#include <cstdint>
#include <string>

#include "core/commands/begin.h"
#include "core/commands/decide.h"

namespace esaas::command {

/// 90 days.
inline constexpr std::uint32_t kKeepSecondsMax = 7'776'000;

/// Fills in what a delete or a restore leaves to the controller.
Result<model::Request> settle_keeping(const state::FleetState& state, const state::Cluster& cluster,
                                      model::Request request, const Context& context);
/// Refuses what protection forbids, and what a deleted cluster cannot do.
Result<void> check_keeping(const state::Cluster& cluster, const model::Request& request);
/// What takes back the restore of a volume, besides the count of its group.
Events cancel_restore(const state::Cluster& cluster, const model::RestoreKept& request);
/// The node that starts on the volume in place of its own: the only master, or one whose vote is missing.
/// Null: the volume comes beside the others.
const state::Node* node_that_swaps(const state::Cluster& cluster, const model::Kept& kept);

Result<void> validate(const model::ProtectCluster& request);
Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::UndeleteCluster& request);
Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::ProtectCluster& request);
Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::RestoreKept& request);
Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::PurgeKept& request);

Result<Events> decide(const state::FleetState& state, const SetTenantRetention& command, const Context& context);

}  // namespace esaas::command
