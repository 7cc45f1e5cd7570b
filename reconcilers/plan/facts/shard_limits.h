#pragma once
// Whether the data nodes that stay can take what is on those that leave, by the rules that Elasticsearch keeps: one
// copy of a shard on a node, limits of shards on a node, filters. What they forbid never moves, so it is said before
// anything does, all at once. Pure.
//
// An index whose replicas follow the number of nodes (auto_expand_replicas) is in nobody's way. Before 7.x
// Elasticsearch counts an excluded node and leaves it its copy until it is gone: tried on 2.3.3 and 5.6.16. Such a copy
// is not waited for when every node that stays has one. Nor is any, where each node that leaves is replaced: an index
// with as many copies as nodes, or more, got one on the new node, and is without it afterwards as it was before.

#include <map>
#include <set>
#include <string_view>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Names of data nodes. Borrowed.
struct Departure {
  std::set<std::string_view> leaving;
  std::set<std::string_view> staying;                       ///< members that could take copies
  std::map<std::string_view, std::string_view> tiers = {};  ///< of those that stay or leave and have one
  bool is_replaced = false;                                 ///< each that leaves, by one that stays
  /// Of the View that it was made from, if it is the same for all nodes that leave: then so is what follows from it.
  ShardFindings* shared = nullptr;
};

/// Of this node, and of all that leave already.
Departure departure_of(const View& view, const state::Node& node);

/// Copies that would have no node; the sentence names their indices, the most copies first, and the way out.
std::optional<Refusal> refuse_shards_without_room(const Observation& seen, const Departure& nodes);

/// From 7.x on Elasticsearch makes no index while as many shards are open as its nodes may have
/// (cluster.max_shards_per_node).
std::optional<Refusal> refuse_full_cluster(const state::Cluster& cluster, const Observation& seen,
                                           const Departure& nodes);

/// Why fewer nodes, as the request wants them, could never come to be, or would leave a cluster that takes no index.
/// Replicas that are too many are no reason: they can be lowered while the operation waits.
std::optional<Refusal> refuse_scale_in(const state::Cluster& cluster, const model::Request& request,
                                       const Observation& seen);

/// What the group would wait for if it shrank to `count`: too many replicas too.
std::optional<Refusal> obstacle_to_scale_in(const state::Cluster& cluster, const model::NodeGroup& group,
                                            std::uint32_t count, const Observation& seen);

/// Copies on the node, or on their way to it, that have to leave before it may stop.
std::uint32_t copies_to_move(const View& view, const state::Node& node);

/// That the node waits for them. How many are left is said anew each time that half of them are gone.
Refusal refuse_while_moving(const View& view, const state::Node& node);

/// What keeps copies unassigned, with the indices: somebody else's settings, or files that no node has. Empty when
/// neither does. Begins with a space, to follow a sentence.
std::string why_unassigned(const View& view);

}  // namespace esaas::reconcile
