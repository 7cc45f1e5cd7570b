#pragma once
// Ending writes: a block turns new ones away, and a synced flush shows that the earlier ones are over. Pure.

#include "reconcilers/plan/requests/requests.h"

namespace esaas::reconcile {

/// Sets or lifts the block of some indices, named with commas.
WantedRequest write_block_request(std::string_view purpose, const std::string& indices, bool is_blocked);
/// Sets the block of before7/first_commit.h.
WantedRequest block_until_committed_request(const std::string& indices);
/// A synced flush of some indices. It is refused unless every primary has written a commit.
WantedRequest synced_flush_request(std::string_view purpose, const std::string& indices);
/// Sets or lifts the block of the whole cluster.
WantedRequest read_only_request(std::string_view purpose, std::string_view value);

/// The request that flushes all that is on a node, or for an empty name everything.
event::Event flush_intended(const View& view, const std::string& node);
/// The newest flush since `since_seq`; null when there is none.
const state::ElasticsearchRequest* find_flush(const state::Cluster& cluster, const std::string& node,
                                              std::uint64_t since_seq);

enum class Writes : std::uint8_t { kUnknown, kNeedFlush, kRunning, kEnded };
/// What the newest synced flush shows of the writes that are blocked since `since`.
Writes writes_after(const View& view, const state::ElasticsearchRequest* flush, Time since);

}  // namespace esaas::reconcile
