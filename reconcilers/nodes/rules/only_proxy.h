#pragma once
// When a cluster's only proxy needs a stand-in (../stand_ins.h) before it stops. Pure.

#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// It is the only proxy behind gateways, and is about to stop for planned work and to start again at its address.
bool stops_alone(const View& view, const state::Node& proxy);

/// It is not to stop yet. The wait is short, since its work must not depend on a spare machine.
bool awaits_stand_in(const View& view, const state::Node& proxy);

/// A proxy of an installation that was taken over. It serves by its last list, and takes no orders from this one.
bool has_foreign_key(const View& view, const state::Node& node);

}  // namespace esaas::reconcile
