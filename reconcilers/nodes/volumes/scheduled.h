#pragma once
// Places on a platform with a scheduler of its own. Such a place may wait for a machine for ever, so it counts for
// nothing until it is confirmed, and is withdrawn when it is no longer wanted as it was asked for. Whatever keeps a
// place or a task waiting is held in the platform's own words. Pure.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Before anything else is planned for the nodes.
void reconcile_scheduled(const View& view, Draft& draft);

}  // namespace esaas::reconcile
