#include "reconcilers/plan/facts/group_members.h"

#include <algorithm>
#include <charconv>
#include <set>
#include <string_view>
#include <tuple>

#include "core/model/resources.h"
#include "core/state/fleet_state.h"
#include "core/state/node_facts.h"
#include "core/state/platforms.h"
#include "core/state/proxies.h"

namespace esaas::reconcile {

namespace {

using model::equal;
using state::Node;

std::uint32_t ordinal_of(std::string_view name) {
  const std::string_view digits = name.substr(name.rfind('-') + 1);
  std::uint32_t ordinal = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), ordinal);
  return ordinal;
}

/// Of companions, one that answers now; nodes of Elasticsearch keep data while they are away.
bool is_served_by(const model::NodeGroup& group, const Node& node) {
  return state::is_companion(group) && is_joined(node);
}

}  // namespace

const Node* replaced_by(const state::Cluster& cluster, const Node& node) {
  if (node.replaces().empty()) return nullptr;
  const Node* old = state::find_node(cluster, node.replaces());
  return old == nullptr || old->removing() ? nullptr : old;
}

bool counts(const state::Cluster& cluster, const model::NodeGroup& group, const Node& node) {
  return node.group() == group.name() && !node.removing() && replaced_by(cluster, node) == nullptr &&
         !state::is_former_proxy(cluster, node);
}

bool stands_aside(const state::Cluster& cluster, const Node& node) {
  if (state::is_relieved_proxy(cluster, node)) return true;
  if (node.removing()) return false;
  return state::is_former_proxy(cluster, node) ||
         (state::is_unscheduled(node) && replaced_by(cluster, node) != nullptr);
}

std::vector<const Node*> first_to_leave(const state::Cluster& cluster, const model::NodeGroup& group,
                                        std::uint32_t surplus) {
  std::vector<const Node*> nodes;
  std::set<std::string_view> replaced;
  for (const Node& node : cluster.nodes()) {
    if (!node.removing()) replaced.insert(node.replaces());
    if (counts(cluster, group, node)) nodes.push_back(&node);
  }
  std::ranges::sort(nodes, {}, [&](const Node* node) {
    return std::tuple(has_place(*node) && !state::is_unscheduled(*node), node->ever_joined(),
                      is_served_by(group, *node), !state::is_elsewhere(cluster, *node), replaced.contains(node->name()),
                      !node->place().has_outdated(), equal(node->resources(), group.resources()),
                      UINT32_MAX - ordinal_of(node->name()));
  });
  nodes.resize(std::min<std::size_t>(nodes.size(), surplus));
  return nodes;
}

}  // namespace esaas::reconcile
