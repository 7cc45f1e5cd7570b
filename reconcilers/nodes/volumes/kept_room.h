#pragma once
// Kept volumes never block healing: one whose disk a node needs, after it has lost its place, ends early. Pure.

#include "core/state/fleet_state.h"
#include "reconcilers/nodes/volumes/ledger.h"

namespace esaas::reconcile {

/// The hold is of a node that had a place, and finds no new one.
bool waits_to_heal(const state::Cluster& cluster, const state::Hold& hold);

/// Sets LedgerLine::in_the_way_of: for each node that has waited a minute, of the oldest volume that makes room for it
/// on an agent or in its tenant's quota.
void mark_kept_in_the_way(const state::FleetState& state, const MasterBooks& books, Ledger& ledger);

}  // namespace esaas::reconcile
