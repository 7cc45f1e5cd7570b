#pragma once
// What the indices, templates, repositories and users of a cluster outside need from its old nodes. Pure.

#include <set>
#include <string>

#include "reconcilers/fleet/preview/adoption.h"

namespace esaas::reconcile {

/// Adds repositories, obstacles and notes to a proposal that has its version.
void check_contents(const OutsideAnswers& answers, const model::ClusterSpec& declared, AdoptionProposal& proposal);

/// The first few, as valid text of a bounded length.
std::string some_of(const std::set<std::string>& names);

}  // namespace esaas::reconcile
