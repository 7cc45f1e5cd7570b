#pragma once
// How a node gets the larger size of its group where it is, with its data. Faster than a replacement beside it
// (node_set.h), which copies all of the data; it needs room on the node's own agent and a restart of the node:
//
//   room on its agent      an offer shows what the place lacks -> PlaceGrowthIntended (RESERVE of the difference, while
//                          the task runs on) -> PlaceGrowthReserved
//   the task is stopped    by a restart (restarts/rollout.h), and stays so until the place has grown
//   the disk grows         an offer shows the volume and the addition -> VolumeGrowthIntended (GROW_VOLUME)
//   PlaceGrown             from here it is launched as always, on all of it
//
// What goes wrong, or is no longer wanted, is given back (PlaceGrowthReleaseIntended: UNRESERVE of the addition alone)
// and ends in PlaceGrowthFailed; the node goes on in its old size, and node_set.h replaces it if it shall be larger.
// When Mesos refuses that too, the node does not wait for it: it goes on at once, and the addition is given back later.
//
// At the most one node of a cluster grows or is being replaced. An obstacle that passes is waited for under its rule's
// name; one that does not pass by itself (a smaller size, a disk that can not be divided, a shard without a replica) is
// a reason to replace the node at once, and one that may never pass is waited for as long as Settings::growth_patience.
//
// A node that keeps crashing, or whose full volume makes the cluster red, cannot be drained. It grows although that
// stops the last copy of a shard or the quorum, and also after it was given a replacement.
//
// A pause of the operation holds the beginning and the stop. Once the node is stopped the way forward is the way up.

#include <string>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Begins to give the node the size of its group where it is. True when that is begun, settled or waited for; false
/// when the node is to be replaced. Of a node whose size differs, while no other grows or is being replaced.
bool begin_growth(const View& view, Draft& draft, const state::Node& node, const model::NodeGroup& group);

/// Goes on with what was begun.
void reconcile_growth(const View& view, Draft& draft);

/// A node waits for an offer of its own agent: to begin to grow, or to give back what was added.
bool wants_offer_to_grow(const state::Cluster& cluster);

}  // namespace esaas::reconcile
