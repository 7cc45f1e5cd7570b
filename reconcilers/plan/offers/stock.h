#pragma once
// Stock: what the agents have for this installation, by the master's books. Our own places count as free in it. They
// are in the state, which is newer than any books, and are taken off when somebody asks (preview/room.h). Plain values.

#include <map>
#include <string>
#include <vector>

#include "reconcilers/plan/offers/offer.h"

namespace esaas::reconcile {

struct AgentStock {
  Offer room;        ///< without what others have reserved or run tasks on
  Quantities total;  ///< of the machine, with all its disks
  /// Besides `room`, what an operator has reserved statically for one tenant.
  std::map<std::string, Offer, std::less<>> by_tenant = {};
  Time registered_at = {};  ///< the last time; in a Stock by the controller's clock
};

struct Stock {
  Time asked_at;
  std::vector<AgentStock> agents;
};

/// Adds to what is free on the agent, or takes from it with negative amounts. `source` null: the root disk.
void add_free(Offer& agent, const Quantities& amounts, const model::DiskSource* source);
/// The same with all that is free in `other`, times `sign`.
void add_free(Offer& agent, const Offer& other, int sign);

/// What is free, with all disks.
Quantities free_of(const Offer& agent);

}  // namespace esaas::reconcile
