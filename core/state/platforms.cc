#include "core/state/platforms.h"

#include "core/events/event.pb.h"
#include "core/state/fleet_state.h"
#include "core/state/kept.h"
#include "core/state/network_trial.h"
#include "core/state/node_facts.h"
#include "core/state/outside.h"

namespace esaas::state {

std::set<std::string_view> platforms_of(const Cluster& cluster) {
  std::set<std::string_view> names{model::platform_of(cluster.spec())};
  const auto add = [&](const Node& node) {
    if (is_outside(node)) return;
    if (has_place(node)) names.insert(model::platform_of(node.place()));
    if (may_run(node)) names.insert(model::platform_of_agent(node.task().agent_id()));
  };
  for (const Node& node : cluster.nodes()) add(node);
  for (const Rehearsal& rehearsal : cluster.rehearsals()) add(rehearsal.node());
  if (const std::string_view wanted = platform_wanted_by_probe(cluster); !wanted.empty()) names.insert(wanted);
  for (const model::Kept& kept : cluster.kept().items()) {
    if (kept.has_volume()) names.insert(model::platform_of(kept.volume()));
  }
  return names;
}

bool is_unscheduled(const Node& node) {
  return !model::platform_kind(node.place()).makes_offers &&
         (node.place_status() == PLACE_STATUS_INTENDED || node.place().address().empty());
}

bool is_elsewhere(const Cluster& cluster, const Node& node) {
  if (!has_place(node)) return false;
  const model::NodeGroup* group = cluster.spec().outside() ? find_group(cluster.spec(), node.group()) : nullptr;
  if (group != nullptr && !is_companion(*group)) return !is_outside(node);
  return model::platform_of(node.place()) != model::platform_of(cluster.spec());
}

bool is_former_proxy(const Cluster& cluster, const Node& node) {
  if (!cluster.keeps_former_proxies() || !node.ever_joined()) return false;
  const model::NodeGroup* group = find_group(cluster.spec(), node.group());
  if (group == nullptr || !is_proxy(*group) || group->count() == 0) return false;
  // Between a delete and its undelete, only what is kept tells where it belongs.
  if (const model::Kept* kept = find_kept(cluster, node.kept_volume()))
    return model::platform_of(kept->volume()) != model::platform_of(cluster.spec());
  return is_elsewhere(cluster, node) && !is_unscheduled(node);
}

void apply(Cluster& cluster, const event::ClusterPlatformChanged& payload, const event::Event& event) {
  cluster.mutable_spec()->clear_outside();
  if (payload.after() == model::kOutside) {
    cluster.mutable_spec()->set_outside(true);
  } else {
    model::set_platform(*cluster.mutable_spec(), payload.after());
  }
  cluster.clear_keeps_former_proxies();
  if (payload.keeps_former_proxies()) cluster.set_keeps_former_proxies(true);
  cluster.set_revision(event.seq());
}

void apply(Node& node, const event::PlaceScheduled& payload, const event::Event&) {
  if (node.place().volume_id() != payload.volume_id()) return;
  if (may_run(node)) node.mutable_task()->set_agent_id(payload.agent_id());
  model::Place& place = *node.mutable_place();
  place.set_agent_id(payload.agent_id());
  place.set_hostname(payload.hostname());
  place.set_zone(payload.zone());
  place.set_roams(payload.roams());
}

void apply(Node& node, const event::PlaceAddressed& payload, const event::Event& event) {
  if (node.place().volume_id() != payload.volume_id()) return;
  if (is_reserved(node)) {
    node.set_readdressed_seq(event.seq());
    node.set_place_seq(event.seq());  // nodes that were launched before look for it in vain
  }
  node.mutable_place()->set_address(payload.address());
}

void apply(Node& node, const event::VolumeStatusChanged& payload, const event::Event&) {
  if (node.place().volume_id() == payload.volume_id()) node.set_volume_status(payload.status());
}

}  // namespace esaas::state
