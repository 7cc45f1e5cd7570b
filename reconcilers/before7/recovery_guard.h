#pragma once
// Whether Elasticsearch 2.x may make a copy a primary that lacks the newest writes: index.recovery.initial_shards of
// each index. 2.x knows no copies in sync: a copy that was away for a restart and has not caught up becomes the primary
// when the node with the newer one is killed, and what was acknowledged meanwhile is lost. From 5.0 on Elasticsearch
// remembers which copies are in sync, and nothing of this is done.
//
// A guarded index waits for a number of copies that is never reached, so a lost primary is not replaced from disk. When
// it lacks a primary and every data node is a member, it gets "all" until it has one: the engine then promotes the
// newest copy. "all" alone would not do, because it also counts stale copies that moves have left behind.
//
// Before a data node stops, all indices are guarded. While one is away or leaves, and before all stop, so is each
// replicated index of which some volume may have a stale copy. Before all stop, the other replicated ones get "all".
// The guard is removed once all copies are started, or one on every data node, and no further node follows at once.
// 5.x honours it too, at its first start after an upgrade.
//
// The owner may change indices between the last answer and the stop. So closed indices are guarded too, and the stop
// follows the hold on allocation, under which a new index gets no replica. That hold keeps the copies of any node that
// returns stale, so it follows the guard.
//
// No guard ends by the clock (law 9). An index that lacks a primary loses it only when every data node is a member or
// a person has given it up: no copy can come any more, and the engine promotes the newest that it finds. While
// the newest copy fails to recover, the index keeps "all", and the engine retries that copy.
//
// Elasticsearch alone remembers it. "all" is a synonym of "full", the value that its documentation names: "all" and
// those numbers are ours wherever they are seen, whatever became of the controller, the operation, or a request that
// comes late. What is neither ours nor the default is somebody else's and left alone, and where the nodes' own settings
// wait for all copies nothing is set. If Elasticsearch refuses the setting, nodes wait unless the index is read-only.

#include "reconcilers/nodes/rules/launch_rules.h"
#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// The values of a guarded index.
inline constexpr std::string_view kAllCopies = "all";
/// With its sign, which nobody else would write.
inline constexpr std::string_view kAllNodes = "+9999";
/// For an index that was closed when it was guarded. It cannot have taken a write since, so no copy is stale.
inline constexpr std::string_view kWhileClosed = "+9998";

/// The controller's own requests by which it is set and taken away.
inline constexpr std::string_view kSetGuard = "policy_wait_for_all_copies";
inline constexpr std::string_view kTakeGuardAway = "policy_wait_for_quorum_of_copies";

/// Every node of Elasticsearch that may run is of 2.x.
bool is_of_2x(const View& view);

void reconcile_recovery_guard(const View& view, Draft& draft);

/// The node, or with null all nodes, may stop: the indices are guarded as far as they can be, or a person has
/// overridden that. Holds otherwise.
bool wait_for_guard(const View& view, Draft& draft, const state::Node* node);

/// The same without a hold.
bool is_guarded(const View& view, const state::Node& node);

/// No index is seen to be guarded any more, as far as Elasticsearch does what it is asked.
bool is_guard_gone(const View& view);
/// The same, and holds otherwise: what ends then.
bool wait_for_guard_to_go(const View& view, Draft& draft, std::string_view what);

/// An index has a guard, or what would be one on 2.x.
bool shows_guard(const Observation& observation);

}  // namespace esaas::reconcile
