#pragma once
// Whether all shard copies that can be assigned are started. Pure.

#include "reconcilers/plan/draft.h"
#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

std::optional<Refusal> refuse_starting_primary(const View& view);
/// A copy that no node may hold is no reason to wait: the others are too few, older, or in zones that have their share.
/// With `skips_full_nodes`, copies that only a full disk could take do not count.
std::optional<Refusal> refuse_unassigned_shards(const View& view, bool skips_full_nodes = false);
/// No copy is recovering, and nothing has changed for Settings::assignment_patience.
bool is_assignment_overdue(const View& view);

/// What an operation that has done its part waits for.
Refusal refuse_to_end(const View& view);
/// The hold is of `refuse_to_end`, and names no obstacle.
bool only_awaits_next_look(const state::Hold& hold);

}  // namespace esaas::reconcile
