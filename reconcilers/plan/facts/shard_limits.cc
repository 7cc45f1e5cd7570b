#include "reconcilers/plan/facts/shard_limits.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <ranges>

#include "core/base/text.h"
#include "core/model/capabilities.h"
#include "core/model/tiers.h"
#include "core/state/transfers.h"
#include "reconcilers/plan/cluster_settings.h"
#include "reconcilers/plan/facts/allocation_setting.h"
#include "reconcilers/plan/facts/disk_room.h"
#include "reconcilers/plan/facts/group_members.h"
#include "reconcilers/plan/facts/shard_facts.h"
#include "reconcilers/plan/facts/shard_findings.h"
#include "reconcilers/plan/requests/index_patterns.h"
#include "reconcilers/plan/requests/index_replicas.h"

namespace esaas::reconcile {
namespace {

using state::Node;

constexpr std::string_view kTotalPerNode = "cluster.routing.allocation.total_shards_per_node";
constexpr std::string_view kOpenPerNode = "cluster.max_shards_per_node";
constexpr std::uint64_t kOpenPerNodeDefault = 1000;
constexpr std::size_t kIndicesShown = 10;
constexpr std::size_t kFiltersBytesShown = 300;
/// Bytes of different filters times the nodes that they are tried on.
constexpr std::size_t kFilterWorkMax = 20'000'000;

// ---- What is where ----

struct ShardPlaces {
  std::size_t staying = 0;  ///< copies on nodes that stay, or on their way to them
  std::size_t leaving = 0;
};

struct IndexPlaces {
  std::map<std::uint32_t, ShardPlaces> shards;
  std::map<std::string_view, std::uint64_t> on_staying;  ///< copies by node
  std::uint64_t leaving = 0;
};
using Places = std::map<std::string_view, IndexPlaces>;

Places places_of(const Observation& seen, const Departure& nodes) {
  Places places;
  for (const ShardCopy& copy : seen.shards) {
    IndexPlaces& index = places[copy.index];
    ShardPlaces& shard = index.shards[copy.shard];
    for (const std::string& node : {std::cref(copy.node), std::cref(copy.relocating_to)}) {
      const auto found = nodes.staying.find(node);
      if (found == nodes.staying.end()) continue;
      ++shard.staying;
      ++index.on_staying[*found];
    }
    if (!nodes.leaving.contains(copy.node) || nodes.staying.contains(copy.relocating_to)) continue;
    ++shard.leaving;
    ++index.leaving;
  }
  return places;
}

std::map<std::string_view, const IndexInfo*> by_name(const Observation& seen) {
  std::map<std::string_view, const IndexInfo*> indices;
  for (const IndexInfo& index : seen.indices) indices.emplace(index.name, &index);
  return indices;
}

std::uint64_t room_below(std::uint64_t limit, const std::map<std::string_view, std::uint64_t>& copies,
                         const std::set<std::string_view>& nodes) {
  std::uint64_t room = 0;
  for (const std::string_view node : nodes) {
    const auto found = copies.find(node);
    const std::uint64_t taken = found == copies.end() ? 0 : found->second;
    room += limit > taken ? limit - taken : 0;
  }
  return room;
}

// ---- Settings ----

IndexPatterns patterns_in(std::string_view names) {
  NamesOrPatterns patterns;
  for (const auto part : names | std::views::split(',')) patterns.Add(std::string(part.begin(), part.end()));
  return IndexPatterns(patterns);
}

std::string_view tier_in(const Departure& nodes, std::string_view node) {
  const auto found = nodes.tiers.find(node);
  return found == nodes.tiers.end() ? std::string_view() : found->second;
}

/// The first of these roles that some member has. One that leaves counts until it is gone, and one without a tier has
/// every role. Empty: none has any.
std::string_view preferred_tier(std::string_view roles, const Departure& nodes) {
  for (std::string_view role : split(roles, ',')) {
    role = trimmed(role);
    if (!role.starts_with("data_")) continue;
    const std::string_view tier = role == "data_content" ? "hot" : role.substr(5);
    const auto has_it = [&](std::string_view node) {
      return tier_in(nodes, node).empty() || tier_in(nodes, node) == tier;
    };
    if (std::ranges::any_of(nodes.staying, has_it) || std::ranges::any_of(nodes.leaving, has_it)) return tier;
  }
  return {};
}

/// By filters on names and tiers: what others say of a node is not known, and forbids nothing.
std::size_t count_allowed(const std::vector<std::string>& filters, const Departure& nodes) {
  std::vector<std::string_view> allowed(nodes.staying.begin(), nodes.staying.end());
  const auto keep = [&](std::string_view names, bool is_named) {
    const IndexPatterns patterns = patterns_in(names);
    std::erase_if(allowed, [&](std::string_view node) { return patterns.match(node) != is_named; });
  };
  std::optional<std::string_view> included;
  bool includes_others = false;
  for (const std::string_view filter : filters) {
    const auto equals = filter.find('=');
    const std::string_view key = filter.substr(0, equals);
    if (key == "exclude._name") keep(filter.substr(equals + 1), false);
    if (key == "require._name") keep(filter.substr(equals + 1), true);
    if (key == "include._name") included = filter.substr(equals + 1);
    // Without tiers of ours, the attribute may come from a group's own settings.
    if (key == model::kRequiredTier && !nodes.tiers.empty()) {
      const IndexPatterns tiers = patterns_in(filter.substr(equals + 1));
      std::erase_if(allowed, [&](std::string_view node) { return !tiers.match(tier_in(nodes, node)); });
    }
    if (key == model::kPreferredTiers) {
      const std::string_view tier = preferred_tier(filter.substr(equals + 1), nodes);
      std::erase_if(allowed, [&](auto node) { return !tier_in(nodes, node).empty() && tier_in(nodes, node) != tier; });
    } else if (key.starts_with("include.") && key != "include._name") {
      includes_others = true;
    }
  }
  if (included && !includes_others) keep(*included, true);
  return allowed.size();
}

std::string filters_of(const IndexInfo& index) {
  std::string text;
  for (const std::string& filter : index.filters) {
    text += (text.empty() ? "index.routing.allocation." : ", ") + filter;
  }
  return abridged(std::move(text), kFiltersBytesShown);
}

// ---- What has no room ----

struct Stuck {
  std::uint64_t copies = 0;
  std::string index;  ///< with what is to be known of it
};

class Obstacles {
 public:
  Obstacles(const Observation& seen, const Departure& nodes) : nodes_(nodes), places_(places_of(seen, nodes)) {
    const auto indices = by_name(seen);
    for (const auto& [name, places] : places_) {
      if (places.leaving == 0) continue;
      const auto found = indices.find(name);
      look_at(name, places, found == indices.end() ? nullptr : found->second);
    }
    if (const auto limit = count_in_force(seen, kTotalPerNode)) look_at_all(*limit);
  }

  /// Only too many replicas, which can be lowered meanwhile, or nothing.
  [[nodiscard]] bool can_be_waited_for() const { return limited_.empty() && filtered_.empty() && in_all_.empty(); }

  [[nodiscard]] std::optional<Refusal> refusal() {
    if (copies_ == 0) return std::nullopt;
    const std::string nodes = fmt::format("{} data node{} that stay{}", nodes_.staying.size(),
                                          nodes_.staying.size() == 1 ? "" : "s", nodes_.staying.size() == 1 ? "s" : "");
    std::string why = fmt::format("There is no room for all copies of shards on the {}.", nodes);
    add(why, replicated_, "A node can hold only one copy of a shard: lower the number of replicas of");
    add(why, limited_, "Raise index.routing.allocation.total_shards_per_node of");
    add(why, filtered_, "Change the allocation filters, which allow too few of these nodes, of");
    why += in_all_ + " Or keep more nodes.";
    return Refusal{std::move(why),
                   {figure("data_nodes_that_stay", nodes_.staying.size()), figure("copies_without_a_node", copies_)}};
  }

 private:
  /// Filters that are too much work forbid nothing here, like those on attributes. Elasticsearch keeps them all the
  /// same, and a node with shards does not stop.
  std::size_t allowed_by(const std::vector<std::string>& filters) {
    if (filters.empty()) return nodes_.staying.size();
    if (const auto known = allowed_.find(filters); known != allowed_.end()) return known->second;
    std::size_t work = 0;
    for (const std::string& filter : filters) work += filter.size() * nodes_.staying.size();
    if (filter_work_ + work > kFilterWorkMax) return nodes_.staying.size();
    filter_work_ += work;
    return allowed_[filters] = count_allowed(filters, nodes_);
  }

  void look_at(std::string_view name, const IndexPlaces& places, const IndexInfo* index) {
    if (index != nullptr && expands_by_itself(*index)) return;
    const std::size_t allowed = index == nullptr ? nodes_.staying.size() : allowed_by(index->filters);
    std::uint64_t crowded = 0;
    std::uint64_t filtered = 0;
    std::uint64_t leaving = 0;
    std::size_t most = 0;
    for (const auto& [number, shard] : places.shards) {
      const std::size_t all = shard.staying + to_move(shard);
      if (to_move(shard) == 0) continue;
      leaving += to_move(shard);
      if (all > nodes_.staying.size()) crowded += std::min(to_move(shard), all - nodes_.staying.size());
      if (all > allowed) filtered += std::min(to_move(shard), all - allowed);
      most = std::max(most, all);
    }
    if (crowded > 0) {
      note(replicated_, crowded, fmt::format("{} ({} copies of a shard)", name, most));
    } else if (filtered > 0) {
      note(filtered_, filtered, fmt::format("{} ({})", name, filters_of(*index)));
    } else if (index != nullptr && index->shards_per_node_max > 0) {
      const std::uint64_t room = room_below(index->shards_per_node_max, places.on_staying, nodes_.staying);
      if (leaving <= room) return;
      note(limited_, leaving - room, fmt::format("{} ({})", name, index->shards_per_node_max));
    }
  }

  /// Without copies that go with their node, as those that stay have each one already, and are as many as before.
  [[nodiscard]] std::size_t to_move(const ShardPlaces& shard) const {
    if (!nodes_.is_replaced) return shard.leaving;
    return std::min(shard.leaving, nodes_.staying.size() - std::min(shard.staying, nodes_.staying.size()));
  }

  /// The limit for all indices together.
  void look_at_all(std::uint64_t limit) {
    std::map<std::string_view, std::uint64_t> copies;
    std::uint64_t leaving = 0;
    for (const auto& [name, places] : places_) {
      for (const auto& [node, count] : places.on_staying) copies[node] += count;
      leaving += places.leaving;
    }
    const std::uint64_t room = room_below(limit, copies, nodes_.staying);
    if (leaving <= room) return;
    copies_ += leaving - room;
    in_all_ = fmt::format(" {} is {}, which leaves room for {} of {} copies that have to move: raise it.",
                          kTotalPerNode, limit, room, leaving);
  }

  void note(std::vector<Stuck>& list, std::uint64_t copies, std::string index) {
    list.push_back({copies, std::move(index)});
    copies_ += copies;
  }

  static void add(std::string& why, std::vector<Stuck>& list, std::string_view way_out) {
    if (list.empty()) return;
    std::ranges::stable_sort(list, std::greater{}, &Stuck::copies);
    std::vector<std::string> names;
    for (const Stuck& one : list) names.push_back(one.index);
    why += fmt::format(" {} {}.", way_out, listed(names, kIndicesShown));
  }

  const Departure& nodes_;
  Places places_;
  std::map<std::vector<std::string>, std::size_t> allowed_;
  std::size_t filter_work_ = 0;
  std::uint64_t copies_ = 0;
  std::vector<Stuck> replicated_, limited_, filtered_;
  std::string in_all_;
};

void add_tiers(const state::Cluster& cluster, Departure& nodes) {
  for (const Node& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group != nullptr && !state::tier_of(*group).empty()) nodes.tiers.emplace(node.name(), state::tier_of(*group));
  }
}

/// Those that leave when the group has this many nodes.
Departure departure_at(const state::Cluster& cluster, const model::NodeGroup& group, std::uint32_t count,
                       const Observation& seen) {
  Departure nodes;
  const auto members = std::ranges::count_if(
      cluster.nodes(), [&](const Node& node) { return node.group() == group.name() && !node.removing(); });
  if (std::cmp_less_equal(members, count)) return nodes;
  for (const Node* node : first_to_leave(cluster, group, static_cast<std::uint32_t>(members) - count)) {
    nodes.leaving.insert(node->name());
  }
  for (const Node& node : cluster.nodes()) {
    const model::NodeGroup* its = state::find_group(cluster.spec(), node.group());
    if (its == nullptr || !state::holds_data(*its)) continue;
    if (node.removing()) nodes.leaving.insert(node.name());
    const bool is_member = std::ranges::find(seen.nodes, node.name()) != seen.nodes.end();
    if (is_member && !nodes.leaving.contains(node.name())) nodes.staying.insert(node.name());
  }
  add_tiers(cluster, nodes);
  return nodes;
}

/// On the way back no node names the one that it replaces, but the group is complete without it.
bool has_successor_outside(const View& view, const Node& node) {
  if (!view.cluster().spec().outside()) return false;
  const auto stays = [&](const Node& other) {
    return &other != &node && other.group() == node.group() && !other.removing() && view.is_listed(other);
  };
  const model::NodeGroup* group = state::find_group(view.cluster().spec(), node.group());
  return group != nullptr && std::ranges::count_if(view.cluster().nodes(), stays) >= group->count();
}

Departure departure_with(const View& view, const Node& node) {
  Departure nodes;
  std::set<std::string_view> replaced;
  for (const Node& other : view.cluster().nodes()) {
    if (!view.holds_data(other)) continue;
    if (&other == &node || other.removing()) {
      nodes.leaving.insert(other.name());
      // After a cancel, the node that it was to replace takes its place.
      const Node* former = state::find_node(view.cluster(), other.replaces());
      if ((former != nullptr && !former->removing()) || has_successor_outside(view, other))
        replaced.insert(other.name());
    } else if (view.is_listed(other)) {
      nodes.staying.insert(other.name());
      replaced.insert(other.replaces());
    }
  }
  add_tiers(view.cluster(), nodes);
  nodes.is_replaced = std::ranges::includes(replaced, nodes.leaving);
  return nodes;
}

std::optional<Refusal> refuse_open_shards(const state::Cluster& cluster, const Observation& seen,
                                          const Departure& nodes) {
  if (!can::kLimitShardsPerNode.contains(cluster.spec().version()) || nodes.staying.empty()) return std::nullopt;
  const std::uint64_t limit = count_in_force(seen, kOpenPerNode).value_or(kOpenPerNodeDefault);
  std::uint64_t open = 0;
  for (const IndexInfo& index : seen.indices) {
    if (!index.open) continue;
    const std::uint64_t others = nodes.staying.size() - 1;
    const std::uint64_t replicas =
        expands_by_itself(index) ? std::min<std::uint64_t>(index.replicas, others) : index.replicas;
    open += index.shards * (1 + replicas);
  }
  const std::uint64_t most = limit * nodes.staying.size();
  if (open < most) return std::nullopt;
  return Refusal{
      fmt::format("No index could be created any more: {} shards are open, and {} data node{} may have {} "
                  "({} is {}). Delete or close indices, lower replicas, raise the setting, or keep more "
                  "nodes.",
                  open, nodes.staying.size(), nodes.staying.size() == 1 ? "" : "s", most, kOpenPerNode, limit),
      {figure("open_shards", open), figure("open_shards_max", most)}};
}

/// By node: the copies on it, or on their way to it, that may not stay.
std::map<std::string_view, std::uint32_t> count_copies_to_move(const Observation& seen, const Departure& nodes) {
  std::set<std::string_view> expanding;
  for (const IndexInfo& index : seen.indices) {
    if (expands_by_itself(index)) expanding.insert(index.name);
  }
  const auto may_go_with_its_node = [&](const ShardCopy& copy) {
    return nodes.is_replaced || expanding.contains(copy.index);
  };
  std::map<ShardKey, std::set<std::string_view>> in_sync;  // on nodes that stay
  for (const ShardCopy& copy : seen.shards) {
    if (may_go_with_its_node(copy) && is_in_sync(copy) && nodes.staying.contains(copy.node))
      in_sync[key_of(copy)].insert(copy.node);
  }
  const auto may_stay = [&](const ShardCopy& copy) {
    if (!may_go_with_its_node(copy) || !copy.relocating_to.empty()) return false;
    return !nodes.staying.empty() && in_sync[key_of(copy)].size() == nodes.staying.size();
  };
  std::map<std::string_view, std::uint32_t> copies;
  for (const ShardCopy& copy : seen.shards) {
    if (!may_stay(copy)) ++copies[copy.node];
    if (!copy.relocating_to.empty() && copy.relocating_to != copy.node) ++copies[copy.relocating_to];
  }
  return copies;
}

/// Of a cluster that has all its nodes. Copies that never existed are waited for too.
std::string describe_missing_majorities(const View& view) {
  if (!can::kPromoteStaleCopies.contains(view.cluster().spec().version())) return {};
  auto indices = by_name(*view.fresh());
  std::vector<std::string> names;
  for (const ShardCopy& copy : view.fresh()->shards) {
    const auto index = copy.primary && copy.state == ShardState::kUnassigned ? indices.find(copy.index) : indices.end();
    if (index == indices.end() || index->second->replicas < 2) continue;
    // Another value, such as that of the recovery guard, waits on purpose.
    if (const std::string& needed = index->second->initial_shards; !needed.empty() && needed != "quorum") continue;
    names.push_back(copy.index);
    indices.erase(index);
  }
  if (names.empty()) return {};
  return fmt::format(
      " Elasticsearch 2 starts a shard of {} only when it finds a majority of its copies. If there never were that "
      "many, lower the replicas: esaas cluster replicas {} 1 INDEX.",
      listed(names), view.cluster().name());
}

/// For those that before7/abandoned_shards.h leaves to a person.
std::string describe_missing_files(const View& view) {
  std::set<std::string> indices;
  for (const ShardName& shard : view.fresh()->shards_without_files) indices.insert(shard.index);
  if (indices.empty()) return {};
  return fmt::format(
      " No node has files of some shards of {}. Restore their volume or a snapshot, or start them empty if they never "
      "had documents: see cluster_is_red in the manual.",
      listed({indices.begin(), indices.end()}, kIndicesShown));
}

std::string describe_owners_allocation(const View& view) {
  const std::string_view enable = owners_allocation(view);
  if (enable.empty()) return {};
  return fmt::format(
      " {} was set to {} outside esaas: until it is removed, Elasticsearch assigns {}. Reset it through the engine's "
      "own API.",
      kAllocationEnable, enable, enable == "none" ? "no copy" : "primaries only");
}

std::string describe_full_disks(const View& view) {
  std::vector<std::string> full;
  for (const Node& node : view.cluster().nodes()) {
    if (view.holds_data(node) && is_above_watermark(view.cluster(), *view.fresh(), node)) full.push_back(node.name());
  }
  if (full.empty() || view.fresh()->health.unassigned_shards() == 0) return {};
  return fmt::format(" These nodes get no replicas, because their disks are above the low watermark: {}.",
                     listed(full));
}

/// From Elasticsearch 7.10 on, every new index has one of these.
bool is_default_tier(std::string_view filter) {
  return filter == "include._tier_preference=data_content" || filter == "include._tier_preference=data_hot";
}

std::string describe_why_unassigned(const View& view) {
  std::string why = describe_owners_allocation(view);
  // While copies start or nodes are away, what is unassigned is so for other reasons, and changes all the time.
  const auto& shards = view.fresh()->shards;
  const bool moves =
      std::ranges::any_of(shards, [](const ShardCopy& copy) { return copy.state == ShardState::kInitializing; });
  const bool is_whole = std::ranges::all_of(
      view.cluster().nodes(), [&](const Node& node) { return !view.holds_data(node) || view.is_listed(node); });
  if (moves || !is_whole) return why;
  why += describe_missing_majorities(view) + describe_missing_files(view) + describe_full_disks(view);
  auto indices = by_name(*view.fresh());
  std::set<std::string> named;
  for (const ShardCopy& copy : shards) {
    const auto index = copy.state == ShardState::kUnassigned ? indices.find(copy.index) : indices.end();
    if (index == indices.end() || std::ranges::all_of(index->second->filters, is_default_tier)) continue;
    named.insert(fmt::format("{} ({})", copy.index, filters_of(*index->second)));
    indices.erase(index);  // once for all its copies
  }
  if (named.empty()) return why;
  return why + fmt::format(
                   " Shards stay unassigned because of the allocation filters of their indices: {}. Change them, or "
                   "delete these indices.",
                   listed({named.begin(), named.end()}, kIndicesShown));
}

}  // namespace

Departure departure_of(const View& view, const Node& node) {
  if (!node.removing()) return departure_with(view, node);
  ShardFindings& findings = findings_of(view);
  Departure nodes = once(findings.departure, [&] { return departure_with(view, node); });
  nodes.shared = &findings;
  return nodes;
}

std::optional<Refusal> refuse_shards_without_room(const Observation& seen, const Departure& nodes) {
  const auto make = [&] { return Obstacles(seen, nodes).refusal(); };
  return nodes.shared == nullptr ? make() : once(nodes.shared->without_room, make);
}

std::optional<Refusal> refuse_full_cluster(const state::Cluster& cluster, const Observation& seen,
                                           const Departure& nodes) {
  const auto make = [&] { return refuse_open_shards(cluster, seen, nodes); };
  return nodes.shared == nullptr ? make() : once(nodes.shared->full_cluster, make);
}

std::optional<Refusal> refuse_scale_in(const state::Cluster& cluster, const model::Request& request,
                                       const Observation& seen) {
  const std::string& name = request.has_resize() ? request.resize().group() : request.scale().group();
  const std::uint32_t count = request.has_resize() ? request.resize().count() : request.scale().count();
  const model::NodeGroup* group = state::find_group(cluster.spec(), name);
  if (group == nullptr || (count == 0 && request.has_resize()) || !state::holds_data(*group)) return std::nullopt;
  const Departure nodes = departure_at(cluster, *group, count, seen);
  if (nodes.leaving.empty() || nodes.staying.empty()) return std::nullopt;
  Obstacles obstacles(seen, nodes);
  if (!obstacles.can_be_waited_for()) return obstacles.refusal();
  return refuse_full_cluster(cluster, seen, nodes);
}

std::optional<Refusal> obstacle_to_scale_in(const state::Cluster& cluster, const model::NodeGroup& group,
                                            std::uint32_t count, const Observation& seen) {
  if (!state::holds_data(group)) return std::nullopt;
  const Departure nodes = departure_at(cluster, group, count, seen);
  return nodes.leaving.empty() || nodes.staying.empty() ? std::nullopt : refuse_shards_without_room(seen, nodes);
}

std::uint32_t copies_to_move(const View& view, const Node& node) {
  if (view.fresh() == nullptr) return 0;
  std::optional<std::map<std::string_view, std::uint32_t>> alone;
  const auto& copies = once(node.removing() ? findings_of(view).to_move : alone,
                            [&] { return count_copies_to_move(*view.fresh(), departure_of(view, node)); });
  const auto found = copies.find(node.name());
  return found == copies.end() ? 0 : found->second;
}

Refusal refuse_while_moving(const View& view, const Node& node) {
  constexpr std::string_view kFigure = "copies_on_the_node";
  const std::uint32_t copies = copies_to_move(view, node);
  std::uint64_t told = copies;
  for (const state::Hold& hold : view.cluster().holds()) {
    if (hold.rule() != rule::kDrainWaitsForShards || hold.node() != node.name()) continue;
    const auto before = std::ranges::find(hold.basis(), kFigure, &model::Figure::name);
    if (before == hold.basis().end()) continue;
    std::uint64_t count = 0;
    std::from_chars(before->value().data(), before->value().data() + before->value().size(), count);
    if (copies == 0 || (copies <= count && copies > count / 2)) told = count;
  }
  if (told == 0)
    return {"Waiting for a second check that the node has no shards before it stops.",
            {figure(std::string(kFigure), told)}};
  const model::Transfer& transfer = view.cluster().transfers().shards();
  const std::string restriction =
      view.fresh() != nullptr && view.fresh()->health.relocating_shards() == 0 ? describe_owners_allocation(view) : "";
  if (transfer.stalled() || !restriction.empty())
    return {"The node's shards are not moving." + restriction + state::reason_of_stall(transfer),
            {figure(std::string(kFigure), told)}};
  return {fmt::format("Moving shards to other nodes: at most {} copies are left on this one.", told),
          {figure(std::string(kFigure), told)}};
}

std::string why_unassigned(const View& view) {
  if (view.fresh() == nullptr) return {};
  return once(findings_of(view).why_unassigned, [&] { return describe_why_unassigned(view); });
}

}  // namespace esaas::reconcile
