#pragma once
// Indices of a follower that never were copies: they are kept (decision 0045), and can be copied to the source. Pure.

#include "reconcilers/plan/copying.h"
#include "reconcilers/plan/draft.h"
#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// Logs what the newest pass has found, and ends restores. `result` may be null.
void reconcile_kept_indices(const View& view, Draft& draft, const CopyResult* result);

/// Tells the next pass what is kept, and what is to be restored.
void add_kept_indices(const View& view, CopyOrder& order);

}  // namespace esaas::reconcile
