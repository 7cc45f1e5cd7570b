#pragma once
// The users of companions in a secured cluster. Each has a role of the same name, which allows what its kind needs.
// Both are made before its first task starts, and deleted when no task has them any more. Pure.

#include <string>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// The user of a group of the view's cluster in `upstream`; empty when its kind needs none. kUnavailable, with a
/// sentence, until the engine has accepted it.
Result<std::string> granted_user(const View& view, const model::NodeGroup& group, const state::Cluster& upstream);

/// For the cluster's own companions, and for those of the clusters whose addresses lead to it.
void reconcile_grants(const View& view, Draft& draft);

}  // namespace esaas::reconcile
