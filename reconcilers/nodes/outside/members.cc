#include "reconcilers/nodes/outside/members.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>

#include "core/commands/outside.h"
#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "core/model/engine.h"
#include "core/state/fleet_state.h"
#include "core/state/outside.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// The engine or ESaaS sets them.
bool is_built_in(std::string_view key) {
  constexpr std::array<std::string_view, 8> kKeys{"master",         "data",
                                                  "client",         "zone",
                                                  "tier",           "max_local_storage_nodes",
                                                  "transform.node", "shard_indexing_pressure_enabled"};
  return std::ranges::contains(kKeys, key) || key.starts_with("ml.") || key.starts_with("xpack.") ||
         key.starts_with("transform.");
}

/// Of those with its roles, the one that shares most of its attributes.
const model::NodeGroup* group_for(const state::Cluster& cluster, const NodeInfo& member) {
  const auto attributes = attribute_settings(member, cluster.spec().version());
  const auto is_shared = [&](const model::Setting& setting) {
    const auto found = attributes.find(setting.key());
    return found != attributes.end() && found->second == setting.value();
  };
  const model::NodeGroup* best = nullptr;
  const auto rank = [&](const model::NodeGroup& group) {
    return std::pair(state::tier_of(group) == member.tier, std::ranges::count_if(group.settings(), is_shared));
  };
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    const bool has_roles =
        state::is_master_eligible(group) == member.is_master && state::holds_data(group) == member.holds_data;
    if (has_roles && !group.removed() && (best == nullptr || rank(group) > rank(*best))) best = &group;
  }
  return best;
}

enum class Name : std::uint8_t { kFree, kUsed, kReserved };

/// Nodes of ESaaS are called GROUP-NUMBER. One that was removed may be listed for a while.
Name judge_name(const state::Cluster& cluster, std::string_view name) {
  const std::size_t dash = name.rfind('-');
  const auto& groups = cluster.spec().node_groups();
  const auto group = std::ranges::find(groups, name.substr(0, dash), &model::NodeGroup::name);
  if (dash == std::string_view::npos || group == groups.end()) return Name::kFree;
  std::uint32_t ordinal = 0;
  const auto [end, error] = std::from_chars(name.data() + dash + 1, name.data() + name.size(), ordinal);
  if (error != std::errc() || end != name.data() + name.size()) return Name::kFree;
  return ordinal < cluster.next_ordinals(static_cast<int>(group - groups.begin())) ? Name::kUsed : Name::kReserved;
}

/// A member says itself where it is. The proxies and the firewall would lead there.
bool is_address_of_another(const View& view, const NodeInfo& member) {
  if (view.input().fleet == nullptr) return false;
  return std::ranges::any_of(view.input().fleet->clusters, [&](const auto& entry) {
    return entry.first != view.cluster().name() && std::ranges::any_of(entry.second.nodes(), [&](const Node& node) {
             const std::array ports{node.place().http_port(), node.place().transport_port()};
             return node.place().address() == member.address &&
                    std::ranges::count(ports, member.http_port) + std::ranges::count(ports, member.transport_port) > 0;
           });
  });
}

std::string version_of(const View& view, const NodeInfo& member) {
  const bool is_opensearch = model::engine_product(view.cluster().spec().version()) == "opensearch";
  return model::engine_name((is_opensearch ? "opensearch " : "") + member.version.substr(0, member.version.find('-')));
}

bool is_known_as_it_is(const View& view, const NodeInfo& member) {
  const state::Cluster& cluster = view.cluster();
  const Node* node = state::find_node(cluster, member.name);
  if (node == nullptr) return !cluster.spec().outside() && state::find_former_node(cluster, member.name) != nullptr;
  // On the way back, one that was leaving stays after all.
  if (cluster.spec().outside() && node->removing()) return false;
  return node->place().address() == member.address && node->place().http_port() == member.http_port &&
         node->place().transport_port() == member.transport_port &&
         view.is_master_eligible(*node) == member.is_master && view.holds_data(*node) == member.holds_data &&
         node->task().inputs().version() == version_of(view, member);
}

std::string obstacle_of(const View& view, const NodeInfo& member) {
  if (std::string why = why_member_is_unfit(member); !why.empty()) return why;
  if (judge_name(view.cluster(), member.name) == Name::kReserved)
    return fmt::format("Node {} has a name that a node of ESaaS will get: give it another node.name.", member.name);
  if (group_for(view.cluster(), member) == nullptr)
    return fmt::format("No group has the roles of node {}: add one with esaas cluster group set.", member.name);
  if (is_address_of_another(view, member))
    return fmt::format("Node {} publishes the address of a node of another cluster.", member.name);
  return {};
}

event::Event found(const View& view, const NodeInfo& member, std::uint64_t seq) {
  event::Event event;
  event::OutsideNodeFound& payload = *event.mutable_outside_node_found();
  payload.set_node(member.name);
  payload.set_group(group_for(view.cluster(), member)->name());
  payload.set_version(version_of(view, member));
  model::Place& place = *payload.mutable_place();
  place.set_agent_id(model::agent_id_on(model::kOutside, member.address));
  place.set_volume_id(model::agent_id_on(model::kOutside, std::to_string(seq)));
  place.set_hostname(member.address);
  place.set_address(member.address);
  place.set_http_port(member.http_port);
  place.set_transport_port(member.transport_port);
  if (const auto zone = member.attributes.find("zone"); zone != member.attributes.end()) place.set_zone(zone->second);
  return event;
}

}  // namespace

std::map<std::string, std::string> attribute_settings(const NodeInfo& member, std::string_view version) {
  const bool is_of_2x = model::engine_product(version) != "opensearch" && version.starts_with("2.");
  std::map<std::string, std::string> settings;
  for (const auto& [key, value] : member.attributes) {
    if (!is_built_in(key)) settings.emplace((is_of_2x ? "node." : "node.attr.") + key, value);
  }
  return settings;
}

std::string why_member_is_unfit(const NodeInfo& member) {
  if (!command::is_plain_engine_name(member.name))
    return "A node needs a node.name of letters, digits, dots, dashes and underscores: shards are moved by name.";
  if (member.address.empty()) return fmt::format("Node {} has no HTTP port: set http.enabled to true.", member.name);
  if (member.address != member.transport_address)
    return fmt::format("Node {} publishes one address for HTTP and another for transport: set network.publish_host.",
                       member.name);
  return {};
}

bool find_outside_nodes(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  if (view.fresh() == nullptr || (!cluster.spec().outside() && !state::has_outside_nodes(cluster))) return false;
  std::vector<event::Event> events;
  std::string obstacle;
  const std::vector<NodeInfo>& members = view.fresh()->node_infos;
  for (const NodeInfo& member : members) {
    if ((!member.is_master && !member.holds_data) || judge_name(cluster, member.name) == Name::kUsed) continue;
    const auto namesakes = std::ranges::equal_range(members, member.name, {}, &NodeInfo::name);
    if (namesakes.size() > 1) {
      obstacle = fmt::format("Several nodes are called {}: give each a node.name of its own.", member.name);
    } else if (!is_known_as_it_is(view, member)) {
      std::string why = obstacle_of(view, member);
      why.empty() ? events.push_back(found(view, member, draft.next_seq() + events.size())) : obstacle.swap(why);
    }
  }
  if (!obstacle.empty()) draft.hold(rule::kUnknownMember, "", {std::move(obstacle), {}});
  if (events.empty()) return false;
  draft.act(action::kNoteOutsideNodes, std::move(events));
  return true;
}

}  // namespace esaas::reconcile
