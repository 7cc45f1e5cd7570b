#pragma once
// Waiting for what Mesos says of an operation on a place. It answers within about a second, unless the agent is out of
// its sight: then it answers when the agent is back or declared gone, and until then nothing of a stopped node would
// tell why it stays as it is. Pure.

#include <string>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// What it refused may be tried from `again` on. The refusal is told until the next try has had time for an offer and
/// an answer: one that comes and goes with each try would be seen by nobody who looks in between.
[[nodiscard]] bool tells_of_refusal(const View& view, const std::string& refusal, Time again);

/// Looks again soon, and holds the node by waits_for_mesos_answer once the answer to `operation` (its id) is late. A
/// node that runs or is out of sight is not held: the operation keeps nothing of it waiting, or its task tells why.
void wait_for_mesos_answer(const View& view, Draft& draft, const state::Node& node, const std::string& operation);

/// When the node's task or the active operation last changed.
Time last_progress(const View& view, const state::Node& node);

}  // namespace esaas::reconcile
