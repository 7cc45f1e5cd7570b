#pragma once
// Clusters that follow another one (decision 0039): what the state says of them, and how events change it. Pure.

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/state/fleet_state.h"

namespace esaas::event {
class FollowerAdded;
class FollowingChanged;
class WriteBlocksLeft;
}  // namespace esaas::event

namespace esaas::state {

/// The cluster that this one follows, or null.
const Cluster* source_of(const FleetState& state, const Cluster& cluster);
/// It copies a cluster outside ESaaS.
bool follows_url(const Cluster& cluster);
/// Its proxies and companions use the nodes of the cluster that it follows.
bool leads_to_source(const Cluster& cluster);
/// At most one of them keeps a copy; the others are released.
std::vector<const Cluster*> followers_of(const FleetState& state, const Cluster& cluster);
/// The proxies of a deleted follower are told nothing any more, and lead to its source until they have stopped.
std::vector<const Cluster*> deleted_followers_of(const FleetState& state, const Cluster& cluster);
/// It has never had all of its source's data. A former source has that of before the switch.
bool is_first_copy(const model::Following& following);
/// A former source after its rescue, which catches up only when no client is seen to use its nodes.
bool is_guarded(const model::Following& following);
/// The indices of `blocked` are the follower's own, and not those of its source.
bool has_own_blocks(const model::Following& following);
/// What an undelete would resume, or null. A first copy ends with its operation.
const model::Following* following_to_resume(const Cluster& cluster);
/// Only its address is left.
bool is_released(const Cluster& cluster);

/// Where its proxies and companions run.
void add_companion_hosts(const Cluster& cluster, std::set<std::string>& hosts);

/// The node is to run: its cluster does, or it is a proxy of a suspended follower, whose address leads to the source.
bool shall_run(const Cluster& cluster, const Node& node);

/// The purpose of a request whose subject lists indices of `write_blocks`, joined by commas. It belongs to no
/// operation.
inline constexpr std::string_view kLiftWriteBlocks = "policy_lift_write_blocks";
/// The engine has accepted the request.
void note_lifted_blocks(Cluster& cluster, const ElasticsearchRequest& request);

void apply(Cluster& cluster, const event::WriteBlocksLeft& payload, const event::Event& event);
void apply(Cluster& cluster, const event::FollowingChanged& payload, const event::Event& event);
void apply(Cluster& cluster, const event::FollowerAdded& payload, const event::Event& event);

}  // namespace esaas::state
