#pragma once
// The checks of the table in node_rules.cc. Each returns why the node must wait, or nothing.

#include "reconcilers/nodes/rules/rule.h"

namespace esaas::reconcile::checks {

using Check = std::optional<Refusal>(const View&, const state::Node&);

// budget.cc
Check within_budget, none_is_starting, none_is_stopping;

// leave_checks.cc
Check health_known, health_known_without, not_red;
Check no_closed_indices, room_for_all_copies, room_for_more, room_on_disks;
Check room_for_copies_left, no_copy_left, not_the_last_copy, other_copies_answer;
Check quorum_stays, not_about_to_vote, vote_is_handed_over, masters_have_joined;

// restart_checks.cc
Check health_known_unless_new, may_come_back, others_have_joined, masters_joined, quorum_stays_if_it_can;
Check no_snapshot, no_primary_starts, another_copy_started, shards_assigned_again;
Check versions_work_together, data_before_masters, plugins_were_installed;
Check companion_at_a_time, another_proxy_serves;
/// The part of no_snapshot that needs no further question to the cluster.
std::optional<Refusal> refuse_known_snapshot(const View& view);

}  // namespace esaas::reconcile::checks
