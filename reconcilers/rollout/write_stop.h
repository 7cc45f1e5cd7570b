#pragma once
// Writes end before all nodes of Elasticsearch 2.x stop. A primary that has lost its replica and its master still
// acknowledges the write under way, and nobody records that the replica lacks it. After the next start either copy may
// become the primary. From 5.0 on a primary waits for the master, and nothing of this is done.
//
// 2.x is also killed outright (launch_v2.cc), which loses what an async translog has not synced. So writes end too
// before a single node stops that has the only started copy of such a shard.
//
// The transient cluster.blocks.read_only turns new writes away, and ends with the last node. A synced flush that
// succeeds shows that the earlier ones have ended. Elasticsearch takes any text for true, so kUntilTheStop tells our
// block from the owner's; ours is lifted wherever it is seen and no stop is near.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

inline constexpr std::string_view kReadOnly = "cluster.blocks.read_only";
inline constexpr std::string_view kUntilTheStop = "until_all_nodes_stop";

/// The controller's own requests by which the block is set and lifted.
inline constexpr std::string_view kStopWrites = "policy_stop_writes";
inline constexpr std::string_view kResumeWrites = "policy_resume_writes";

inline constexpr std::string_view kWaitsForWrites = "waits_for_writes_to_end";
inline constexpr std::string_view kWriteStopRefused = "write_stop_is_refused";

/// The cluster has begun to wait for this, so whatever comes before it is settled.
bool is_ending_writes(const View& view);

/// All nodes may be stopped: no write is under way, or a person has overridden that. Holds otherwise.
bool wait_for_writes_to_end(const View& view, Draft& draft);
/// The same for one node. Last before its kill, for the block lasts only while this is asked.
bool wait_for_writes_to_end(const View& view, Draft& draft, const state::Node& node);
/// The same before a kill is sent again: writes were let in when it did not arrive.
bool end_writes_for_lost_kill(const View& view, Draft& draft, const state::Node& node);

/// After everything that stops nodes.
void reconcile_write_stop(const View& view, Draft& draft);

/// `why` is Elasticsearch's refusal of another request, which is to be sent again when our block is gone.
bool is_refused_by_write_stop(const state::Cluster& cluster, std::string_view why);

bool shows_write_stop(const Observation& observation);

}  // namespace esaas::reconcile
