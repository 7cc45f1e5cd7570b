#pragma once
// Taking back what an operation changed of the nodes' configuration (settings, plugins, version) when no node starts
// with it: the values before are in the operation's record. The rollout then makes the nodes as they were, and no
// running one is stopped for it.

#include <string>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Ends the operation as failed, for that reason, with what it changed as it was before.
void take_back(const View& view, Draft& draft, const state::Operation& operation, const std::string& why);

/// The first nodes that were restarted with the new configuration fail again and again, and none has joined with it.
void reconcile_trial(const View& view, Draft& draft);

}  // namespace esaas::reconcile
