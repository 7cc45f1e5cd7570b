#pragma once
// Where the other copy of a cluster's data is: in its source, or in its follower.

#include <set>
#include <string>

#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// The ids of the agents that have a data node of that cluster.
std::set<std::string> agents_with_the_other_copy(const View& view);

}  // namespace esaas::reconcile
