#pragma once
// minimum_master_nodes: how many master-eligible nodes must see each other before one is elected
// (Elasticsearch 2.x to 6.x; later ones: voting.h).
//
// What it must guarantee. Let N be the number of master-eligible nodes that could be up at once:
// those that run, those that crashed and will be started again, and one that is about to be started
// for the first time. Two disjoint halves of N nodes can both elect only if the value m of some
// nodes allows 2m <= N. So m must be at least quorum(N) = N/2 + 1 on every node that could vote. A
// value above the number that is up costs availability (no master), never data; a value below the
// quorum can cost data. Each step below therefore errs to the high side.
//
// Adding (N-1 to N). Only one new master at a time, and only while all N-1 others are joined.
// quorum(N) is put in force *before* the new one is launched (rule minimum_master_nodes_first); the
// new one carries it in its own configuration. Were it raised only after the join, three nodes with
// m = 2 and a fourth could split two against two. Were one of the others not joined, it might not
// have heard of the new value. The one exception is N = 2: a single master can not require two, so
// the value follows the join. Until it joins, the new node's own configuration says two, and it can
// not elect itself. That stays so unless the cluster has a stored value, so none is stored for a
// cluster that has only ever had one master. Where a one is stored, the new node takes it: cut off
// before it has heard the two, it can elect itself. So it is excluded from allocation before its
// launch, until the two is in force. Every cluster state that gives it a shard then carries the two,
// and as its own master it has nothing to write to.
// The old one need not be joined: one that was cut off while the other of two left may have stored a
// two, which no restart takes from it (a stored value rules), and is silent until there are two.
//
// When one of the others is lost between the raise and the launch, those that are left may be one vote short of the new
// value: three of which two are left require three. Then the new one is launched as soon as they say themselves that
// they have no master. It cannot be elected without them, for it requires as many as they do.
//
// Coming back. A node that is launched again carries the quorum of those that could be up now, not
// of all that are planned: masters that wait for their first launch can not vote, and counting them
// could ask for more votes than there are (one of four planned runs, it crashes, and needs three).
// Nor does the only master count a second that has never joined, or an old one that was told to stop
// and has left: that one may never come.
//
// Removing (N to N-1). The value is lowered *after* the node's process is gone: while N may be up,
// quorum(N) stands. The one exception is N = 2 again: with two required the one that stays would
// have no master, so 1 is put in force just before the kill. For that moment the two could split.
// It is as short as it can be: drained first, also of the proxies' requests, then the value, then
// the kill in the next plan; Elasticsearch before 7 offers no better.
//
// When a second one that leaves is lost before the lower value has arrived, the others are one vote short of what they
// have stored. A group then gets one more node until they have elected a master (group_that_lends_a_vote).
//
// A node that leaves counts until its place is given back or kept: until then it may be started again
// (leaving.h). That begins only while all other masters are joined (rule masters_have_joined_first):
// one that is starting was told to expect the vote of the node that would then never come back.
//
// The first start. All masters are launched at once with quorum(N) in their configuration; as soon
// as enough have joined the same value is put in force as a persistent setting, so that one setting
// rules from then on. A single master needs none.
//
// Bounds. A value above the number of masters that have joined, and stay, is never put in force by us:
// Elasticsearch would step down at once. While masters are missing the old value stays, and no new
// master is launched.

#include <cstdint>

#include "reconcilers/plan/draft.h"
#include "reconcilers/plan/facts/master_count.h"

namespace esaas::reconcile {

/// The value for a node's own configuration at its launch.
std::uint32_t minimum_master_nodes_at_launch(const View& view, const state::Node& node);

/// Call it after all that stops nodes: their rules counted on the value in force, not on one that this plan raises.
/// `one_leaves`: a master waits for nothing but a lower value.
void reconcile_minimum_master_nodes(const View& view, Draft& draft, bool one_leaves);

}  // namespace esaas::reconcile
