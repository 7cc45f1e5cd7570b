#pragma once
// A released cluster loses all nodes but its proxies, and shows the health and security of its source.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// True when only proxies are left.
bool reconcile_released(const View& view, Draft& draft);

}  // namespace esaas::reconcile
