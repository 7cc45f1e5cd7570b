#pragma once
// When a request takes the place of the active operation instead of waiting behind it (decision 0023): when it changes
// the same thing, or when the active operation is stuck. An operation that makes progress is not replaced by anything
// else. Pure.

#include <string>

#include "core/base/time.h"
#include "core/commands/begin.h"
#include "core/state/fleet_state.h"

namespace esaas::command {

/// What both change, as a sentence's end: "which changes the same: count of group data". Empty: they change different
/// things, so that the request waits.
std::string why_corrects(const state::Operation& active, const model::Request& request);

/// The request makes a group smaller, or its nodes, while one of them fits on no agent: "because data-0 fits on no
/// agent". Empty: it is no such correction.
std::string why_makes_room(const state::Cluster& cluster, const state::Operation& active, const model::Request& request,
                           Time now);

/// The request restores a kept volume while a rule holds the active operation and the cluster is red or silent: the
/// volume may have what both lack. Empty: it waits its turn.
std::string why_brings_data_back(const state::Cluster& cluster, const state::Operation& active,
                                 const model::Request& request);

/// The request restarts a node that hangs, or a companion whose silence holds the active operation, as their holds
/// advise. Empty: it waits its turn.
std::string why_repairs_task(const state::Cluster& cluster, const state::Operation& active,
                             const model::Request& request);

/// The master that has been launched and has not joined yet; null: there is none. The quorum counts on it already, and
/// nobody knows yet whether it votes: a smaller number of nodes would stop it without the rule of the quorum, and waits
/// until it has joined, or does not start.
const state::Node* joining_master(const state::Cluster& cluster);

/// Why the active operation does not get on by itself: a node does not start, or a rule has held it for longer than an
/// ordinary wait. Empty while it makes progress, and while somebody has paused it. "because data-1 does not start"
std::string why_stuck(const state::FleetState& state, const state::Cluster& cluster, const state::Operation& active,
                      Time now);

/// The end of the active operation, whose place another takes: by which, why, and what of it stays wanted.
event::Event replaced(const state::Cluster& cluster, const state::Operation& active, const std::string& successor,
                      const model::Request& request, const std::string& why);

}  // namespace esaas::command
