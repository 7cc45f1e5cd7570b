#pragma once
// Bulk requests during the write block of a switch. An engine answers them with 200 and an error for each item, and
// most shippers then drop those items. So the proxies answer 503 instead, which shippers repeat. Pure.

#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// A longer wait for bulk requests is shown as a hold.
inline constexpr Duration kBulksEndWithin = std::chrono::seconds{10};
/// All other bulk requests are deferred while a switch waits for one.
inline constexpr Duration kBulksAreWaitedFor = std::chrono::minutes{1};

/// The cluster's proxies lead to nodes that a switch blocks.
bool shall_defer_bulks(const View& view);

/// CLUSTER/NODE of a proxy that may still pass bulk requests to the source; empty: none does.
std::string proxy_that_passes_bulks(const View& view);
/// For the operation, after kBulksAreWaitedFor.
std::string why_bulks_end_the_switch(const std::string& proxy);

}  // namespace esaas::reconcile
