#pragma once
// A drained data node of 2.x may have stale copies. If the other masters suffice and the cluster is silent all the
// same, a node has failed that Mesos has not reported yet. The returning node would complete a quorum without it. Pure.

#include <optional>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

std::optional<Refusal> refuse_return_in_silence(const View& view, const state::Node& node);

}  // namespace esaas::reconcile
