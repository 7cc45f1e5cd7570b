#pragma once
// How an agent becomes safe to stop, and is taken back (decision 0056). Pure.
//
//     service   preparing: all nodes move away  ------------------------------->  ready  -->  back
//     reboot    preparing: those move that cannot be missed  -->  stopping  -->  ready  -->  back
//                                                                                  '--> overdue: nodes are replaced
//
// The clusters' own plans move and stop the nodes (volumes/evacuation.h, restarts/rollout.h).

#include <optional>
#include <span>

#include "core/events/fwd.h"
#include "reconcilers/plan/input.h"
#include "reconcilers/plan/offers/stock.h"

namespace esaas::campaigns {

/// The event that takes the agent to its next stage, or says why it gets no further; nothing: there is no news.
/// `clusters` are those with a node there. `stock` may be null.
std::optional<event::Event> next_stage(const state::Evacuation& agent, const state::Fleet& head,
                                       std::span<const reconcile::Input> clusters, const reconcile::Stock* stock,
                                       Time now);

}  // namespace esaas::campaigns
