#pragma once
// Requests for companions with a kind (decision 0041): what they must be in themselves, and how they begin. What the
// configuration allows is in companion_catalogue.h. Pure.

#include "core/commands/begin.h"

namespace esaas::command {

inline constexpr std::uint32_t kInstancesMax = 64;

Result<void> validate(const model::SetCompanion& request);
Result<void> validate(const model::RemoveCompanion& request);

/// The group as the request makes it from `before` (null: there is none yet).
model::NodeGroup companion_group(const model::NodeGroup* before, const model::SetCompanion& request);
/// The request that makes the group.
model::SetCompanion companion_request(const model::NodeGroup& group);
event::Event redefined(const model::NodeGroup& before, const model::NodeGroup& after);
/// Removed groups stay in the specification, so their number needs a bound too.
inline constexpr int kGroupNamesMax = 64;
/// Whether the cluster can have one more group.
Result<void> check_room_for_group(const state::Cluster& cluster);

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::SetCompanion& request);
Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::RemoveCompanion& request);
/// kNotFound also for one that was removed.
Result<const model::NodeGroup*> installed_companion(const state::Cluster& cluster, const std::string& name);

/// For a request that `begin` accepts, in place of an update that has not finished. That update is taken back to
/// `former` first, so that an undo or a cancel of this one restores what has run.
Events begin_correction(const state::Cluster& cluster, const std::string& id, const model::SetCompanion& request,
                        const model::NodeGroup& former);

}  // namespace esaas::command
