#pragma once
// Deletes the indices whose time has come, each after its snapshot if its rule names a repository. Part of
// policy_lifecycle.h. Pure.

#include <string>
#include <vector>

#include "reconcilers/clusters/policies/lifecycle_stages.h"
#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Adds to `why` a sentence for whatever is in the way, each after a space.
void delete_due_indices(const View& view, Draft& draft, const std::vector<IndexStage>& stages, std::string& why);

}  // namespace esaas::reconcile
