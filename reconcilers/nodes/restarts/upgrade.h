#pragma once
// What an upgrade does before the first node is touched. There is no way back from it, so each step fails closed:
//
//   a complete observation from after its start that shows no obstacle (upgrade_obstacles.h); else the operation fails
//   and names all of them
//   a snapshot of everything, when a repository was given, that is done and whole
//   settings that the version does not know are removed (setting_changes.h)
//   ClusterVersionChanged, without plugins that are a part of the version, and with FullRestartBegan when the versions
//   do not work together
//
// From there on it is a rollout (rollout.h) or a full restart (full_restart.h) like any other.

#include "reconcilers/nodes/restarts/upgrade_obstacles.h"
#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Also removes settings that an upgrade has left archived, at any time.
void reconcile_upgrade(const View& view, Draft& draft);

}  // namespace esaas::reconcile
