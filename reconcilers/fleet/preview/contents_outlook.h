#pragma once
// What lifecycle rules and declared content mean for a cluster as it is now: for dry runs, and for looking. Pure.

#include <string>
#include <vector>

#include "core/model/content.h"
#include "reconcilers/clusters/policies/lifecycle_stages.h"
#include "reconcilers/fleet/preview/impact.h"

namespace esaas::reconcile {

/// Adds what a request for rules or content has to know of the cluster.
Questions questions_about(const state::Cluster& cluster, const model::Request& request, Questions questions = {});

/// Of the rules that `cluster` has. Every index that they would delete at once is named, and added to `impact`.
/// `seen` may be null, here and below.
std::vector<std::string> lifecycle_changes(state::Cluster cluster, const Observation* seen, Time now, Impact& impact);
std::vector<std::string> content_changes(const state::Cluster& cluster, const model::ContentItems& wanted,
                                         const Observation* seen);

/// How the engine differs from the item, as a phrase; empty: not at all; nothing: it has not told.
std::optional<std::string> content_drift(const model::ContentItem& item, const Observation& seen);

}  // namespace esaas::reconcile
