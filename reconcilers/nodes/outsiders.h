#pragma once
// Nodes whose task runs, but which are not members of their cluster. Pure. One at a time, these are restarted:
//
//   stranger     It was launched before a master-eligible node got its place, so it may look for masters where there
//                are none. It is restarted after Settings::join_patience.
//   hung         It was a member, and the master has not listed it for the cluster's start time. It is restarted if
//                every shard has an active copy elsewhere.
//   cold start   A master of 2.x waits for more data nodes than are left, because one was given up.
//
// For any other a hold says what a person can do. A node that is only slow to start is never killed.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

void reconcile_outsider(const View& view, Draft& draft, const state::Node& node);

/// Explains a cluster whose masters run, but which has not answered for a long time.
void hold_silent_cluster(const View& view, Draft& draft);

std::string how_to_restart(const View& view, const std::string& node);

}  // namespace esaas::reconcile
