#pragma once
// The end of a retired node: its volume is destroyed once the gate has the proof (core/gate/node_steps.h), and its
// reservation is given back. Where a person overrides the wait, the volume goes on the list of kept data instead. Pure.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// For nodes that leave a cluster that goes on.
void reconcile_release(const View& view, Draft& draft);

/// The next step of giving a stopped node's place back, without asking any rule.
void release_place(const View& view, Draft& draft, const state::Node& node, const model::Warrant& warrant);

}  // namespace esaas::reconcile
