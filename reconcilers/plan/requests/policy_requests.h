#pragma once
// Requests by which policies put a breach right. Part of policies.h. Pure.

#include <string>

#include "reconcilers/plan/requests/requests.h"

namespace esaas::reconcile {

// The rule of its holds, and the name of its runs (state::PolicyRun).
/// Rule: A scheduled snapshot failed, or its repository is not registered.
inline constexpr std::string_view kPolicySnapshots = "policy_snapshots";
/// Rule: The last [restore drill](backup.md#restore-drills) failed. Correct the cause; the next drill ends the hold.
inline constexpr std::string_view kPolicyDrill = "policy_drill";

/// Sends what puts a breach right, unless it was refused a while ago. A refusal is told by the hold: its words are
/// added to `why`.
void put_right(const View& view, Draft& draft, const WantedRequest& wanted, std::string& why);

}  // namespace esaas::reconcile
