#pragma once
// What clients notice while a change runs. Pure.

#include <string>

#include "reconcilers/fleet/preview/course.h"
#include "reconcilers/fleet/preview/impact.h"

namespace esaas::reconcile {

struct Interruption {
  Outage outage = Outage::kNone;
  std::string words = {};  ///< the end of a sentence about nodes that restart in turn
  bool is_known = true;
};

/// `seen` may be null.
Interruption interruption_of(const state::Cluster& before, const state::Cluster& after, const model::Request& request,
                             const Course& course, const Observation* seen);

/// Clients use the proxies, or without any the nodes. One of those addresses ends, or changes its scheme.
bool changes_address(const state::Cluster& before, const state::Cluster& after, const Course& course);

}  // namespace esaas::reconcile
