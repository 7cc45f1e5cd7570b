#pragma once
// Clients that use the nodes of a former source, and so were not moved by the switch. Pure.

#include <string>

#include "reconcilers/plan/copying.h"
#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// `operation` may be null.
CopyOrder guard_order(const View& view, const state::Operation* operation);
/// A companion or its own Kibana has not left its nodes yet, and would be taken for a client.
bool is_used_by_companions(const View& view);
std::string why_it_stays_blocked(const state::Cluster& former, const DirectClients& clients);

}  // namespace esaas::reconcile
