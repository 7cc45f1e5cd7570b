#pragma once
// Explicit moves of shard copies: making them, and asking whether the engine would allow one. Pure.

#include <span>
#include <string>
#include <string_view>

#include "reconcilers/plan/observation.h"

namespace esaas::es {

/// With `explain`, a move that the engine's rules forbid is skipped instead of failing all.
inline constexpr std::string_view kMovesPath = "/_cluster/reroute?explain=true&filter_path=acknowledged";
/// Asks the allocation deciders about a move without making it. Unlike the explain API, this exists in 2.x.
inline constexpr std::string_view kTrialMovePath =
    "/_cluster/reroute?dry_run=true&explain=true&metric=version&filter_path=explanations";

/// POST, to either path.
std::string moves_body(std::span<const reconcile::ShardMove> moves);

/// A sentence with the words of the first decider that refuses a trial move; empty if none does.
std::string parse_move_refusal(std::string_view body);

}  // namespace esaas::es
