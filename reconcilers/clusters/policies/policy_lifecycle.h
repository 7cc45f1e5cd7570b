#pragma once
// Carries out a cluster's lifecycle rules (lifecycle_stages.h). It acts only on
// an observation with the answers to ask_for_upkeep. Part of policies.h. Pure.

#include <string_view>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

// The rule of its holds, and how the purposes of its requests begin.
/// Rule: A step of a [lifecycle rule](logs.md#lifecycle-rules) failed or cannot be taken. The sentence names the index
/// and the cause.
inline constexpr std::string_view kPolicyLifecycle = "policy_lifecycle";

void keep_lifecycle(const View& view, Draft& draft);

/// Something of the lifecycle is still under way, with or without rules.
bool has_lifecycle_work(const state::Cluster& cluster);

}  // namespace esaas::reconcile
