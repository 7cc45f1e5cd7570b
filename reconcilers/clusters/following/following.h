#pragma once
// Copies, switches and releases: moves a follower from stage to stage (README.md), and ends their operations.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

void reconcile_following(const View& view, Draft& draft);

}  // namespace esaas::reconcile
