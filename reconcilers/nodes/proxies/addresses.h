#pragma once
// A cluster's address at the gateways (decision 0060): it gets its ports, and passes to the heir of a deleted cluster.

#include <chrono>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// When a gateway has stopped checking a proxy, an earlier process of it may still have idle connections for a minute.
inline constexpr Duration kGatewaysMoveOn = std::chrono::seconds{65};

/// Gives a cluster with proxies the ports that it lacks.
void reconcile_addresses(const View& view, Draft& draft);

/// For a deleted cluster. True: its addresses pass in this plan, or gateways still use its proxies, so nothing stops
/// yet.
bool pass_addresses_on(const View& view, Draft& draft);

}  // namespace esaas::reconcile
