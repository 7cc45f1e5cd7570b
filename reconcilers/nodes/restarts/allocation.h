#pragma once
// Whether Elasticsearch may allocate replicas: cluster.routing.allocation.enable, as a transient setting. While a data
// node is away for a restart it is "primaries", so that nobody copies its shards to other nodes only to throw the
// copies away when it is back. It follows from what is so: a data node between the beginning of its restart and its
// end, or a restart of all nodes. One that lasts longer than the cluster's node_start_s (a node that does not come
// back, a restart that is held) does not keep shards without their copies: they are allocated elsewhere then. When none
// is left (the operation was cancelled, the node was removed, the cluster
// suspended) it is taken away, and until Elasticsearch has confirmed that, it is asked for again: an intent in the log
// is not forgotten.
//
// On 2.x a copy that is kept from recovering could be promoted. So the hold follows the recovery guard, and a full
// restart has none: its masters wait for all data nodes anyway.
//
// A value that somebody else has set is theirs, whether it was there before ours or came meanwhile: it is neither
// replaced nor taken away, and a restart does not wait for ours then. A persistent one is not hidden by ours.
// "primaries" that nobody wants any more is not taken for theirs: a request of ours that was long on its way may have
// come last. It is noted as in force (observe.cc) and taken away again; who holds allocation by hand has "none" and
// "new_primaries". "all" is what Elasticsearch does by itself, and on 2.x what taking the setting away leaves behind.

#include <cstdint>

#include "reconcilers/plan/draft.h"
#include "reconcilers/plan/facts/allocation_setting.h"

namespace esaas::reconcile {

void reconcile_allocation(const View& view, Draft& draft);

/// Whether a restart goes on without a preparation that only shortens the recovery, such as its flush. A cluster that
/// answers has as long for it as for a node's start.
bool is_preparation_overdue(const View& view, std::int64_t since_at_us);

/// Whether the restart of this node may go on. The hold pauses while the node waits for a replica of one of its shards,
/// so this can become false again after the flush.
bool wait_for_allocation_hold(const View& view, Draft& draft, const state::Node& node);

/// The flush of a node, or for an empty name of all, has been answered since `since_seq` or is overdue. Asks otherwise.
bool is_flushed(const View& view, Draft& draft, const std::string& node, std::uint64_t since_seq);

}  // namespace esaas::reconcile
