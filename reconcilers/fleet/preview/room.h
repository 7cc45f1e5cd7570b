#pragma once
// What is free on each agent now: the stock of the master's last books, less the places in the state. Pure.

#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "core/state/state.pb.h"
#include "reconcilers/plan/offers/stock.h"

namespace esaas::reconcile {

using SharedClusters = std::span<const std::shared_ptr<const state::Cluster>>;

/// What a cluster holds: of nodes with what they are growing by, of rehearsals, and the disks of kept volumes.
std::vector<model::Place> places_of(const state::Cluster& cluster);

/// What is reserved for a kept volume.
model::Place only_its_disk(model::Place place);

/// Without what is revocable.
Quantities quantities_of(const model::Place& place);

/// Takes the place from what is free on its agent; a `sign` of -1 gives it back.
void occupy(Offer& agent, const model::Place& place, int sign = 1);

/// In the order of the stock, as offers to the tenant would show it. An empty tenant has what any of them has.
std::vector<Offer> free_room(const Stock& stock, const state::Fleet& head, SharedClusters clusters,
                             std::string_view tenant);

}  // namespace esaas::reconcile
