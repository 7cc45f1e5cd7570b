#include "core/state/kept.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "core/model/health.h"
#include "core/model/ids.h"
#include "core/state/evolve_node.h"
#include "core/state/node_facts.h"
#include "core/state/outage.h"

namespace esaas::state {
namespace {

void forget_kept(Cluster& cluster, const std::string& name) {
  if (find_kept(cluster, name) == nullptr) return;
  auto& items = *cluster.mutable_kept()->mutable_items();
  items.erase(std::ranges::find(items, name, &model::Kept::name));
  if (items.empty()) cluster.clear_kept();
}

void unassign(Cluster& cluster, const std::string& volume_id) {
  for (Node& node : *cluster.mutable_nodes()) {
    if (node.kept_volume() == volume_id) node.clear_kept_volume();
  }
}

}  // namespace

const model::Kept* find_kept(const Cluster& cluster, std::string_view name) {
  const auto found = std::ranges::find(cluster.kept().items(), name, &model::Kept::name);
  return found == cluster.kept().items().end() ? nullptr : &*found;
}

const Node* node_assigned_to(const Cluster& cluster, std::string_view volume_id) {
  const auto found = std::ranges::find(cluster.nodes(), volume_id, &Node::kept_volume);
  return volume_id.empty() || found == cluster.nodes().end() ? nullptr : &*found;
}

const model::NodeGroup* group_of_volume(const Cluster& cluster, std::string_view volume_id) {
  const auto id = model::parse_id(volume_id);
  return id ? find_group(cluster.spec(), id->node.substr(0, id->node.rfind('-'))) : nullptr;
}

const Node* master_that_lost(const Cluster& cluster, const model::Kept& kept) {
  if (model::is_known(cluster.health()) || cluster.health_since_at_us() > kept.since_at_us()) return nullptr;
  const auto node = std::ranges::find(cluster.nodes(), kept.name(), &Node::lost_volume_id);
  if (node == cluster.nodes().end() || node->removing()) return nullptr;
  const model::NodeGroup* group = find_group(cluster.spec(), node->group());
  return group != nullptr && is_master_eligible(*group) ? &*node : nullptr;
}

bool may_hold_data(const Cluster& cluster, const Node& node) {
  const model::NodeGroup* group = find_group(cluster.spec(), node.group());
  if (group == nullptr) return true;
  if (!holds_data(*group) && !is_master_eligible(*group)) return false;
  return node.ever_joined() || node.has_kept_volume() || (holds_data(*group) && node.attempt() > 0);
}

bool may_hold_data(const Cluster& cluster, std::string_view volume_id) {
  const model::NodeGroup* group = group_of_volume(cluster, volume_id);
  return group == nullptr || holds_data(*group) || is_master_eligible(*group);
}

bool is_of_a_deleted_cluster(const Cluster* cluster, std::string_view volume_id) {
  if (cluster == nullptr || cluster->phase() == CLUSTER_PHASE_DELETING) return true;
  const auto id = model::parse_id(volume_id);
  return id && id->seq < cluster->created_seq() && find_kept(*cluster, volume_id) == nullptr;
}

bool has_formed(const Cluster& cluster) {
  return cluster.bootstrapped() || std::ranges::any_of(cluster.nodes(), &Node::ever_joined);
}

bool may_be_another_cluster(const Cluster& cluster, const Node& node) {
  if (!node.has_kept_volume() || !can::kKeepVotes.contains(cluster.spec().version())) return false;
  return std::ranges::any_of(cluster.nodes(), [&](const Node& other) {
    const model::NodeGroup* group = find_group(cluster.spec(), other.group());
    return group != nullptr && is_master_eligible(*group) && other.ever_joined() && has_place(other) &&
           !other.has_kept_volume() && !other.removing() && !other.declared_lost();
  });
}

void end_keeping(Cluster& cluster, Node& node) {
  if (!cluster.has_kept()) return;
  forget_kept(cluster, node.place().volume_id());
  if (node.kept_volume() == node.place().volume_id()) node.clear_kept_volume();
}

void apply(Cluster& cluster, const event::KeptBegan& payload, const event::Event& event) {
  const std::string& name = payload.kept().name();
  forget_kept(cluster, name);
  model::Kept& kept = *cluster.mutable_kept()->add_items() = payload.kept();
  kept.set_since_at_us(event.time_at_us());
  Node* node = find_node(cluster, payload.node());
  if (node == nullptr || node->place().volume_id() != name) return;
  note_volume_left(cluster, *node, event.time_at_us());
  clear_place(*node);
  unassign(cluster, name);
  if (payload.returns()) node->set_kept_volume(name);
}

void apply(Node& node, const event::KeptVolumeAssigned& payload, const event::Event&) {
  node.clear_kept_volume();
  if (!payload.name().empty()) node.set_kept_volume(payload.name());
}

void apply(Cluster& cluster, const event::KeptPurged& payload, const event::Event& event) {
  if (find_kept(cluster, payload.name()) == nullptr) return;
  model::Kept& kept = *std::ranges::find(*cluster.mutable_kept()->mutable_items(), payload.name(), &model::Kept::name);
  if (payload.loses_metadata()) cluster.set_metadata_lost_seq(event.seq());
  kept.set_purge_seq(event.seq());
  kept.set_until_at_us(event.time_at_us());
  unassign(cluster, payload.name());
}

void apply(Cluster& cluster, const event::KeptEnded& payload, const event::Event&) {
  forget_kept(cluster, payload.name());
  unassign(cluster, payload.name());
}

void apply(Cluster& cluster, const event::ClusterDeletionDeferred& payload, const event::Event& event) {
  cluster.set_phase(CLUSTER_PHASE_SUSPENDED);
  cluster.mutable_deleted()->set_seq(event.seq());
  cluster.mutable_deleted()->set_until_at_us(event.time_at_us() + std::int64_t{payload.keep_s()} * 1'000'000);
  if (payload.has_followed()) *cluster.mutable_deleted()->mutable_followed() = payload.followed();
  cluster.set_revision(event.seq());
}

void apply(Cluster& cluster, const event::ClusterUndeleted&, const event::Event& event) {
  cluster.set_phase(CLUSTER_PHASE_RUNNING);
  cluster.clear_deleted();
  cluster.set_revision(event.seq());
}

void apply(Cluster& cluster, const event::ProtectionChanged& payload, const event::Event& event) {
  cluster.clear_is_protected();
  if (payload.enabled()) cluster.set_is_protected(true);
  cluster.set_revision(event.seq());
}

}  // namespace esaas::state
