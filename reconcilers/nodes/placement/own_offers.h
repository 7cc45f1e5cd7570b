#pragma once
// Finding the offer that shows what is reserved for a node. Pure.

#include <optional>
#include <string>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

struct OwnOffer {
  std::size_t index = 0;
  const Offer* offer = nullptr;
  const ReservedPart* part = nullptr;
};

/// A free offer of the agent of the node's place that shows the place, with its volume or without.
std::optional<OwnOffer> find_own_offer(const View& view, const Draft& draft, const state::Node& node);

/// All of the place's size is in the offer, with its volume: nothing of it is in another offer, or still in use.
bool shows_place(const OwnOffer& own, const model::Resources& size);

/// Why the tenant is offered nothing at all, as a sentence with the master's words; empty: it is offered what there is.
std::string why_nothing_is_offered(const View& view);

/// Holds the node by waits_for_own_agent.
void hold_for_own_agent(const View& view, Draft& draft, const state::Node& node);

/// An offer of room on a scheduled platform: it names no machine.
std::optional<std::size_t> find_room(const View& view, const Draft& draft, std::string_view platform);

/// Holds a node for which a scheduled platform offers nothing, if the platform says why.
void hold_for_platform(const View& view, Draft& draft, const state::Node& node);

}  // namespace esaas::reconcile
