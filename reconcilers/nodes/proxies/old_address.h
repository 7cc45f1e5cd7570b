#pragma once
// The address of a proxy that leaves: it stays while clients use it, up to Settings::proxy_move_max. Pure.

#include <string>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Of a node that leaves. True, with a hold, while it is a proxy that has to go on serving.
bool stays_for_its_clients(const View& view, Draft& draft, const state::Node& node);

/// The beginning of a node's removal. Its reason names the address that ends with a proxy.
event::Event removal_of(const View& view, const state::Node& node, std::string why);

}  // namespace esaas::reconcile
