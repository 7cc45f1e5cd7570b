#include "core/commands/overridable.h"

#include <algorithm>
#include <array>

namespace esaas::command {
namespace {

struct Binding {
  std::string_view rule;
  std::string_view why;
};

// An override may accept a loss: the last copy of a shard, the quorum for a while, even what nobody can tell because
// the cluster is silent (design law 10; without it a cluster that a wrong setting made silent could never be mended).
// It can not make Mesos give what it has not given, or let two masters be elected, which corrupts without a word.
constexpr std::string_view kMesos = "it waits for Mesos, and the operation cannot proceed without that";
constexpr std::string_view kPlatform = "it waits for a platform, and the operation cannot proceed without that";
constexpr std::string_view kCatalogue = "a version that is not in the catalogue cannot be started";
constexpr std::string_view kTwoMasters =
    "two elected masters would both accept writes, and those of one would be silently lost";
constexpr std::string_view kVersions = "nodes of the two versions do not work together";
constexpr std::string_view kPaused = "the operation is paused: continue it instead";
constexpr std::string_view kRefused =
    "Elasticsearch itself refuses the request: fix the cause in its error message, and the next retry will succeed";
constexpr std::string_view kBeside =
    "it only reports what a side operation is waiting for: cancel the operation to stop waiting";
constexpr std::string_view kCalendar = "it holds a whole campaign: use esaas campaign override instead";
constexpr std::string_view kNoRule = "it only reports what the operation is waiting for, which cannot be skipped";

constexpr std::array kBinding{
    Binding{"frozen", kCalendar},
    Binding{"waits_for_window", kCalendar},
    Binding{"waits_for_downtime", "the machine may stop at any moment: return the agent instead"},
    Binding{"operation_paused", kPaused},
    Binding{"side_operation_paused", kPaused},
    Binding{"side_operation_waits_for_health", kBeside},
    Binding{"side_operation_waits_for_resume", kBeside},
    Binding{"side_operation_waits_for_another", kBeside},
    Binding{"side_operation_waits_for_security", kBeside},
    Binding{"side_operation_waits_for_shards", kBeside},
    Binding{"side_operation_waits_for_repository", kBeside},
    Binding{"side_operation_waits_for_snapshot", kBeside},
    Binding{"elasticsearch_does_not_answer", kBeside},
    Binding{"elasticsearch_refuses_setting", kRefused},
    Binding{"waits_for_offer", kMesos},
    Binding{"waits_for_own_agent", kMesos},
    Binding{"waits_for_platform", kPlatform},
    Binding{"waits_for_other_network", kPlatform},
    Binding{"waits_for_kept_volume", kMesos},
    Binding{"waits_for_unreachable_task", kMesos},
    Binding{"waits_for_mesos_answer", kMesos},
    Binding{"waits_for_room_to_grow", kMesos},
    Binding{"growth_is_not_on_offer", kMesos},
    Binding{"release_is_refused", kMesos},
    Binding{"version_in_the_catalogue", kCatalogue},
    Binding{"version_can_be_launched", kCatalogue},
    Binding{"versions_work_together", kVersions},
    Binding{"all_nodes_stop_first", kVersions},
    Binding{"all_masters_placed_first", kTwoMasters},
    Binding{"one_new_master_at_a_time", kTwoMasters},
    Binding{"minimum_master_nodes_first", kTwoMasters},
    Binding{"keys_are_missing", "the node could not join the others: restore the keys, or restart all nodes"},
    Binding{"waits_for_newest_copy", "later writes would be lost: start the node that is away, or declare it lost"},
};

// Each protects from a loss that an administrator may know not to be one, or accept.
constexpr std::array<std::string_view, 27> kOverridable{
    "another_proxy_serves",       "closed_indices_do_not_move",  "cluster_is_not_red",
    "data_nodes_before_masters",  "drain_waits_for_shards",      "health_unknown",
    "keeps_last_started_copy",    "keeps_quorum_of_masters",     "left_node_may_come_back",
    "masters_have_joined_first",  "no_primary_is_starting",      "no_snapshot_in_progress",
    "nodes_that_keep_data_first", "one_companion_at_a_time",     "one_master_at_a_time",
    "one_node_at_a_time",         "restarted_nodes_have_joined", "restarted_nodes_have_their_plugins",
    "shards_are_assigned_again",  "too_few_nodes_for_replicas",  "too_little_disk_for_shards",
    "vote_is_handed_over",        "waits_after_failure",         "waits_for_rehearsal",
    "rehearsal_waits_for_room",   "waits_for_recovery_guard",    "waits_for_writes_to_end",
};

}  // namespace

std::string_view why_never_overridden(std::string_view rule) {
  if (std::ranges::find(kOverridable, rule) != kOverridable.end()) return {};
  const auto found = std::ranges::find(kBinding, rule, &Binding::rule);
  return found == kBinding.end() ? kNoRule : found->why;
}

std::vector<std::string_view> rules_with_an_answer() {
  std::vector<std::string_view> rules(kOverridable.begin(), kOverridable.end());
  for (const Binding& binding : kBinding) rules.push_back(binding.rule);
  return rules;
}

}  // namespace esaas::command
