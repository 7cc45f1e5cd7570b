#pragma once
// Whether a plan can start a node on its place, or grow or release that place, on any kind of platform. Pure.

#include <optional>
#include <string>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// One action of a plan can use it.
struct UsablePlace {
  std::string id;
  /// That shows it. Null on a platform that makes no offers: there the place is as its events say.
  const Offer* offer = nullptr;
  const ReservedPart* part = nullptr;
  std::size_t index = 0;  ///< of the offer

  [[nodiscard]] std::string offer_id() const { return offer == nullptr ? "" : offer->id; }
  [[nodiscard]] bool has_volume() const { return part == nullptr || part->has_volume; }
  /// Nothing of that much is in another offer, or still in use.
  [[nodiscard]] bool has(const Quantities& needed) const;
  void use(Draft& draft) const { offer == nullptr ? draft.use(id) : draft.use(index); }
};

/// With its volume or without.
std::optional<UsablePlace> find_usable_place(const View& view, const Draft& draft, const state::Node& node);

/// It has that size, and its volume.
bool shows_place(const UsablePlace& own, const model::Resources& size);

/// Why the tenant is offered nothing at all, as a sentence with the master's words; empty: it is offered what there is.
std::string why_nothing_is_offered(const View& view);

/// Holds the node by waits_for_own_agent.
void hold_for_own_agent(const View& view, Draft& draft, const state::Node& node);

/// Holds a node for which a platform without offers is not ready, if the platform says why.
void hold_for_platform(const View& view, Draft& draft, const state::Node& node);

}  // namespace esaas::reconcile
