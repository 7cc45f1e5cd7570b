#pragma once
// Kept volumes and indices, deferred deletions and protection in the state (decision 0045). Pure.

#include <string_view>

#include "core/state/fleet_state.h"

namespace esaas::event {
class ClusterDeletionDeferred;
class ClusterUndeleted;
class KeptBegan;
class KeptEnded;
class KeptPurged;
class KeptVolumeAssigned;
class ProtectionChanged;
}  // namespace esaas::event

namespace esaas::state {

/// Each is null when there is none.
const model::Kept* find_kept(const Cluster& cluster, std::string_view name);
const Node* node_assigned_to(const Cluster& cluster, std::string_view volume_id);
/// The group of the node that the volume was made for.
const model::NodeGroup* group_of_volume(const Cluster& cluster, std::string_view volume_id);

/// The master that was declared lost with this volume, if the cluster has not answered since: it may lack that vote.
const Node* master_that_lost(const Cluster& cluster, const model::Kept& kept);

/// False only when the log shows that the volume has neither shards nor cluster state.
bool may_hold_data(const Cluster& cluster, const Node& node);
bool may_hold_data(const Cluster& cluster, std::string_view volume_id);
/// A person deleted the cluster that the volume was made for. `cluster` has that name now, or is null.
bool is_of_a_deleted_cluster(const Cluster* cluster, std::string_view volume_id);
/// Some node has been a member.
bool has_formed(const Cluster& cluster);
/// From 7 on, a volume that once had the only vote elects itself, beside the present masters. A node on a restored
/// volume therefore cannot speak for the cluster until a member has listed it.
bool may_be_another_cluster(const Cluster& cluster, const Node& node);

/// The node runs on its kept volume, or has it as an ordinary place again.
void end_keeping(Cluster& cluster, Node& node);

void apply(Cluster& cluster, const event::KeptBegan& payload, const event::Event& event);
void apply(Node& node, const event::KeptVolumeAssigned& payload, const event::Event& event);
void apply(Cluster& cluster, const event::KeptPurged& payload, const event::Event& event);
void apply(Cluster& cluster, const event::KeptEnded& payload, const event::Event& event);
void apply(Cluster& cluster, const event::ClusterDeletionDeferred& payload, const event::Event& event);
void apply(Cluster& cluster, const event::ClusterUndeleted& payload, const event::Event& event);
void apply(Cluster& cluster, const event::ProtectionChanged& payload, const event::Event& event);

/// Its data is on a volume that other agents can attach, and so is not lost with its agent.
inline bool keeps_volume_without_agent(const Cluster& cluster, const Node& node) {
  return node.place().roams() && may_hold_data(cluster, node);
}

}  // namespace esaas::state
