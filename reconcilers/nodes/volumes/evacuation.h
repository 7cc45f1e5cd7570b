#pragma once
// Agents that are left by what runs there: a person asked for it, or an operator of Mesos has planned a maintenance or
// drained them (state::Evacuation). A node there is replaced by one on another agent (node_set.h): that one joins
// first, then the data of the old one moves away, and it stops. Before a maintenance that begins in time, and no sooner
// than needed. One that a drain has stopped already has nothing to move: it begins anew on another agent, if the
// cluster can afford that; what was to go anyway is gone. What it had reserved is released when the agent is back.
// Pure.

#include <optional>
#include <string>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Why the node is to be on another agent by now; null: it may stay. Of a maintenance it looks again when it is time.
const state::Evacuation* reason_to_move(const View& view, Draft& draft, const state::Node& node);

/// The agent is to be left, now or by its maintenance.
bool is_left(const View& view, std::string_view agent_id);

/// An operator has drained the agent, which has ended the node's task. Nothing starts there until he uses it again, and
/// that may take days. The same holds for one that is not back from a reboot in time.
bool is_stopped_by_drain(const View& view, const state::Node& node);
/// Which of the two.
std::string why_it_stays_stopped(const View& view, const state::Node& node);

/// "A person asked for it", "Maintenance begins at ...".
std::string why_it_is_left(const state::Evacuation& evacuation);

/// How long a drain of the node may take at most: as if its volume were full.
Duration drain_at_most(const state::Node& node, const Settings& settings);

}  // namespace esaas::reconcile
