#pragma once
// How a node comes to start on a kept volume, after a restore or an undelete: processors, memory and ports are reserved
// beside the volume again. A node that has a volume of its own stops first, and that one is kept in turn. Pure.

#include <string_view>
#include <vector>

#include "reconcilers/nodes/rules/launch_rules.h"
#include "reconcilers/plan/draft.h"
#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// It has one volume and is to start on another.
bool swaps_its_volume(const state::Node& node);

/// The places on kept volumes, whose events launching.h makes.
std::vector<PlannedPlace> choose_kept_places(const View& view, Draft& draft);

}  // namespace esaas::reconcile
