#pragma once
// What the recovery guard needs to know of the data nodes: which stop, which are away, and whether more follow. Pure.

#include <cstddef>
#include <string>
#include <vector>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile::guard {

/// It is about to stop, or has been stopped and may start again.
bool is_in_step(const View& view, const state::Node& node);

/// A node that leaves empty makes no copy stale.
bool needs_guard(const View& view, const state::Node& node);

std::vector<const state::Node*> nodes_in_step(const View& view);

bool is_more_to_come(const View& view, const Draft& draft);

bool has_leaving_node(const View& view);

/// No restart has begun or ended for long. This never removes a guard that protects something.
bool is_long_ago(const View& view);

std::ptrdiff_t count_data_nodes(const View& view);

/// Data nodes that are not members, and whose volume may have the newest copy.
std::vector<std::string> nodes_away(const View& view);

/// The observation is of after every data node's last coming or going: a node that was stopped a moment ago has its
/// copies in one from before, and all of them would seem to be started.
bool knows_of_every_node(const View& view);

}  // namespace esaas::reconcile::guard
