#pragma once
// The shards whose last started copy a node has. Pure.

#include <optional>

#include "reconcilers/plan/facts/shard_facts.h"
#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// The first such shards, by index and number.
struct LastCopies {
  std::optional<ShardKey> any;
  std::optional<ShardKey> lacking_replicas;  ///< it should have more copies, and may get them
};

/// None without a fresh observation.
LastCopies last_copies_on(const View& view, const state::Node& node);

}  // namespace esaas::reconcile
