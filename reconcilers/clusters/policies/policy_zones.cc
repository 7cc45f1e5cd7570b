#include "reconcilers/clusters/policies/policy_zones.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "core/state/launch_inputs.h"
#include "core/state/outside.h"
#include "reconcilers/clusters/policies/policy_runs.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/cluster_settings.h"
#include "reconcilers/plan/facts/zone_awareness.h"
#include "reconcilers/plan/requests/policy_requests.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// How many nodes could take the copies of one that leaves, by zone. Those without one are under "".
using Takers = std::map<std::string_view, std::size_t>;

std::string_view tier_of_node(const View& view, const Node& node) {
  const model::NodeGroup* group = state::find_group(view.cluster().spec(), node.group());
  return group == nullptr ? std::string_view() : std::string_view(state::tier_of(*group));
}

bool zones_have_room(const Takers& takers, std::size_t copies, std::size_t zones) {
  const std::size_t in_a_zone = copies_per_zone_max(copies, zones);
  std::size_t nodes = 0;
  std::size_t room = 0;
  for (const auto& [zone, count] : takers) {
    nodes += count;
    if (!zone.empty()) room += std::min(count, in_a_zone);
  }
  return room >= std::min(copies, nodes);
}

bool zones_hold_back_a_copy(const View& view) {
  std::set<std::string_view> zones;
  std::map<std::string_view, Takers> by_tier;
  std::map<std::string_view, std::string_view> tiers_of_leaving;
  for (const Node& node : view.cluster().nodes()) {
    if (!view.holds_data(node) || !view.is_listed(node)) continue;
    if (!node.place().zone().empty()) zones.insert(node.place().zone());
    if (node.removing()) tiers_of_leaving[node.name()] = tier_of_node(view, node);
    if (!node.removing()) ++by_tier[tier_of_node(view, node)][node.place().zone()];
  }
  if (zones.empty() || tiers_of_leaving.empty()) return false;
  const auto& indices = view.fresh()->indices;
  return std::ranges::any_of(view.fresh()->shards, [&](const ShardCopy& copy) {
    const auto leaving = tiers_of_leaving.find(copy.node);
    if (leaving == tiers_of_leaving.end()) return false;
    const auto index = std::ranges::lower_bound(indices, copy.index, {}, &IndexInfo::name);
    return index != indices.end() && index->name == copy.index &&
           !zones_have_room(by_tier[leaving->second], std::size_t{index->replicas} + 1, zones.size());
  });
}

/// No value: the one that the nodes were started with counts again.
void put_awareness(const View& view, Draft& draft, const std::optional<std::string>& value) {
  model::Setting setting;
  setting.set_key(kAwareness);
  setting.set_value(value.value_or(""));
  setting.set_unset(!value);
  std::string refusal;
  put_right(view, draft,
            {.purpose = std::string(kPolicyZoneAwareness),
             .subject = value == "" ? "off" : "on",
             .method = "PUT",
             .path = es::with_timeouts("/_cluster/settings?flat_settings=true"),
             .body = es::settings_body({}, {setting})},
            refusal);
  if (!refusal.empty()) draft.hold(kPolicyZoneAwareness, "", {"Zone awareness is not as it should be." + refusal, {}});
}

}  // namespace

bool drains_among_zones(const state::Cluster& cluster) {
  const auto has_zone = [](const Node& node) { return !node.place().zone().empty(); };
  return std::ranges::any_of(cluster.nodes(), &Node::removing) && std::ranges::any_of(cluster.nodes(), has_zone);
}

void keep_zone_awareness(const View& view, Draft& draft) {
  // Also one that is no longer wanted: it may still take effect.
  if (repeat_unanswered(view, draft, {kPolicyZoneAwareness})) return;
  const state::PolicyRun* run = last_run(view.cluster(), kPolicyZoneAwareness);
  const bool is_ours = run != nullptr && !run->finished();
  const std::string* in_force = value_in_force(*view.fresh(), kAwareness);
  if (zones_hold_back_a_copy(view)) {
    if (in_force != nullptr && *in_force != kByZone) return;  // off already, or the owner's own
    if (!is_ours) {
      event::Event event;
      event.mutable_policy_run_began()->set_policy(std::string(kPolicyZoneAwareness));
      event.mutable_policy_run_began()->set_subject("a drain without zone awareness");
      draft.act(action::kBeginPolicyRun, std::move(event));
    }
    return put_awareness(view, draft, "");
  }
  if (!is_ours) return;
  const bool stays_off = std::ranges::any_of(view.cluster().nodes(), [&](const Node& node) {
    return view.holds_data(node) && (node.removing() || node.place().zone().empty());
  });
  if (stays_off && !state::is_watched(view.cluster())) return;
  const bool can_unset = can::kUnsetSettings.contains(state::oldest_version(view.cluster()));
  // On 2.x the empty value has to stand for none, where the owner's nodes have no zones.
  if (in_force == nullptr || !in_force->empty() || (stays_off && !can_unset)) return finish_run(draft, *run, "");
  put_awareness(view, draft, can_unset ? std::nullopt : std::optional<std::string>(kByZone));
}

}  // namespace esaas::reconcile
