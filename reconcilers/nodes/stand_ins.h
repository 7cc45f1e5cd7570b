#pragma once
// A stand-in is a replacement of a proxy that keeps its place. One starts at once for a proxy that is out of sight, and
// before the only proxy behind gateways stops for planned work. It leaves when that proxy serves again, so no address
// that clients know ends. It takes over for good if the proxy stays away for Settings::proxy_move_max. Pure.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Gives up the proxies that are not back, and the stand-ins that fail. Returns one that needs a stand-in and has room
/// for it, or null.
const state::Node* tend_stand_ins(const View& view, Draft& draft);

/// The successor of this node neither leaves nor takes over now.
bool keeps_its_stand_in(const View& view, Draft& draft, const state::Node& node);

}  // namespace esaas::reconcile
