#pragma once
// Whether a node that leaves and has stopped is needed once more (nodes/README.md). Pure.

#include <optional>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// The cluster answers, and has a primary of every shard. Before 7.2 it is green without those of closed indices.
bool shows_every_shard(const View& view);

/// A cluster that has formed is silent: who has joined it since, and what they took, is not known.
std::optional<Refusal> refuse_unseen(const View& view);

/// A task of it ended unseen, it has a start left, and the cluster is red, silent, or has not yet answered without it.
bool may_have_joined_unseen(const View& view, const state::Node& node);

/// It is drained, but files of shards that have moved on may be left, which this engine would make primaries.
bool may_have_stale_copies(const View& view, const state::Node& node);

/// A stopped node that leaves is needed once more.
bool must_start_again(const View& view, const state::Node& node);

/// The cluster has been red for longer than a new index makes it so.
bool stays_red(const View& view);

}  // namespace esaas::reconcile
