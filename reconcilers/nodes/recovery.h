#pragma once
// Nodes whose task or place is not as the log expects. One that has only failed is launched again by launching.h.
//
//   unreachable        Its process may run on, so it is waited for and never doubled. A person may declare it lost.
//   agent removed      If Elasticsearch does not list it either, it counts as gone after a while. In a suspended
//                      cluster only its task ends.
//   agent gone, or     Its place is given up when the cluster has every shard without it, and it starts elsewhere
//   reservation gone   with an empty volume.
//   machine renewed    Another agent has its host name, so its processes are gone. Agents that share a host need names
//                      of their own.
//   no member          See outsiders.h.
//   kill unanswered    It is sent again.

#include <string>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

void reconcile_recovery(const View& view, Draft& draft);

/// True, with a hold that says why, when the cluster cannot afford to lose the node's volume.
bool keeps_its_place(const View& view, Draft& draft, const state::Node& node);

/// The node begins anew elsewhere, with an empty volume. A hold says so when the cluster can not afford it.
void give_up_lost_place(const View& view, Draft& draft, const state::Node& node, std::string why);

}  // namespace esaas::reconcile
