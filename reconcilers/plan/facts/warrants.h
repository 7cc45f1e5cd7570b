#pragma once
// The warrants that reconcilers can give from what they see (core/gate). Pure.

#include <string>

#include "core/gate/warrants.h"
#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

model::Warrant asked_by(const state::Operation& operation);
/// The cluster's newest answer, as evidence about what happened at `event_at_us`. The gate refuses an older one.
model::Warrant seen_since(const View& view, std::int64_t event_at_us, std::string why);

}  // namespace esaas::reconcile
