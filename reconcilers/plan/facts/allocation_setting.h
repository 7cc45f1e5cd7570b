#pragma once
// cluster.routing.allocation.enable as Elasticsearch shows it, and whose value that is: ours (restarts/allocation.h) or
// somebody else's. Pure.

#include <string_view>

#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

inline constexpr std::string_view kAllocationEnable = "cluster.routing.allocation.enable";
/// What Elasticsearch does by itself.
inline constexpr std::string_view kAllocationOfAll = "all";
/// The value of the setting while a restart is under way.
inline constexpr std::string_view kPrimariesOnly = "primaries";

/// What somebody else has set and is in force, where Elasticsearch allocates less by it than by itself; empty: nothing.
std::string_view owners_allocation(const View& view);

/// Replicas are kept where they are, as far as we know: by our value, or by whatever somebody else has set.
bool holds_allocation(const View& view);

/// What Elasticsearch shows, where that is not what it does by itself.
std::string_view seen_allocation(const View& view);

/// The persistent value, where it lets Elasticsearch allocate less than it does by itself. Only somebody else sets it.
std::string_view persistent_allocation(const View& view);

/// Somebody has "all" in the place where ours would be, above a persistent value: it could not be put back.
bool is_allocation_taken(const View& view);

/// 2.x takes no setting away. What it shows is the value that we left there in place of ours, and nobody's wish.
bool is_allocation_left(const View& view);

/// How long a restart waits for a preparation that the cluster cannot make, and for a rule that blocks the stop.
inline constexpr Duration kPreparationPatience = std::chrono::seconds{30};

/// The cluster's time for a node's start has not passed since. What takes longer may never come back: then copies
/// elsewhere are worth more than the work that they cost.
bool is_recent(const View& view, std::int64_t since_at_us);

}  // namespace esaas::reconcile
