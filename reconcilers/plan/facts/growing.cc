#include "reconcilers/plan/facts/growing.h"

#include "core/model/resources.h"
#include "core/state/fleet_state.h"
#include "core/state/node_facts.h"

namespace esaas::reconcile {

namespace {

using state::Node;

bool is_smaller(const model::Resources& a, const model::Resources& b) {
  return a.cpus_milli() < b.cpus_milli() || a.mem_mib() < b.mem_mib() || a.disk_mib() < b.disk_mib();
}

bool is_refused(const Node& node, const model::Resources& after) {
  return node.has_growth_refused() && equal(node.growth_refused(), after);
}

}  // namespace

bool could_grow(const Node& node, const model::Resources& after) {
  return is_reserved(node) && !node.removing() && node.ever_joined() && !is_given_up(node) &&
         !is_smaller(after, node.resources());
}

bool may_grow(const Node& node, const model::Resources& after) {
  return could_grow(node, after) && !is_refused(node, after) && !node.place().has_outdated();
}

bool stops_to_grow(const state::Cluster& cluster, const Node& node) {
  if (node.growth().status() != state::GROWTH_STATUS_RESERVED) return false;
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  return group != nullptr && equal(group->resources(), node.growth().after());
}

bool keeps_from_launch(const Node& node) {
  // One that leaves, and must run once more for its shards to move, starts in its old size.
  if (node.removing()) return awaits_growth_answer(node);
  return node.has_growth() && !was_release_refused(node);
}

bool awaits_growth_answer(const Node& node) {
  switch (node.growth().status()) {
    case state::GROWTH_STATUS_INTENDED:
    case state::GROWTH_STATUS_GROWING:
    case state::GROWTH_STATUS_RELEASING: return true;
    default: return false;
  }
}

const std::string& growth_operation(const Node& node) {
  switch (node.growth().status()) {
    case state::GROWTH_STATUS_GROWING: return node.growth().grow_operation();
    case state::GROWTH_STATUS_RELEASING: return node.growth().unreserve_operation();
    default: return node.growth().reserve_operation();
  }
}

bool was_release_refused(const Node& node) {
  return node.growth().status() == state::GROWTH_STATUS_REFUSED && !node.growth().unreserve_operation().empty();
}

}  // namespace esaas::reconcile
