#pragma once
// A master of 2.x that starts from nothing waits for every data node, so that it promotes the newest copies. Pure.

#include "reconcilers/nodes/rules/launch_rules.h"

namespace esaas::reconcile {

/// The master has run for a while, and its cluster has not answered since.
bool is_in_cold_start(const View& view, const state::Node& node);
/// True, with a hold, if it waits for a data node that does not run.
bool hold_cold_start(const View& view, Draft& draft);
/// One was given up. The number is fixed at the launch, so only a restart lowers it.
bool awaits_lost_data_nodes(const View& view, const state::Node& node);

/// The node has only the addresses of lost or replaced masters, and their successor answers only once it has joined.
bool seeks_lost_masters(const View& view, const state::Node& node);

}  // namespace esaas::reconcile
