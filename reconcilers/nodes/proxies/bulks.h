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

/// Of a follower in its last pass: the block has to wait, since a bulk request may still be on its way to the source.
/// A proxy that cannot be told is waited for only half a minute.
bool source_may_get_bulks(const View& view);

}  // namespace esaas::reconcile
