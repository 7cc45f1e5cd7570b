#pragma once
// What a follower takes over from its source besides the contents: snapshot repositories and policies. The copier
// compares what is inside the engines; this compares what the log knows. Pure.

#include <string>
#include <vector>

#include "core/events/event.pb.h"
#include "reconcilers/plan/draft.h"
#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// Registers the source's repositories on the follower. False while an answer is awaited.
bool carry_repositories(const View& view, Draft& draft);

/// For a switch: the follower gets each policy of its source that it lacks.
void carry_policies(const View& view, std::vector<event::Event>& events);

/// What will still differ after a switch, as sentences. None of it loses documents or breaks writes.
std::vector<std::string> differences_in_setup(const View& view);

}  // namespace esaas::reconcile
