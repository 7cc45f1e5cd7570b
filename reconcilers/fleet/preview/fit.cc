#include "reconcilers/fleet/preview/fit.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "core/model/resources.h"
#include "core/state/fleet_state.h"
#include "core/state/node_facts.h"
#include "reconcilers/fleet/preview/proxy_addresses.h"

namespace esaas::reconcile {
namespace {

/// Memory, CPU and disk: the order in which a smaller size keeps as much as it can of each.
using Size = std::array<std::uint32_t, 3>;
/// Sizes are offered in these steps, and none below one step.
constexpr Size kSteps{512, 100, 1024};

Size size_of(const model::Resources& of) { return {of.mem_mib(), of.cpus_milli(), of.disk_mib()}; }

model::Resources resources_of(const Size& size) {
  model::Resources resources;
  resources.set_mem_mib(size[0]);
  resources.set_cpus_milli(size[1]);
  resources.set_disk_mib(size[2]);
  return resources;
}

std::string count_of_nodes(std::uint32_t count) { return count == 1 ? "1 node" : fmt::format("{} nodes", count); }

/// The highest number from `low` to `high` that passes. `low` does.
template <typename Passes>
std::uint32_t highest(std::uint32_t low, std::uint32_t high, const Passes& passes) {
  if (low < high && passes(high)) return high;
  while (low + 1 < high) {
    const std::uint32_t middle = low + (high - low) / 2;
    (passes(middle) ? low : high) = middle;
  }
  return low;
}

struct Outcome {
  std::uint32_t needing = 0;
  int group = -1;  ///< the first that lacks room
  GroupFit lack = {};
  std::vector<std::string> replaced = {};
};

class Search {
 public:
  Search(const OfferSet& room, const state::Cluster& after, bool has_single_copies, Time now)
      : room_(room), after_(after), has_single_copies_(has_single_copies), now_(now) {}

  [[nodiscard]] Outcome attempt(state::Cluster cluster) const {
    FitTrial trial(room_, now_);
    Outcome outcome;
    for (int index = 0; index < cluster.spec().node_groups_size(); ++index) {
      if (cluster.spec().outside() && !state::is_companion(cluster.spec().node_groups(index))) continue;
      const GroupFit fit = trial.fill(cluster, cluster.spec().node_groups(index), has_single_copies_);
      outcome.needing += fit.needing;
      std::ranges::copy(fit.replaced, std::back_inserter(outcome.replaced));
      if (fit.waiting > 0) return {outcome.needing, index, fit, outcome.replaced};
    }
    return outcome;
  }

  /// Nothing: not one node more than the group has.
  [[nodiscard]] std::optional<std::uint32_t> nearest_count(int index) const {
    const model::NodeGroup& group = after_.spec().node_groups(index);
    const auto passes = [&](std::uint32_t count) { return fits(index, count, size_of(group.resources())); };
    const auto least = static_cast<std::uint32_t>(placed(group).size()) + 1;
    if (least >= group.count() || !passes(least)) return std::nullopt;
    return highest(least, group.count(), passes);
  }

  /// Never less than the group's nodes have: they would have to be replaced.
  [[nodiscard]] std::optional<model::Resources> nearest_size(int index) const {
    const model::NodeGroup& group = after_.spec().node_groups(index);
    const Size wanted = size_of(group.resources());
    const auto nodes = placed(group);
    const Size present = nodes.empty() ? kSteps : size_of(nodes.front()->resources());
    Size least{};
    for (std::size_t i = 0; i < least.size(); ++i) least[i] = std::min(present[i], wanted[i]);
    const auto passes = [&](const Size& size) { return fits(index, group.count(), size); };
    if (!passes(least)) return std::nullopt;
    const auto stepped = [&](std::size_t i, std::uint64_t amount) {
      return amount >= wanted[i] ? wanted[i]
                                 : std::max(least[i], static_cast<std::uint32_t>(amount / kSteps[i] * kSteps[i]));
    };
    // All three together first, so that an agent with much of one and little of the others is not taken for the best.
    const auto scaled = [&](std::uint32_t percent) {
      Size size{};
      for (std::size_t i = 0; i < size.size(); ++i) size[i] = stepped(i, std::uint64_t{wanted[i]} * percent / 100);
      return size;
    };
    Size best = scaled(highest(0, 100, [&](std::uint32_t percent) { return passes(scaled(percent)); }));
    for (std::size_t i = 0; i < best.size(); ++i) {
      const auto with = [&, base = best](std::uint32_t steps) {
        Size size = base;
        size[i] = stepped(i, base[i] + std::uint64_t{steps} * kSteps[i]);
        return size;
      };
      const std::uint32_t most = (wanted[i] - best[i] + kSteps[i] - 1) / kSteps[i];
      best = with(highest(0, most, [&](std::uint32_t steps) { return passes(with(steps)); }));
    }
    if (!nodes.empty() && best == present) return std::nullopt;
    return resources_of(best);
  }

 private:
  [[nodiscard]] std::vector<const state::Node*> placed(const model::NodeGroup& group) const {
    std::vector<const state::Node*> nodes;
    for (const state::Node& node : after_.nodes()) {
      if (node.group() == group.name() && !node.removing() && node.ever_joined()) nodes.push_back(&node);
    }
    return nodes;
  }

  /// Later groups may still lack room: the next preview says so.
  [[nodiscard]] bool fits(int index, std::uint32_t count, const Size& size) const {
    state::Cluster cluster = after_;
    model::NodeGroup& group = *cluster.mutable_spec()->mutable_node_groups(index);
    group.set_count(count);
    *group.mutable_resources() = resources_of(size);
    const int lacking = attempt(std::move(cluster)).group;
    return lacking < 0 || lacking > index;
  }

  const OfferSet& room_;
  const state::Cluster& after_;
  bool has_single_copies_;
  Time now_;
};

std::string why_no_room(const GroupFit& lack) {
  if (!lack.most_free) return "Each node needs an agent of its own that its constraints allow, and none is left.";
  const auto amount = [](std::int64_t free) {
    return static_cast<std::uint32_t>(std::min<std::int64_t>(free, UINT32_MAX));
  };
  const Quantities& most = *lack.most_free;
  return fmt::format(
      "The other agents have at most this much free: {}.",
      model::text_of(resources_of({amount(most.mem_mib), amount(most.cpus_milli), amount(most.disk_mib)})));
}

std::string room_for(std::uint32_t count) {
  return count == 0 ? std::string(kNeedsNoRoom)
                    : fmt::format("It fits: the agents have room for {}.", count_of_nodes(count));
}

/// Of a node that leaves its agent.
std::vector<std::string> fate_of_address(const state::Cluster& cluster, const state::Node& node, Duration deadline) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  if (group == nullptr || !state::is_proxy(*group) || cluster.phase() != state::CLUSTER_PHASE_RUNNING) return {};
  if (!node.place().roams()) return ending_addresses(cluster, {&node}, deadline);
  return {fmt::format("{}/{} restarts on another machine, and keeps its address.", cluster.name(), node.name()),
          requests_during_restart(cluster, *group)};
}

}  // namespace

Fit unknown_fit(const std::string& why) {
  return {.text = "It is not known whether it fits: " + why + ".", .is_known = false};
}

bool needs_room(const state::Cluster* before, const state::Cluster& after) {
  if (after.phase() != state::CLUSTER_PHASE_RUNNING) return false;
  if (before == nullptr || before->phase() != state::CLUSTER_PHASE_RUNNING) return true;
  if (before->spec().platform() != after.spec().platform() || before->spec().outside() != after.spec().outside())
    return true;
  if (std::ranges::any_of(after.nodes(), [](const state::Node& node) { return node.place().has_outdated(); }))
    return true;
  return std::ranges::any_of(after.spec().node_groups(), [&](const model::NodeGroup& group) {
    const model::NodeGroup* was = state::find_group(before->spec(), group.name());
    return was == nullptr || was->count() != group.count() || !model::equal(was->resources(), group.resources());
  });
}

Fit fit_of(const OfferSet& room, const state::Cluster& after, bool has_single_copies, Time now) {
  const Search search(room, after, has_single_copies, now);
  const Outcome outcome = search.attempt(after);
  if (outcome.group < 0)
    return {.text = room_for(outcome.needing), .takes_room = outcome.needing > 0, .replaced = outcome.replaced};
  const model::NodeGroup& group = after.spec().node_groups(outcome.group);
  Fit fit{.fits = false,
          .text = fmt::format("It does not fit: {} of group {} would wait for room. {}",
                              count_of_nodes(outcome.lack.waiting), group.name(), why_no_room(outcome.lack)),
          .group = group.name(),
          .count = search.nearest_count(outcome.group),
          .resources = search.nearest_size(outcome.group),
          .replaced = outcome.replaced};
  if (fit.count) fit.text += fmt::format(" The group would fit with {}.", count_of_nodes(*fit.count));
  if (fit.resources) fit.text += fmt::format(" It would fit with {} for each node.", model::text_of(*fit.resources));
  return fit;
}

EvacuationFit fit_of_evacuation(const OfferSet& room, SharedClusters clusters, const std::string& agent_id, Time now,
                                Duration proxy_move_max) {
  const auto is_there = [&](const state::Node& node) {
    return state::has_place(node) && node.place().agent_id() == agent_id && !node.removing();
  };
  FitTrial trial(room, now);
  EvacuationFit result;
  std::uint32_t nodes = 0;
  std::uint32_t waiting = 0;
  for (const auto& shared : clusters) {
    if (std::ranges::none_of(shared->nodes(), is_there)) continue;
    state::Cluster cluster = *shared;
    for (state::Node& node : *cluster.mutable_nodes()) {
      if (!is_there(node)) continue;
      const std::string name = cluster.name() + "/" + node.name();
      std::vector<std::string> of_address = fate_of_address(cluster, node, proxy_move_max);
      GroupFit lack;
      nodes += cluster.phase() == state::CLUSTER_PHASE_SUSPENDED ? 0U : 1U;
      if (cluster.phase() == state::CLUSTER_PHASE_SUSPENDED) {
        result.consequences.push_back(fmt::format("{} stays until its cluster is resumed.", name));
      } else if (trial.move(cluster, node, lack)) {
        result.consequences.push_back(fmt::format("{} can move, for example to {}.", name, node.place().hostname()));
      } else {
        ++waiting;
        result.consequences.push_back(fmt::format("{} has to stay until there is room. {}", name, why_no_room(lack)));
      }
      std::ranges::move(of_address, std::back_inserter(result.consequences));
    }
  }
  if (nodes > 0) {
    result.consequences.emplace_back(
        "A new node starts on another agent first, and the old one stops when its shards have moved. Until then the "
        "cluster has one more node, which is billed.");
  }
  result.consequences.emplace_back("No new node is placed on the agent until it is returned.");
  result.fit = {.fits = waiting == 0,
                .text = waiting == 0
                            ? room_for(nodes)
                            : fmt::format("It does not fit: {} would wait for room.", count_of_nodes(waiting))};
  return result;
}

}  // namespace esaas::reconcile
