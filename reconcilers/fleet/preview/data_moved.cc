#include "reconcilers/fleet/preview/data_moved.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "core/model/platforms.h"
#include "core/model/request.h"
#include "core/state/companions.h"
#include "core/state/fleet_state.h"
#include "core/state/node_facts.h"
#include "reconcilers/plan/facts/disk_room.h"
#include "reconcilers/plan/facts/group_members.h"
#include "reconcilers/plan/facts/growing.h"
#include "reconcilers/plan/facts/shard_limits.h"
#include "reconcilers/plan/requests/index_patterns.h"
#include "reconcilers/plan/requests/index_replicas.h"

namespace esaas::reconcile {
namespace {

using state::Node;

constexpr std::string_view kOwnVolumes =
    "Each node comes back with its own volume, and its copies catch up. If it is away for longer than node_start_s, "
    "its shards are copied to the other nodes.";

DataMoved nothing(std::string_view how) {
  DataMoved moved;
  moved.how = how;
  return moved;
}

DataMoved unknown(std::string why) {
  DataMoved moved;
  moved.unknown = std::move(why);
  return moved;
}

const NodeStore* store_of(const Observation& seen, const std::string& node) {
  const auto found = std::ranges::find(seen.stores, node, &NodeStore::node);
  return found == seen.stores.end() ? nullptr : &*found;
}

std::uint64_t bytes_of(const NodeStore& store) {
  std::uint64_t bytes = 0;
  for (const auto& [index, kept] : store.indices) bytes += kept;
  return bytes;
}

/// So much as `part` of `whole` is of `bytes`. Sizes of disks times numbers of nodes and shards fit.
std::uint64_t share(std::uint64_t bytes, std::uint64_t part, std::uint64_t whole) {
  return whole == 0 ? 0 : bytes / whole * part + bytes % whole * part / whole;
}

/// What a node keeps; nothing when that is not known, and `why` says so. A node that is no member keeps nothing that
/// would have to move.
std::optional<std::uint64_t> kept_by(const Node& node, const Observation& seen, std::string& why) {
  if (const NodeStore* store = store_of(seen, node.name())) return bytes_of(*store);
  if (!node.ever_joined()) return 0U;
  why = fmt::format("node {} did not report its data size", node.name());
  return std::nullopt;
}

/// Everything that data nodes keep; as above.
std::optional<std::uint64_t> kept_by_all(const state::Cluster& cluster, const Observation& seen, std::string& why) {
  std::uint64_t bytes = 0;
  for (const Node& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group == nullptr || !state::holds_data(*group)) continue;
    const auto kept = kept_by(node, seen, why);
    if (!kept) return std::nullopt;
    bytes += *kept;
  }
  return bytes;
}

/// By index: the copies of its shards that are on some node.
std::map<std::string_view, std::uint64_t> placed_copies(const Observation& seen) {
  std::map<std::string_view, std::uint64_t> placed;
  for (const ShardCopy& copy : seen.shards) {
    if (!copy.node.empty()) ++placed[copy.index];
  }
  return placed;
}

std::map<std::string_view, std::uint64_t> bytes_by_index(const Observation& seen) {
  std::map<std::string_view, std::uint64_t> kept;
  for (const NodeStore& store : seen.stores) {
    for (const auto& [index, bytes] : store.indices) kept[index] += bytes;
  }
  return kept;
}

/// Of the replicas that have no node now, and get one with so many data nodes.
std::uint64_t bytes_of_missing_copies(const Observation& seen, std::uint64_t data_nodes) {
  auto placed = placed_copies(seen);
  auto kept = bytes_by_index(seen);
  std::uint64_t bytes = 0;
  for (const IndexInfo& index : seen.indices) {
    const std::uint64_t before = placed[index.name];
    const std::uint64_t after = index.shards * std::min(std::uint64_t{index.replicas} + 1, data_nodes);
    if (after > before) bytes += share(kept[index.name], after - before, before);
  }
  return bytes;
}

/// Of a change of a group's size or count.
class GroupChange {
 public:
  GroupChange(const state::Cluster& cluster, const model::NodeGroup& group, const Observation& seen)
      : cluster_(cluster), group_(group), seen_(seen) {}

  void count(std::uint32_t after) {
    leaving_ = first_to_leave(cluster_, group_, group_.count() - std::min(group_.count(), after));
    for (const Node* node : leaving_) add(*node, true);
    if (!leaving_.empty()) tell("The data of the removed nodes moves to the remaining nodes.");
    auto refusal = leaving_.empty() ? std::nullopt : obstacle_to_scale_in(cluster_, group_, after, seen_);
    if (!refusal && moved_.least > 0 && seen_.asked.nodes)
      refusal = refuse_drain_without_disk(cluster_, seen_, leaving_);
    if (refusal) moved_.obstacle = refusal->why;
    if (after > group_.count()) grow(after - group_.count());
  }

  void size(const model::Resources& change, const std::set<std::string>& replaced) {
    const model::Resources after = with(change);
    for (const Node& node : cluster_.nodes()) {
      if (node.group() != group_.name() || node.removing()) continue;
      const bool is_replaced = replaced.contains(node.name());
      if (!is_replaced && equal(node.resources(), after)) continue;
      if (std::ranges::find(leaving_, &node) != leaving_.end()) continue;
      add(node, is_replaced || !may_grow(node, after));
    }
    tell("A node that is resized in place keeps its data; the data of a replaced node moves to the others first.");
  }

  DataMoved result() && { return std::move(moved_); }

 private:
  [[nodiscard]] model::Resources with(const model::Resources& change) const {
    model::Resources after = group_.resources();
    if (change.cpus_milli() != 0) after.set_cpus_milli(change.cpus_milli());
    if (change.mem_mib() != 0) after.set_mem_mib(change.mem_mib());
    if (change.disk_mib() != 0) after.set_disk_mib(change.disk_mib());
    return after;
  }

  void add(const Node& node, bool for_sure) {
    const auto kept = kept_by(node, seen_, moved_.unknown);
    if (!kept) return;
    moved_.most += *kept;
    if (for_sure) moved_.least += *kept;
  }

  void grow(std::uint32_t added) {
    if (!state::holds_data(group_)) return tell("The new nodes hold no data.");
    std::uint64_t after = added;
    for (const model::NodeGroup& group : cluster_.spec().node_groups()) {
      if (state::holds_data(group)) after += group.count();
    }
    const auto all = kept_by_all(cluster_, seen_, moved_.unknown);
    if (!all) return;
    const std::uint64_t sent = share(*all + bytes_of_missing_copies(seen_, after), added, after);
    moved_.least += sent;
    moved_.most += sent;
    moved_.estimated = true;
    tell(fmt::format("Elasticsearch balances numbers of shards, so each of {} data nodes ends up with an equal share.",
                     after));
  }

  void tell(std::string_view sentence) {
    if (!moved_.how.empty()) moved_.how += ' ';
    moved_.how += sentence;
  }

  const state::Cluster& cluster_;
  const model::NodeGroup& group_;
  const Observation& seen_;
  std::vector<const Node*> leaving_;
  DataMoved moved_;
};

DataMoved of(const state::Cluster& cluster, const model::ScaleNodeGroup& request, const Observation& seen) {
  model::NodeGroup added = request.add();
  added.clear_count();
  const model::NodeGroup* group = request.has_add() ? &added : state::find_group(cluster.spec(), request.group());
  if (group == nullptr) return unknown("there is no group " + request.group());
  GroupChange change(cluster, *group, seen);
  change.count(request.count());
  return std::move(change).result();
}

DataMoved of(const state::Cluster& cluster, const model::ResizeNodeGroup& request, const Observation& seen,
             const std::set<std::string>& replaced) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), request.group());
  if (group == nullptr) return unknown("there is no group " + request.group());
  GroupChange change(cluster, *group, seen);
  if (request.count() != 0) change.count(request.count());
  if (request.has_resources() || !replaced.empty()) change.size(request.resources(), replaced);
  return std::move(change).result();
}

DataMoved of(const model::SetReplicas& request, const Observation& seen) {
  if (auto why = refuse_costly_patterns(request.indices(), seen)) return nothing(std::move(*why));
  DataMoved moved;
  moved.estimated = true;
  moved.how =
      "Each added or dropped copy is estimated at the average shard size of its index; copies that cannot be assigned "
      "are not counted.";
  auto placed = placed_copies(seen);
  auto kept = bytes_by_index(seen);
  const IndexPatterns patterns(request.indices());
  const std::uint64_t copies_max = std::max(seen.health.data_nodes(), 1U);
  for (const IndexInfo& index : seen.indices) {
    if (!index.open || expands_by_itself(index) || index.replicas == request.replicas()) continue;
    if (!patterns.select(index)) continue;
    const std::uint64_t bytes = kept[index.name];
    const std::uint64_t before = placed[index.name];
    const std::uint64_t after = index.shards * std::min(std::uint64_t{request.replicas()} + 1, copies_max);
    if (after > before) moved.least += share(bytes, after - before, before);
    if (after < before) moved.dropped += share(bytes, before - after, before);
  }
  // The copies that remain may be spread unevenly, and the engine then rebalances them.
  moved.most = moved.least + (request.replicas() + 1 < copies_max ? moved.dropped : 0);
  return moved;
}

DataMoved of(const state::Cluster& cluster, const model::MoveCluster& request, const Observation& seen) {
  DataMoved moved;
  if (request.platform().empty() || request.platform() == model::engine_platform_of(cluster.spec())) return moved;
  moved.least = moved.most = kept_by_all(cluster, seen, moved.unknown).value_or(0);
  moved.estimated = true;
  if (moved.most > 0) moved.how = "Every shard is copied to the new nodes.";
  return moved;
}

DataMoved of_delete(const state::Cluster& cluster, const Observation& seen) {
  DataMoved moved = nothing("All volumes are destroyed with their data.");
  if (const auto all = kept_by_all(cluster, seen, moved.unknown)) moved.dropped = *all;
  return moved;
}

}  // namespace

bool moves_what_nodes_keep(const model::Request& request) {
  return request.has_scale() || request.has_resize() || request.has_replicas() || request.has_delete_() ||
         request.has_move();
}

std::optional<DataMoved> data_moved(const state::Cluster& cluster, const model::Request& request,
                                    const Observation* seen, const std::string& why_unseen,
                                    const std::set<std::string>& replaced) {
  if (request.has_set_companion() || state::companion_of(cluster, request) != nullptr) return std::nullopt;
  const bool is_about_nodes =
      model::active_kind_of(request).has_value() && !request.has_create() && !request.has_label();
  const bool is_of_companions = state::restarts_companions(cluster, request) || request.has_proxies() ||
                                request.has_install_kibana() || request.has_remove_kibana();
  if (!moves_what_nodes_keep(request)) {
    return is_about_nodes && !is_of_companions ? std::optional(nothing(kOwnVolumes)) : std::nullopt;
  }
  if (seen == nullptr) return unknown(why_unseen);
  if (!seen->asked.stores) return unknown("the nodes did not report their data size");
  if (request.has_scale()) return of(cluster, request.scale(), *seen);
  if (request.has_resize()) return of(cluster, request.resize(), *seen, replaced);
  if (request.has_move()) return of(cluster, request.move(), *seen);
  if (request.has_replicas()) return of(request.replicas(), *seen);
  if (request.delete_().keep_s() > 0) return nothing("The volumes keep their data until the time to undelete is over.");
  return of_delete(cluster, *seen);
}

std::string sentence_of(const DataMoved& moved) {
  if (!moved.unknown.empty()) return "The amount of data to move is not known: " + moved.unknown + ".";
  std::string text;
  if (moved.most == 0) {
    text = "No data moves from node to node.";
  } else if (moved.least == moved.most) {
    text = fmt::format("{}{} move from node to node.", moved.estimated ? "About " : "", bytes_text(moved.most));
  } else {
    text = fmt::format("Between {} and {} move from node to node.", bytes_text(moved.least), bytes_text(moved.most));
  }
  if (moved.dropped > 0) {
    text += fmt::format(" {}{} are dropped.", moved.estimated ? "About " : "", bytes_text(moved.dropped));
  }
  return text + (moved.how.empty() ? "" : " " + moved.how);
}

}  // namespace esaas::reconcile
