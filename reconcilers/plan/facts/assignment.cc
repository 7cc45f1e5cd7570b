#include "reconcilers/plan/facts/assignment.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/model/engine.h"
#include "core/model/version.h"
#include "core/state/launch_inputs.h"
#include "reconcilers/plan/cluster_settings.h"
#include "reconcilers/plan/facts/disk_room.h"
#include "reconcilers/plan/facts/health.h"
#include "reconcilers/plan/facts/logins.h"
#include "reconcilers/plan/facts/shard_facts.h"
#include "reconcilers/plan/facts/shard_limits.h"
#include "reconcilers/plan/facts/zone_awareness.h"
#include "reconcilers/plan/mesos_answer.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// How many copies of one shard are where, and which nodes could take one more.
struct Placement {
  std::set<std::string_view> holders;
  std::string_view primary_on;
  std::uint32_t missing = 0;
  bool is_relocating = false;  ///< then one copy has two holders
};

/// How many zones the engine spreads copies over; 0 without zone awareness.
std::size_t count_zones(const View& view) {
  const std::string* attributes = value_in_force(*view.fresh(), kAwareness);
  if (attributes != nullptr && *attributes != kByZone) return 0;
  std::set<std::string_view> zones;
  for (const Node& node : view.cluster().nodes()) {
    if (view.keeps_nothing(node) || !has_place(node)) continue;
    if (node.place().zone().empty()) return 0;
    if (view.holds_data(node) && view.is_listed(node)) zones.insert(node.place().zone());
  }
  return zones.size();
}

bool is_zone_full(const View& view, const Placement& shard, std::string_view zone, std::size_t zones) {
  if (zones == 0 || shard.is_relocating) return false;
  const auto in_zone = std::ranges::count_if(shard.holders, [&](std::string_view name) {
    const Node* holder = state::find_node(view.cluster(), name);
    return holder != nullptr && holder->place().zone() == zone;
  });
  return std::cmp_greater_equal(in_zone, copies_per_zone_max(shard.holders.size() + shard.missing, zones));
}

bool could_take(const View& view, const Placement& shard, const Node& node, std::size_t zones) {
  if (shard.holders.contains(node.name()) || is_zone_full(view, shard, node.place().zone(), zones)) return false;
  // A copy is never allocated to a node that is older than its primary's.
  const Node* primary = state::find_node(view.cluster(), shard.primary_on);
  if (primary == nullptr) return true;
  return !model::is_older(running_version(view.cluster(), node), running_version(view.cluster(), *primary));
}

}  // namespace

std::optional<Refusal> refuse_starting_primary(const View& view) {
  if (view.fresh() == nullptr) return std::nullopt;
  const auto& shards = view.fresh()->shards;
  const auto found = std::ranges::find_if(
      shards, [](const ShardCopy& copy) { return copy.primary && copy.state == ShardState::kInitializing; });
  if (found == shards.end()) return std::nullopt;
  return Refusal{"The primary of shard " + name_of(key_of(*found)) + " is starting.", {shard_figure(key_of(*found))}};
}

std::optional<Refusal> refuse_unassigned_shards(const View& view, bool skips_full_nodes) {
  if (view.fresh() == nullptr) return std::nullopt;
  std::map<ShardKey, Placement> shards;
  std::uint32_t starting = 0;
  for (const ShardCopy& copy : view.fresh()->shards) {
    Placement& shard = shards[key_of(copy)];
    if (copy.state == ShardState::kUnassigned) {
      ++shard.missing;
      continue;
    }
    if (copy.state == ShardState::kInitializing) ++starting;
    shard.holders.insert(copy.node);
    if (!copy.relocating_to.empty()) {
      shard.holders.insert(copy.relocating_to);
      shard.is_relocating = true;
    }
    if (copy.primary) shard.primary_on = copy.node;
  }
  std::vector<const Node*> targets;
  for (const Node& node : view.cluster().nodes()) {
    if (node.removing() || !view.holds_data(node) || !view.is_listed(node)) continue;
    if (!skips_full_nodes || !is_above_watermark(view.cluster(), *view.fresh(), node)) targets.push_back(&node);
  }
  const std::size_t zones = count_zones(view);
  std::uint32_t waiting = 0;
  std::string_view example;
  for (const auto& [key, shard] : shards) {
    const bool is_waiting = shard.missing > 0 && std::ranges::any_of(targets, [&](const Node* node) {
                              return could_take(view, shard, *node, zones);
                            });
    if (!is_waiting) continue;
    example = key.first;
    waiting += shard.missing;
  }
  if (starting == 0 && waiting == 0) return std::nullopt;
  std::vector<model::Figure> basis = health_basis(view);
  basis.push_back(figure("copies_starting", starting));
  basis.push_back(figure("copies_waiting", waiting));
  if (!example.empty()) basis.push_back(figure("index", std::string(example)));
  return Refusal{"Copies of shards are not assigned and started again yet." + why_unassigned(view), std::move(basis)};
}

constexpr char kNoObstacle[] = "obstacles";

bool only_awaits_next_look(const state::Hold& hold) {
  return std::ranges::count(hold.basis(), kNoObstacle, &model::Figure::name) > 0;
}

Refusal refuse_to_end(const View& view) {
  std::vector<model::Figure> basis = health_basis(view);
  std::string why = "The change is applied. The operation ends when ";
  if (view.fresh() == nullptr) {
    why += "the cluster answers.";
  } else if (view.fresh()->health.unassigned_shards() > 0) {
    why += "no shard is unassigned any more." + why_unassigned(view);
  } else if (view.fresh()->health.initializing_shards() > 0) {
    why += "all copies of shards have started.";
  } else if (awaits_logins(view)) {
    why += "every node has loaded its users.";
  } else {
    why += "it is seen in the cluster.";
    basis.push_back(figure(kNoObstacle, "none"));
  }
  return {std::move(why), std::move(basis)};
}

bool is_assignment_overdue(const View& view) {
  if (view.fresh() == nullptr ||
      std::ranges::count(view.fresh()->shards, ShardState::kInitializing, &ShardCopy::state) > 0)
    return false;
  return std::ranges::all_of(view.cluster().nodes(), [&](const Node& node) {
    return !view.holds_data(node) || view.now() >= last_progress(view, node) + view.settings().assignment_patience;
  });
}

}  // namespace esaas::reconcile
