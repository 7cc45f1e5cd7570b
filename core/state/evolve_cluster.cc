#include "core/state/evolve_cluster.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <tuple>

#include "core/state/evolve_elasticsearch.h"
#include "core/state/fleet_state.h"
#include "core/state/kept.h"
#include "core/state/launch_inputs.h"
#include "core/state/outage.h"

namespace esaas::state {
namespace {

int index_of_group(const Cluster& cluster, const std::string& group) {
  const auto& groups = cluster.spec().node_groups();
  const auto found = std::ranges::find(groups, group, &model::NodeGroup::name);
  return found == groups.end() ? -1 : static_cast<int>(found - groups.begin());
}

/// The number behind the last dash of a node's name.
std::uint32_t ordinal_of(std::string_view node) {
  const std::string_view digits = node.substr(node.rfind('-') + 1);
  std::uint32_t ordinal = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), ordinal);
  return ordinal;
}

auto hold_key(const Hold& hold) { return std::tie(hold.rule(), hold.node()); }

/// The sentence of a hold (or of its beginning) without the one of many shards that it names.
template <typename Held>
std::string without_shard(const Held& hold) {
  std::string why = hold.why();
  for (const model::Figure& figure : hold.basis()) {
    const auto at = figure.name() == "shard" ? why.find(figure.value()) : std::string::npos;
    if (at != std::string::npos) why.erase(at, figure.value().size());
  }
  return why;
}

/// Where the hold is, or would be: they are sorted, for a cluster may have one for each of a thousand nodes.
int index_of_hold(const Cluster& cluster, const std::string& rule, const std::string& node) {
  const auto found = std::ranges::lower_bound(cluster.holds(), std::tie(rule, node), {}, hold_key);
  return static_cast<int>(found - cluster.holds().begin());
}

bool has_hold_at(const Cluster& cluster, int index, const std::string& rule, const std::string& node) {
  return index < cluster.holds_size() && hold_key(cluster.holds(index)) == std::tie(rule, node);
}

void set_placement(Cluster& cluster, model::NodeGroup& group, const event::PlacementChange& change) {
  group.set_disk_type(change.after().disk_type());
  *group.mutable_constraints() = change.after().constraints();
  const auto mark = [&](model::Place& place) {
    if (!std::ranges::contains(change.outdated(), place.volume_id())) return place.clear_outdated();
    if (!place.has_outdated()) *place.mutable_outdated() = change.before();
  };
  for (Node& node : *cluster.mutable_nodes()) {
    if (node.group() == group.name() && node.has_place()) mark(*node.mutable_place());
  }
  if (!cluster.has_kept()) return;
  for (model::Kept& kept : *cluster.mutable_kept()->mutable_items()) {
    if (kept.has_volume() && group_of_volume(cluster, kept.name()) == &group) mark(*kept.mutable_volume());
  }
}

}  // namespace

Cluster begin_cluster(const event::ClusterCreated& payload, const event::Event& event) {
  Cluster cluster;
  cluster.set_name(payload.name());
  cluster.set_tenant(payload.tenant());
  cluster.set_phase(CLUSTER_PHASE_RUNNING);
  cluster.set_revision(event.seq());
  cluster.set_created_seq(event.seq());
  cluster.set_created_at_us(event.time_at_us());
  *cluster.mutable_spec() = payload.spec();
  *cluster.mutable_labels() = payload.labels();
  cluster.mutable_next_ordinals()->Resize(payload.spec().node_groups_size(), 0);
  cluster.mutable_health()->set_status(model::HEALTH_STATUS_UNKNOWN);
  cluster.set_health_since_at_us(event.time_at_us());
  if (!payload.has_origin()) return cluster;
  *cluster.mutable_outside()->mutable_origin() = payload.origin();
  cluster.mutable_outside()->set_version(payload.spec().version());
  cluster.mutable_spec()->set_outside(true);
  cluster.set_bootstrapped(true);
  return cluster;
}

void apply(Cluster& cluster, const event::NodeGroupScaled& payload, const event::Event& event) {
  const int index = index_of_group(cluster, payload.group());
  if (index < 0) return;
  model::NodeGroup& group = *cluster.mutable_spec()->mutable_node_groups(index);
  group.set_count(payload.count_after());
  group.clear_removed();
  if (payload.removed()) group.set_removed(true);
  cluster.set_revision(event.seq());
}

void apply(Cluster& cluster, const event::NodeGroupResized& payload, const event::Event& event) {
  const int index = index_of_group(cluster, payload.group());
  if (index < 0) return;
  model::NodeGroup& group = *cluster.mutable_spec()->mutable_node_groups(index);
  *group.mutable_resources() = payload.after();
  if (payload.has_placement()) set_placement(cluster, group, payload.placement());
  // Asked for anew, it is tried anew: an agent that had no room may have some by now.
  for (Node& node : *cluster.mutable_nodes()) {
    if (node.group() != payload.group()) continue;
    node.clear_growth_refused();
    node.clear_growth_refusal();
  }
  cluster.set_revision(event.seq());
}

void apply(Cluster& cluster, const event::NodeGroupConfigured& payload, const event::Event& event) {
  const int index = index_of_group(cluster, payload.group());
  if (index < 0) return;
  settle_inputs(cluster);
  *cluster.mutable_spec()->mutable_node_groups(index)->mutable_settings() = payload.after();
  cluster.set_revision(event.seq());
}

/// A group that was removed has a count of 0: it comes back as what it is now.
void apply(Cluster& cluster, const event::NodeGroupAdded& payload, const event::Event& event) {
  const int index = index_of_group(cluster, payload.group().name());
  if (index >= 0 && cluster.spec().node_groups(index).count() != 0) return;
  settle_inputs(cluster);
  *(index >= 0 ? cluster.mutable_spec()->mutable_node_groups(index) : cluster.mutable_spec()->add_node_groups()) =
      payload.group();
  cluster.mutable_next_ordinals()->Resize(cluster.spec().node_groups_size(), 0);
  cluster.set_revision(event.seq());
}

void apply(Cluster& cluster, const event::CompanionChanged& payload, const event::Event& event) {
  const int index = index_of_group(cluster, payload.group());
  if (index < 0 || !cluster.spec().node_groups(index).has_companion()) return;
  settle_inputs(cluster);
  model::NodeGroup& group = *cluster.mutable_spec()->mutable_node_groups(index);
  *group.mutable_companion() = payload.after().companion();
  group.set_preemptible(payload.after().preemptible());
  *group.mutable_constraints() = payload.after().constraints();
  // A correction does not wait out the back-off of what it corrects.
  for (Node& node : *cluster.mutable_nodes()) {
    if (node.group() == payload.group()) node.clear_not_before_at_us();
  }
  cluster.set_revision(event.seq());
}

void apply(Cluster& cluster, const event::RestartRequested& payload, const event::Event& event) {
  settle_inputs(cluster);
  if (payload.has_authority()) cluster.set_authority_steps(cluster.authority_steps() + 1);
  cluster.mutable_restart_seqs()->Resize(cluster.spec().node_groups_size(), 0);
  for (const std::string& group : payload.groups()) {
    const int index = index_of_group(cluster, group);
    if (index >= 0) cluster.set_restart_seqs(index, event.seq());
  }
  if (Node* node = payload.has_node() ? find_node(cluster, payload.node()) : nullptr)
    node->set_restart_seq(event.seq());
  cluster.set_revision(event.seq());
}

void apply(Cluster& cluster, const event::ClusterVersionChanged& payload, const event::Event& event) {
  settle_inputs(cluster);
  cluster.mutable_spec()->set_version(payload.after());
  cluster.set_revision(event.seq());
}

void apply(Cluster& cluster, const event::PluginsChanged& payload, const event::Event& event) {
  settle_inputs(cluster);
  *cluster.mutable_spec()->mutable_plugins() = payload.after();
  cluster.set_revision(event.seq());
}

void apply(Cluster& cluster, const event::PoliciesChanged& payload, const event::Event& event) {
  // Without any of its own the policies of its tenant count.
  cluster.mutable_spec()->clear_policies();
  if (payload.has_after()) *cluster.mutable_spec()->mutable_policies() = payload.after();
  cluster.set_revision(event.seq());
}

void apply(Cluster& cluster, const event::ProxyAccessChanged& payload, const event::Event& event) {
  *cluster.mutable_spec()->mutable_access() = payload.after();
  cluster.set_revision(event.seq());
}

void apply(Cluster& cluster, const event::ClusterSuspended&, const event::Event& event) {
  cluster.set_phase(CLUSTER_PHASE_SUSPENDED);
  cluster.set_revision(event.seq());
}

void apply(Cluster& cluster, const event::ClusterResumed&, const event::Event& event) {
  cluster.set_phase(CLUSTER_PHASE_RUNNING);
  cluster.set_revision(event.seq());
}

void apply(Cluster& cluster, const event::ClusterDeletionBegan&, const event::Event& event) {
  cluster.set_phase(CLUSTER_PHASE_DELETING);
  // As after an immediate delete: a rescue waits for the proxies of its source's followers.
  if (cluster.deleted().has_followed()) *cluster.mutable_following() = cluster.deleted().followed();
  cluster.clear_deleted();
  cluster.set_revision(event.seq());
}

void apply(Cluster& cluster, const event::ClusterHealthChanged& payload, const event::Event& event) {
  if (payload.begins_outage()) {
    const bool was_whole = has_all_primaries(cluster.health());
    cluster.mutable_outage()->set_since_at_us(was_whole ? event.time_at_us() : cluster.health_since_at_us());
    if (counts_volume_that_left(cluster)) cluster.mutable_outage()->set_volume_left_at_us(event.time_at_us());
  } else if (cluster.has_outage() && has_all_primaries(payload.after())) {
    cluster.clear_outage();
    forget_own_requests(cluster, kStartAbandoned);
  }
  if (cluster.health().status() != payload.after().status()) cluster.set_health_since_at_us(event.time_at_us());
  *cluster.mutable_health() = payload.after();
  cluster.clear_unhealthy_indices();
  if (payload.has_indices()) *cluster.mutable_unhealthy_indices() = payload.indices();
}

void apply(Cluster& cluster, const event::ClusterBootstrapped&, const event::Event&) { cluster.set_bootstrapped(true); }

void apply(Cluster& cluster, const event::NodeAdded& payload, const event::Event& event) {
  if (find_node(cluster, payload.node()) != nullptr) return;
  Node& node = *cluster.add_nodes();
  node.set_name(payload.node());
  node.set_group(payload.group());
  *node.mutable_resources() = payload.resources();
  node.set_replaces(payload.replaces());
  node.set_added_seq(event.seq());
  const int index = index_of_group(cluster, payload.group());
  if (index < 0 || index >= cluster.next_ordinals_size()) return;
  cluster.set_next_ordinals(index, std::max(cluster.next_ordinals(index), ordinal_of(payload.node()) + 1));
}

void apply(Cluster& cluster, const event::NodeRemoved& payload, const event::Event&) {
  auto& nodes = *cluster.mutable_nodes();
  const auto found = std::ranges::find(nodes, payload.node(), &Node::name);
  if (found == nodes.end()) return;
  nodes.erase(found);
  auto& holds = *cluster.mutable_holds();
  holds.erase(
      std::remove_if(holds.begin(), holds.end(), [&](const Hold& hold) { return hold.node() == payload.node(); }),
      holds.end());
}

/// The same said again, with a newer basis or of another shard, holds since it was said first.
void apply(Cluster& cluster, const event::HoldBegan& payload, const event::Event& event) {
  const int index = index_of_hold(cluster, payload.rule(), payload.node());
  auto& holds = *cluster.mutable_holds();
  std::int64_t since = event.time_at_us();
  if (!has_hold_at(cluster, index, payload.rule(), payload.node())) {
    holds.Add();
    std::rotate(holds.pointer_begin() + index, holds.pointer_end() - 1, holds.pointer_end());
  } else if (without_shard(holds[index]) == without_shard(payload)) {
    since = holds[index].since_at_us();
  }
  Hold& hold = holds[index];
  hold.set_rule(payload.rule());
  hold.set_node(payload.node());
  hold.set_why(payload.why());
  hold.set_since_at_us(since);
  hold.set_seq(event.seq());
  *hold.mutable_basis() = payload.basis();
  hold.set_next_check_at_us(payload.next_check_at_us());
}

void apply(Cluster& cluster, const event::HoldEnded& payload, const event::Event&) {
  const int index = index_of_hold(cluster, payload.rule(), payload.node());
  if (has_hold_at(cluster, index, payload.rule(), payload.node())) cluster.mutable_holds()->DeleteSubrange(index, 1);
  if (!cluster.holds().empty()) return;
  forget_own_requests(cluster, kReroute);
  forget_own_requests(cluster, kMoveShards);
}

void apply(Cluster& cluster, const event::RepositoriesFound& payload, const event::Event& event) {
  const auto before = cluster.repositories();
  const auto identity = [](const model::Repository& one) {
    return std::tuple<std::string_view, std::string_view, std::string_view, bool>(one.name(), one.type(),
                                                                                  one.location(), one.read_only());
  };
  std::map<decltype(identity(model::Repository{})), std::uint64_t> since;
  for (const model::Repository& one : before) since.emplace(identity(one), one.since_seq());
  *cluster.mutable_repositories() = payload.repositories();
  for (model::Repository& now : *cluster.mutable_repositories()) {
    const auto known = since.find(identity(now));
    now.set_since_seq(known == since.end() ? event.seq() : known->second);
  }
}

}  // namespace esaas::state
