#include "core/state/following.h"

#include <algorithm>
#include <ranges>

#include "core/events/event.pb.h"
#include "core/model/address.h"
#include "core/model/remote_cluster.h"

namespace esaas::state {

const Cluster* source_of(const FleetState& state, const Cluster& cluster) {
  const Cluster* source = cluster.has_following() ? state.find_cluster(cluster.following().source()) : nullptr;
  // A name can be used again, also by another tenant.
  return source != nullptr && source->created_seq() < cluster.following().seq() ? source : nullptr;
}

bool follows_url(const Cluster& cluster) { return model::is_url(cluster.following().source()); }

bool leads_to_source(const Cluster& cluster) { return cluster.has_following() && !follows_url(cluster); }

std::vector<const Cluster*> followers_of(const FleetState& state, const Cluster& cluster) {
  std::vector<const Cluster*> followers;
  for (const std::string& name : cluster.followers().names()) {
    const Cluster* other = state.find_cluster(name);
    if (other == nullptr || other->phase() == CLUSTER_PHASE_DELETING) continue;
    if (other->following().source() == cluster.name()) followers.push_back(other);
  }
  return followers;
}

std::vector<const Cluster*> deleted_followers_of(const FleetState& state, const Cluster& cluster) {
  std::vector<const Cluster*> followers;
  for (const std::string& name : cluster.followers().names()) {
    const Cluster* other = state.find_cluster(name);
    if (other == nullptr) continue;
    const model::Following& last =
        other->phase() == CLUSTER_PHASE_DELETING ? other->following() : other->deleted().followed();
    if (last.source() == cluster.name() && cluster.created_seq() < last.seq()) followers.push_back(other);
  }
  return followers;
}

bool is_first_copy(const model::Following& following) {
  return following.stage() == model::COPY_STAGE_COPYING && !following.has_lost_writes();
}

bool is_guarded(const model::Following& following) {
  return following.stage() == model::COPY_STAGE_COPYING && !following.blocked().empty();
}

bool has_own_blocks(const model::Following& following) {
  return following.stage() == model::COPY_STAGE_RESCUING || is_guarded(following);
}

const model::Following* following_to_resume(const Cluster& cluster) {
  const model::Following& followed = cluster.deleted().followed();
  return cluster.deleted().has_followed() && !is_first_copy(followed) ? &followed : nullptr;
}

bool is_released(const Cluster& cluster) { return cluster.following().stage() == model::COPY_STAGE_RELEASED; }

void add_companion_hosts(const Cluster& cluster, std::set<std::string>& hosts) {
  for (const Node& node : cluster.nodes()) {
    const model::NodeGroup* group = find_group(cluster.spec(), node.group());
    if (group != nullptr && is_companion(*group) && node.has_place()) hosts.insert(model::address_of(node.place()));
  }
}

bool shall_run(const Cluster& cluster, const Node& node) {
  if (cluster.phase() == CLUSTER_PHASE_RUNNING) return true;
  if (cluster.phase() != CLUSTER_PHASE_SUSPENDED || !leads_to_source(cluster)) return false;
  const model::NodeGroup* group = find_group(cluster.spec(), node.group());
  return group != nullptr && is_proxy(*group);
}

void note_lifted_blocks(Cluster& cluster, const ElasticsearchRequest& request) {
  if (request.purpose() != kLiftWriteBlocks) return;
  auto& indices = *cluster.mutable_write_blocks()->mutable_indices();
  std::set<std::string_view> lifted;
  for (const auto name : std::string_view(request.subject()) | std::views::split(','))
    lifted.emplace(name.begin(), name.end());
  indices.erase(
      std::remove_if(indices.begin(), indices.end(), [&](const std::string& name) { return lifted.contains(name); }),
      indices.end());
  if (indices.empty()) cluster.clear_write_blocks();
}

void apply(Cluster& cluster, const event::WriteBlocksLeft& payload, const event::Event&) {
  cluster.mutable_write_blocks()->mutable_indices()->MergeFrom(payload.indices());
}

void apply(Cluster& cluster, const event::FollowingChanged& payload, const event::Event& event) {
  // A last pass that blocks more indices repeats its start time, from which the block's limit counts.
  const bool keeps_start = cluster.following().stage() == model::COPY_STAGE_LAST_PASS &&
                           payload.after().since_at_us() == cluster.following().since_at_us();
  cluster.clear_following();
  cluster.set_revision(event.seq());
  if (!payload.has_after()) return;
  model::Following& following = *cluster.mutable_following();
  following = payload.after();
  following.set_seq(event.seq());
  if (!keeps_start) following.set_since_at_us(event.time_at_us());
}

void apply(Cluster& cluster, const event::FollowerAdded& payload, const event::Event&) {
  auto& names = *cluster.mutable_followers()->mutable_names();
  if (std::ranges::find(names, payload.follower()) == names.end()) *names.Add() = payload.follower();
}

}  // namespace esaas::state
