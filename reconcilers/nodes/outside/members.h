#pragma once
// Which members of an adopted cluster are nodes that its owner runs, and to which group each belongs. Pure.

#include <map>
#include <string>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// The attributes that its owner has given the node, as the settings that would give them to a node of ESaaS.
std::map<std::string, std::string> attribute_settings(const NodeInfo& member, std::string_view version);

/// Why no node of ESaaS could take the member's place; empty: one can.
std::string why_member_is_unfit(const NodeInfo& member);

/// Logs the members with shards or a vote that are new, or have changed. True when it has: the plan must end there,
/// because the view lacks them.
bool find_outside_nodes(const View& view, Draft& draft);

}  // namespace esaas::reconcile
