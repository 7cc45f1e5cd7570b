#pragma once
// A shard of Elasticsearch 2 that is started empty (abandoned_shards.h) keeps the Lucene commit of its failed first
// start, but replaces the translog that this commit names. Until its next commit it takes writes that it cannot read
// after a restart. So its index is blocked before the start, and unblocked once a synced flush has succeeded on every
// primary. The value of the block is the only record of this, so it outlasts controllers and masters. Pure.

#include <set>
#include <string>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Returns whether all these indices have the block, and asks for it otherwise. Needs sees_all_answers.
bool block_until_committed(const View& view, Draft& draft, const std::set<std::string>& indices);

/// Flushes and unblocks the indices whose primaries have all started.
void reconcile_first_commit(const View& view, Draft& draft);

/// The block is in force, or is being set or lifted. A switch must not block writes meanwhile.
bool waits_for_first_commit(const state::Cluster& cluster);

bool shows_block_until_committed(const Observation& observation);

}  // namespace esaas::reconcile
