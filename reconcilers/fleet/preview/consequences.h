#pragma once
// The sentences of a preview about its nodes, and those that each kind of request has of its own. Pure.

#include <string>
#include <vector>

#include "reconcilers/fleet/preview/outage.h"

namespace esaas::reconcile {

struct JudgedChange {
  const state::Cluster& cluster;  ///< before it; empty for a create
  const model::Request& request;
  const Course& course;
  const Interruption& interruption;
  const Observation* seen;  ///< may be null
};

/// In the order in which they should be read.
std::vector<std::string> consequences(const JudgedChange& change);

}  // namespace esaas::reconcile
