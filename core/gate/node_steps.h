#pragma once
// The gate for the steps of a node's life (decision 0059). It is given the cluster's own answer, and draws its own
// conclusions. Planners ask the same functions, so that they wait where the gate would refuse. Pure.

#include <map>
#include <span>
#include <string_view>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/events/event.pb.h"
#include "core/model/shard_copy.h"
#include "core/state/state.pb.h"

namespace esaas::gate {

/// One cluster state, as the master reported it. Borrowed.
struct Evidence {
  struct Member {
    std::string_view start_id;
    bool has_answered = false;  ///< itself: the master lists a dead node for up to a minute
  };
  std::map<std::string_view, Member> members;  ///< empty: the cluster does not answer
  std::span<const model::ShardCopy> shards;
  std::int64_t state_version = 0;
  Time asked_at;
  bool hides_closed_indices = false;
  bool has_no_master = false;     ///< its nodes say so
  bool is_not_recovered = false;  ///< its master says so: it promotes nothing until all data nodes have joined
};

enum class Doubt : std::uint8_t {
  kNone,
  kOutdated,  ///< there is no answer, or the log knows of something later
  kPrimaryIsMissing,
  kClosedIndex,
  kMetadataIsNewer,  ///< the masters were lost since the volume was made, and miss none of its indices
  kHolderIsSilent,   ///< enough to give a volume up, which keeps it, but not to destroy it
};

/// Whether the cluster has every shard without the volume, which is a stopped node's or a kept one.
Doubt prove_spare(const state::Cluster& cluster, const Evidence& evidence, std::string_view volume_id);

/// Without this master's volume, fewer than half of the masters still have theirs.
bool loses_most_masters(const state::Cluster& cluster, const state::Node& node);

/// Without this node's volume, empty masters may be a majority, while other nodes still have indices.
bool loses_metadata(const state::Cluster& cluster, const state::Node& node);

/// A node that must be back before this one starts on its volume, or 2.x could promote stale copies. Mostly null.
const state::Node* find_newer_node(const state::Cluster& cluster, const Evidence& evidence, const state::Node& node,
                                   Time now);

/// Refuses a step that the node's phase does not allow, the end of a volume that is not proven spare, a start before
/// a newer node, and a quorum that allows two masters.
Result<void> check_step(const state::Cluster& cluster, const Evidence& evidence, const event::Event& event, Time now);

}  // namespace esaas::gate
