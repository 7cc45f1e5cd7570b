#pragma once
// What lifecycle rules and declared content mean for a cluster as it is now: for dry runs, and for looking. Pure.

#include <string>
#include <vector>

#include "core/model/content.h"
#include "reconcilers/clusters/policies/lifecycle_stages.h"

namespace esaas::reconcile {

/// What a request for rules or content has to know of the cluster.
Questions questions_about(const state::Cluster& cluster, const model::Request& request);

/// Sentences. Every index that the rules would delete at once is named. Precondition: it is such a request.
std::vector<std::string> consequences_for_contents(const state::Cluster& cluster, const model::Request& request,
                                                   const Observation& seen, Time now);

/// How the engine differs from the item, as a phrase; empty: not at all; nothing: it has not told.
std::optional<std::string> content_drift(const model::ContentItem& item, const Observation& seen);

}  // namespace esaas::reconcile
