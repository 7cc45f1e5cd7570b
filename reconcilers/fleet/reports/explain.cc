#include "reconcilers/fleet/reports/explain.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "core/commands/operation_holds.h"
#include "core/model/engine.h"
#include "core/model/request.h"
#include "core/model/resources.h"
#include "core/model/rule_ids.h"
#include "core/model/rule_names.h"
#include "core/state/fleet_state.h"
#include "core/state/following.h"
#include "core/state/launch_inputs.h"
#include "core/state/transfers.h"
#include "reconcilers/nodes/rules/launch_rules.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/nodes/volumes/evacuation.h"
#include "reconcilers/plan/facts/assignment.h"
#include "reconcilers/plan/requests/refused_settings.h"

namespace esaas::reports {
namespace {

using state::Cluster;
using state::Node;
using state::Operation;

std::string moment(std::int64_t at_us) { return to_rfc3339(from_us(at_us)); }

template <typename Subject>
std::string_view find_meaning(std::span<const reconcile::Rule<Subject>> rules, std::string_view name) {
  const auto found = std::ranges::find(rules, name, &reconcile::Rule<Subject>::name);
  return found == rules.end() ? std::string_view{} : found->why;
}

std::string kind_of(const Operation& operation) { return std::string(model::kind_of(operation.request())); }

// ---- What is wanted ----

Wanted wanted_by(const WhyInput& input, const Operation& operation, std::string text) {
  Wanted wanted;
  wanted.text = std::move(text);
  wanted.operation = operation.id();
  wanted.by = operation.requested_by();
  wanted.at_us = operation.requested_at_us();
  const auto reason = input.reasons.find(operation.id());
  if (reason != input.reasons.end()) wanted.reason = reason->second;
  return wanted;
}

std::string specification(const Cluster& cluster) {
  if (cluster.phase() == state::CLUSTER_PHASE_DELETING) return "The cluster should be deleted completely.";
  if (cluster.has_deleted()) {
    return "The cluster is deleted. Its volumes are kept until " +
           to_rfc3339(from_us(cluster.deleted().until_at_us())) + ", so that it can be undeleted.";
  }
  if (cluster.phase() == state::CLUSTER_PHASE_SUSPENDED) {
    return "No node should run; reservations and data are kept until it is resumed.";
  }
  std::string groups;
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (group.count() == 0) continue;
    groups += fmt::format("{}{} {}", groups.empty() ? "" : ", ", group.count(), group.name());
  }
  return fmt::format("{} should run on these nodes: {}.", model::engine_title(cluster.spec().version()), groups);
}

std::vector<std::string> steps_of(const Operation& operation) {
  std::vector<std::string> lines;
  for (const state::Step& step : operation.steps()) {
    if (step.total() != 0 && step.done() == step.total()) continue;
    const std::string counts = step.total() == 0 ? "" : fmt::format(" {} of {}", step.done(), step.total());
    const std::string since = step.since_at_us() == 0 ? "" : ", since " + moment(step.since_at_us());
    lines.push_back(fmt::format("{} is at \"{}\"{}{}.", operation.id(), step.name(), counts, since));
  }
  return lines;
}

// ---- What is done ----

std::string title_of(const Node& node) { return "Node " + node.name(); }

/// What is under way with the node, apart from its holds.
void add_doing(const Cluster& cluster, const Node& node, std::vector<std::string>& doing) {
  const std::string title = title_of(node);
  if (node.removing()) doing.push_back(fmt::format("{} leaves: {}", title, node.removal_reason()));
  if (!node.replaces().empty() && state::find_node(cluster, node.replaces()) != nullptr)
    doing.push_back(fmt::format("{} replaces {}.", title, node.replaces()));
  if (node.drain() == state::DRAIN_STATUS_BEGAN)
    doing.push_back(title + " is being drained: its shards are moving to other nodes.");
  if (node.has_restart()) {
    const char* stage = node.restart().prepared() ? "flushed and stopping" : "being prepared";
    if (!state::may_run(node)) stage = "stopped";
    if (node.task().launch_seq() > node.restart().seq()) stage = "starting again";
    doing.push_back(fmt::format("{} has been restarting since {}: {} It is {}.", title,
                                moment(node.restart().since_at_us()), node.restart().why(), stage));
  }
  if (node.has_growth()) {
    doing.push_back(
        fmt::format("The reservation of {} grows to {}.", node.name(), model::text_of(node.growth().after())));
  }
  if (node.has_task() && !node.has_restart() && !state::runs_as_wanted(cluster, node)) {
    doing.push_back(title + " waits for its restart.");
  }
}

void add_doing(const Cluster& cluster, std::vector<std::string>& doing) {
  if (cluster.has_full_restart()) {
    const state::FullRestart& restart = cluster.full_restart();
    doing.push_back(fmt::format("A full restart has been in progress since {}: {} {}", moment(restart.since_at_us()),
                                restart.why(),
                                restart.stopped()    ? "All nodes have stopped and are starting."
                                : restart.prepared() ? "The nodes are stopping."
                                                     : "The nodes are being prepared."));
  }
  if (!cluster.allocation_applied().empty() || !cluster.allocation_intended().empty()) {
    doing.push_back(fmt::format(
        "Shards are allocated with \"{}\" only, until the restart is over.",
        cluster.allocation_intended().empty() ? cluster.allocation_applied() : cluster.allocation_intended()));
  }
  for (const Node& node : cluster.nodes()) add_doing(cluster, node, doing);
}

/// Nodes whose agent is to be left.
void add_moves(const WhyInput& input, std::string_view only, std::vector<std::string>& doing) {
  for (const Node& node : input.cluster.nodes()) {
    if (!only.empty() && node.name() != only) continue;
    for (const state::Evacuation& one : input.situation.fleet.head->evacuations()) {
      if (!node.has_place() || one.agent_id() != node.place().agent_id()) continue;
      if (one.downtime().reboot_s() != 0 && one.downtime().stage() != model::AGENT_STAGE_OVERDUE) {
        doing.push_back(fmt::format("{} is on {}, which is to reboot.", title_of(node), node.place().hostname()));
        continue;
      }
      doing.push_back(fmt::format("{} is to leave its agent, {}: {}.", title_of(node), node.place().hostname(),
                                  reconcile::why_it_is_left(one)));
    }
  }
}

void add_requests(const Cluster& cluster, std::string_view operation, std::vector<std::string>& doing) {
  for (const state::ElasticsearchRequest& request : cluster.requests()) {
    if (request.operation() != operation) continue;
    if (!request.answered()) {
      doing.push_back(fmt::format("{} {} was sent to Elasticsearch at {}; waiting for the answer.", request.method(),
                                  request.path(), moment(request.intended_at_us())));
    } else if (!request.accepted() && (!operation.empty() || !cluster.holds().empty())) {
      // The state keeps the controller's own refused requests after it has stopped wanting them.
      doing.push_back(fmt::format("Elasticsearch refused {} {} at {}: {}", request.method(), request.path(),
                                  moment(request.answered_at_us()), request.why()));
    }
  }
}

// ---- What is wrong or waiting, and what is next ----

/// A moment that is over tells nothing: it comes with the next news.
std::int64_t if_ahead(std::int64_t at_us, Time now) { return from_us(at_us) > now ? at_us : 0; }

/// Takes the conditions that `matches`, and those of the service that stop all work.
template <typename Matches>
void add_conditions(const WhyInput& input, Explanation& why, const Matches& matches) {
  for (Condition& one : conditions_of(input.situation)) {
    if (matches(one) || (one.cluster().empty() && one.stops_work())) why.conditions.push_back(std::move(one));
  }
  std::ranges::sort(why.conditions, is_worse);
  for (const Condition& one : why.conditions) {
    if (one.source_as<state::Failure>() != nullptr) why.failed.push_back(one);
    if (one.source_as<state::Hold>() != nullptr) why.held.push_back(one);
  }
  // The oldest is the likeliest cause of the others. That an operation is not at its end says least.
  std::ranges::stable_sort(why.held, {}, [](const Condition& one) {
    return std::tuple(!one.stops_work(), one.severity, !one.is_root_cause,
                      reconcile::only_awaits_next_look(*one.source_as<state::Hold>()), one.since_us);
  });
  for (const Condition& one : why.held) {
    why.next.push_back(
        {fmt::format("Rule {}{}{} will be checked again.", one.rule, one.node.empty() ? "" : " on ", one.node),
         if_ahead(one.source_as<state::Hold>()->next_check_at_us(), input.situation.now)});
  }
}

void add_next(const Node& node, Time now, std::vector<Next>& next) {
  if (from_us(node.not_before_at_us()) <= now) return;
  next.push_back({fmt::format("{} is launched again, after {} that ended too early.", title_of(node),
                              node.failures() == 1 ? "1 task" : fmt::format("{} tasks", node.failures())),
                  node.not_before_at_us()});
}

void add_queue(const WhyInput& input, std::vector<Next>& next) {
  for (const std::string& id : input.cluster.queued_operations()) {
    const auto found = std::ranges::find(input.open(), id, &Operation::id);
    next.push_back({fmt::format("{}{} starts when the operations before it have finished.", id,
                                found == input.open().end() ? "" : " (" + kind_of(**found) + ")"),
                    0});
  }
}

void add_place_in_queue(const WhyInput& input, std::vector<Next>& next) {
  if (!input.waits_longer || !model::platform_kind(input.cluster.spec()).makes_offers)
    return;  // its scheduler has an order of its own
  next.push_back({*input.waits_longer == 0
                      ? std::string("Free resources go to the cluster that has waited longest, which is this one.")
                      : fmt::format("Free resources go to the cluster that has waited longest: {} {} before this one.",
                                    *input.waits_longer, *input.waits_longer == 1 ? "cluster is" : "clusters are"),
                  0});
}

void add_policies(const Cluster& cluster, Time now, std::vector<Next>& next) {
  if (!cluster.spec().policies().has_snapshots()) return;
  for (const state::PolicyRun& run : cluster.policy_runs()) {
    if (run.policy() != "policy_snapshots") continue;
    const auto every = std::chrono::seconds{cluster.spec().policies().snapshots().every_s()};
    next.push_back(
        {"The next snapshot by the cluster's policies.", if_ahead(to_us(from_us(run.began_at_us()) + every), now)});
  }
}

/// Why work does not go on; nothing: it does. A cause in the cluster is more exact than one in the service.
std::optional<std::string> obstacle_of(const Explanation& why) {
  const auto paused = std::ranges::find(why.conditions, ConditionType::kOperationPaused, &Condition::type);
  if (paused != why.conditions.end()) return paused->message();
  if (!why.failed.empty()) return why.failed.front().message();
  if (!why.held.empty() && why.held.front().stops_work()) {
    const Condition& held = why.held.front();
    return fmt::format("Waiting since {}: {}{}{} (rule {})", moment(held.since_us), held.node,
                       held.node.empty() ? "" : ": ", held.message(), held.rule);
  }
  const auto other = std::ranges::find_if(why.conditions, &Condition::stops_work);
  return other == why.conditions.end() ? std::nullopt : std::optional(other->message());
}

std::string_view word_for(model::HealthStatus status) {
  switch (status) {
    case model::HEALTH_STATUS_GREEN: return "green";
    case model::HEALTH_STATUS_YELLOW: return "yellow";
    case model::HEALTH_STATUS_RED: return "red";
    default: return "not known, because it does not answer";
  }
}

std::string health_of(const Cluster& cluster) {
  std::string text =
      fmt::format("Health: {} since {}", word_for(cluster.health().status()), moment(cluster.health_since_at_us()));
  if (cluster.health().unassigned_shards() != 0) {
    text += fmt::format(", with {} shards unassigned", cluster.health().unassigned_shards());
  }
  return text + ".";
}

std::string answer_of_cluster(const WhyInput& input, const Explanation& why) {
  if (auto obstacle = obstacle_of(why)) return std::move(*obstacle);
  const Condition* worst = why.conditions.empty() ? nullptr : &why.conditions.front();
  const bool is_changing = !input.cluster.active_operation().empty() && !why.doing.empty();
  if (worst != nullptr && worst->needs_attention() && (!is_changing || worst->severity == Severity::kCritical)) {
    const bool is_of_a_policy =
        worst->source_as<state::Hold>() != nullptr && worst->type != ConditionType::kOldMasterReturned;
    return (is_of_a_policy ? "It is as requested, but a policy is violated: " : "") + worst->message();
  }
  if (!why.doing.empty()) return why.doing.front();
  if (!input.open().empty()) return "Nothing blocks it: " + input.open().front()->id() + " is in progress.";
  if (worst != nullptr && worst->type != ConditionType::kUnsafeSetup) {
    const std::string message = worst->message();  // may end in a user's reason
    return message.ends_with('.') ? message : message + ".";
  }
  return "It is as requested, and nothing is blocked.";
}

std::string remedy_line(const Condition& one) {
  const std::string command = one.remedy.command.starts_with("esaas why cluster") ? "" : one.command();
  return fmt::format("    what can be done: {}{}\n", one.remedy_text(), command.empty() ? "" : " (" + command + ")");
}

std::string_view word_for(model::OperationStatus status) {
  switch (status) {
    case model::OPERATION_STATUS_SUCCEEDED: return "succeeded";
    case model::OPERATION_STATUS_FAILED: return "failed";
    case model::OPERATION_STATUS_CANCELLED: return "was cancelled";
    default: return "has not finished";
  }
}

/// "op-12 succeeded at ...: ..."
std::string ended(const Operation& operation) {
  return fmt::format("{} ({}) {} at {}{}", operation.id(), kind_of(operation), word_for(operation.status()),
                     moment(operation.finished_at_us()), operation.detail().empty() ? "." : ": " + operation.detail());
}

std::string task_of(const Node& node) {
  if (!node.has_task()) {
    return node.place_status() == state::PLACE_STATUS_NONE ? "It has not been placed yet."
                                                           : "It is placed but has no task yet.";
  }
  std::string state = model::TaskState_Name(node.task().state()).substr(std::string_view("TASK_STATE_").size());
  std::ranges::transform(state, state.begin(), [](char c) { return static_cast<char>(c == '_' ? ' ' : c | 0x20); });
  std::string text =
      fmt::format("Its task {} is {} since {}", node.task().task_id(), state, moment(node.task().state_since_at_us()));
  if (!node.task().reason().empty()) text += " (" + node.task().reason() + ")";
  if (!node.task().message().empty()) text += ": " + node.task().message();
  return text +
         (node.task().joined() ? ", and it is a member of its cluster." : ", and it is not a member of its cluster.");
}

}  // namespace

std::string_view meaning_of_rule(std::string_view rule) {
  static const std::vector<reconcile::NodeRule> rules = reconcile::all_node_rules();
  if (const auto meaning = find_meaning(std::span(rules), rule); !meaning.empty()) return meaning;
  if (rule == rule::kElasticsearchRefusesSetting) return reconcile::kElasticsearchRefusesSettingWhy;
  return find_meaning(reconcile::kLaunchRules, rule);
}

Explanation explain_cluster(const WhyInput& input) {
  const Cluster& cluster = input.cluster;
  Explanation why{
      .subject = "cluster " + cluster.name(), .answer = {}, .wanted = {}, .doing = {}, .held = {}, .next = {}};
  for (const auto& operation : input.open()) {
    if (operation->status() != model::OPERATION_STATUS_RUNNING) continue;
    why.wanted.push_back(wanted_by(input, *operation, kind_of(*operation) + " is in progress."));
    for (std::string& step : steps_of(*operation)) why.doing.push_back(std::move(step));
    add_requests(cluster, operation->id(), why.doing);
  }
  if (why.wanted.empty() && input.latest != nullptr) {
    why.wanted.push_back(wanted_by(input, *input.latest, "Last operation: " + ended(*input.latest)));
  }
  if (!state::is_released(cluster)) why.wanted.push_back({.text = specification(cluster)});
  if (cluster.has_following()) {
    why.wanted.push_back(
        {.text = (state::is_released(cluster) ? "It is released, and only an address of " : "It is a follower of ") +
                 cluster.following().source() + "."});
  }
  add_doing(cluster, why.doing);
  for (std::string& line : state::progress_lines(cluster)) why.doing.push_back(std::move(line));
  add_moves(input, "", why.doing);
  add_requests(cluster, "", why.doing);
  add_conditions(input, why, [](const Condition&) { return true; });
  for (const Node& node : cluster.nodes()) add_next(node, input.situation.now, why.next);
  add_queue(input, why.next);
  add_place_in_queue(input, why.next);
  add_policies(cluster, input.situation.now, why.next);
  why.answer = answer_of_cluster(input, why);
  if (cluster.phase() == state::CLUSTER_PHASE_RUNNING) why.answer += " " + health_of(cluster);
  const auto may_be_restored = [](const model::Kept& kept) { return kept.purge_seq() == 0; };
  if (cluster.phase() == state::CLUSTER_PHASE_RUNNING && std::ranges::any_of(cluster.kept().items(), may_be_restored))
    why.answer += " It keeps data that can be restored: esaas kept list " + cluster.name();
  return why;
}

Explanation explain_operation(const WhyInput& input, const Operation& operation) {
  const Cluster& cluster = input.cluster;
  Explanation why{
      .subject = "operation " + operation.id(), .answer = {}, .wanted = {}, .doing = {}, .held = {}, .next = {}};
  const std::string of = operation.undoes().empty() ? "" : ", to undo " + operation.undoes();
  why.wanted.push_back(
      wanted_by(input, operation, fmt::format("{} of cluster {}{}.", kind_of(operation), operation.cluster(), of)));
  for (const state::RuleOverride& one : operation.overrides()) {
    why.doing.push_back(fmt::format("The rule {} is overridden{}, by {} (event {}).", model::block_name(one.rule()),
                                    one.node().empty() ? "" : " on " + one.node(), one.by(), one.seq()));
  }
  if (operation.status() == model::OPERATION_STATUS_QUEUED) {
    add_conditions(input, why, [&](const Condition& one) { return one.operation == operation.id(); });
    const auto queued = std::ranges::find(why.conditions, ConditionType::kOperationQueued, &Condition::type);
    why.answer = queued == why.conditions.end() ? "It has not started: it begins at once." : queued->message();
    return why;
  }
  if (operation.status() != model::OPERATION_STATUS_RUNNING) {
    why.answer = "It has finished: " + ended(operation);
    return why;
  }
  for (std::string& step : steps_of(operation)) why.doing.push_back(std::move(step));
  add_requests(cluster, operation.id(), why.doing);
  const bool is_active = cluster.active_operation() == operation.id();
  if (is_active) add_doing(cluster, why.doing);
  for (std::string& line : state::progress_lines(cluster, &operation)) why.doing.push_back(std::move(line));
  add_conditions(input, why, [&](const Condition& one) {
    if (one.type == ConditionType::kSetAside) return true;
    if (const auto* hold = one.source_as<state::Hold>()) return command::holds_operation(*hold, operation, cluster);
    return one.operation == operation.id() || (is_active && one.type == ConditionType::kNodeFails);
  });
  if (is_active) {
    for (const Node& node : cluster.nodes()) add_next(node, input.situation.now, why.next);
  }
  why.answer = obstacle_of(why).value_or(why.doing.empty() ? "Nothing blocks it." : why.doing.back());
  return why;
}

Explanation explain_node(const WhyInput& input, const Node& node) {
  const Cluster& cluster = input.cluster;
  Explanation why{.subject = fmt::format("node {} of cluster {}", node.name(), cluster.name()),
                  .answer = {},
                  .wanted = {},
                  .doing = {},
                  .held = {},
                  .next = {}};
  for (const auto& operation : input.open()) {
    if (operation->id() == cluster.active_operation()) {
      why.wanted.push_back(wanted_by(input, *operation, kind_of(*operation) + " of its cluster is in progress."));
    }
  }
  why.wanted.push_back({.text = node.removing() ? "It should leave: " + node.removal_reason()
                                                : "It should run, as a node of group " + node.group() + "."});
  why.doing.push_back(task_of(node));
  if (node.place_status() != state::PLACE_STATUS_NONE) {
    why.doing.push_back(
        fmt::format("It is placed on {} (agent {}).", node.place().hostname(), node.place().agent_id()));
  }
  add_doing(cluster, node, why.doing);
  add_moves(input, node.name(), why.doing);
  if (!node.growth_refusal().empty()) why.doing.push_back("Its reservation could not grow: " + node.growth_refusal());
  add_conditions(input, why, [&](const Condition& one) {
    return one.node == node.name() || (one.node.empty() && one.source_as<state::Hold>() != nullptr);
  });
  add_next(node, input.situation.now, why.next);
  why.answer = obstacle_of(why).value_or(why.doing.back());
  return why;
}

std::string to_text(const Explanation& why) {
  std::string text = fmt::format("{}\n  {}\n", why.subject, why.answer);
  const auto head = [&text](bool any, std::string_view title) {
    if (any) text += std::string(title) + "\n";
  };
  head(!why.failed.empty(), "failed");
  for (const Condition& one : why.failed) {
    text += fmt::format("  {} ({})\n", one.message(), moment(one.since_us));
    for (const std::string& line : one.source_as<state::Failure>()->lines()) text += "    | " + line + "\n";
    text += remedy_line(one);
  }
  const auto has_no_section = [](const Condition& one) { return std::holds_alternative<std::monostate>(one.source); };
  head(std::ranges::any_of(why.conditions, has_no_section), "conditions");
  for (const Condition& one : why.conditions) {
    if (!has_no_section(one)) continue;
    text += fmt::format("  {} ({}, {}{}{})\n{}", one.message(), name_of(one.severity), traits_of(one.type).name,
                        one.operation.empty() ? "" : ", ", one.operation, remedy_line(one));
  }
  head(!why.wanted.empty(), "wanted");
  for (const Wanted& one : why.wanted) {
    text += "  " + one.text;
    if (!one.operation.empty())
      text += fmt::format(" ({} by {} at {})", one.operation,
                          one.by_name.empty() ? one.by : one.by + " (" + one.by_name + ")", moment(one.at_us));
    if (!one.reason.empty()) text += " because: " + one.reason;
    text += "\n";
  }
  head(!why.doing.empty(), "in progress");
  for (const std::string& one : why.doing) text += "  " + one + "\n";
  head(!why.held.empty(), "held");
  for (const Condition& one : why.held) {
    const state::Hold& hold = *one.source_as<state::Hold>();
    text += fmt::format("  {}{} (rule {}, since {})\n", hold.node().empty() ? "" : hold.node() + ": ", hold.why(),
                        model::block_name(hold.rule()), moment(hold.since_at_us()));
    if (const auto meaning = meaning_of_rule(hold.rule()); !meaning.empty())
      text += fmt::format("    purpose of the rule: {}\n", meaning);
    text += remedy_line(one);
    std::string figures;
    for (const model::Figure& figure : hold.basis()) {
      figures += fmt::format("{}{}={}", figures.empty() ? "" : " ", figure.name(), figure.value());
    }
    if (!figures.empty()) text += "    figures: " + figures + "\n";
  }
  head(!why.next.empty(), "next");
  for (const Next& one : why.next) {
    text +=
        fmt::format("  {} {}\n", one.text, one.at_us == 0 ? "(at the next change)" : "(at " + moment(one.at_us) + ")");
  }
  return text;
}

}  // namespace esaas::reports
