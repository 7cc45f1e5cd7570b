#pragma once
// Writes end before all nodes of Elasticsearch 2.x stop. A primary that has lost its replica and its master still
// acknowledges the write under way, and nobody records that the replica lacks it. After the next start either copy may
// become the primary. From 5.0 on a primary waits for the master, and only translog_sync.h applies.
//
// 2.x is also killed outright (decision 0018), which loses what an async translog has not synced. So writes end too
// before a single node stops that has the only started copy of such a shard, and before each data node stops if
// the owner prefers refused writes to lost ones.
//
// The transient cluster.blocks.read_only turns new writes away, and ends with the last node. A synced flush that
// succeeds shows that the earlier ones have ended. Elasticsearch takes any text for true, so kUntilTheStop tells our
// block from the owner's; ours is lifted wherever it is seen and no stop is near.

#include <vector>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

inline constexpr std::string_view kUntilTheStop = "until_all_nodes_stop";

/// The controller's own requests by which the block is set and lifted.
inline constexpr std::string_view kStopWrites = "policy_stop_writes";
inline constexpr std::string_view kResumeWrites = "policy_resume_writes";

/// By us or by the owner.
bool is_read_only(const Observation& seen);

/// Also while the controller has it synced for a stop.
bool has_async_translog(const state::Cluster& cluster, const IndexInfo& index);

/// The async indices with a shard of which no started copy outlasts the stop of `node`, or with null of all nodes.
std::vector<const IndexInfo*> indices_at_risk(const View& view, const state::Node* node);

/// Nodes have action.write_consistency=all, so writes pause while a node is away in any case.
bool writes_to_all_copies(const state::Cluster& cluster);

/// The cluster has begun to wait for this, so whatever comes before it is settled.
bool is_ending_writes(const View& view);

/// The node, or with null all nodes, may stop: no write is in danger, or a person has overridden that. Holds otherwise.
/// It is asked last before the kill, because the block lasts only as long.
bool wait_for_writes_to_end(const View& view, Draft& draft, const state::Node* node, bool is_repeat);

/// All nodes are to stop, and one has crashed first. If that leaves no master, the primaries that still run may have
/// writes that nothing on disk tells from their replicas. So the crashed nodes start once more, as they were.
bool must_heal_before_stop(const state::Cluster& cluster);

/// After everything that stops nodes.
void reconcile_write_stop(const View& view, Draft& draft);

/// `why` is Elasticsearch's refusal of another request, which is to be sent again when our block is gone.
bool is_refused_by_write_stop(const state::Cluster& cluster, std::string_view why);

bool shows_write_stop(const Observation& observation);

}  // namespace esaas::reconcile
