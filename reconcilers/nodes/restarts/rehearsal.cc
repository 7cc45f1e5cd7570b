#include "reconcilers/nodes/restarts/rehearsal.h"

#include <algorithm>
#include <array>
#include <chrono>

#include "core/commands/official_plugins.h"
#include "core/commands/operation_queue.h"
#include "core/events/event.pb.h"
#include "core/model/address.h"
#include "core/model/node_memory.h"
#include "core/model/task_state.h"
#include "core/state/fleet_state.h"
#include "core/state/isolation.h"
#include "core/state/launch_inputs.h"
#include "core/state/node_files.h"
#include "reconcilers/engines/launch/launch.h"
#include "reconcilers/engines/rest/errors.h"
#include "reconcilers/nodes/placement/confinement.h"
#include "reconcilers/nodes/placement/containerizer.h"
#include "reconcilers/nodes/restarts/network_trial.h"
#include "reconcilers/nodes/restarts/take_back.h"
#include "reconcilers/nodes/restarts/temporary_node.h"
#include "reconcilers/nodes/rules/rule.h"
#include "reconcilers/plan/kill_intent.h"

namespace esaas::reconcile {
namespace {

using state::Node;
using state::Rehearsal;

/// How long a failed throwaway node's own words are waited for.
constexpr Duration kWordsPatience = std::chrono::seconds{10};

/// One configuration that nobody runs yet.
struct Trial {
  const model::NodeGroup* group;
  model::LaunchInputs inputs;
};

bool has_same_program(const model::LaunchInputs& a, const model::LaunchInputs& b) {
  return a.program().empty() || b.program().empty() || a.program() == b.program();
}

/// A restart that was asked for is no part of a configuration.
bool is_same_configuration(const model::LaunchInputs& a, const model::LaunchInputs& b) {
  constexpr auto kBytes = [](const auto& item) { return item.SerializeAsString(); };
  return a.version() == b.version() && a.secure() == b.secure() && state::has_same_keys(a.keystore(), b.keystore()) &&
         std::ranges::equal(a.settings(), b.settings(), {}, kBytes, kBytes) &&
         std::ranges::equal(a.plugins(), b.plugins(), {}, kBytes, kBytes);
}

bool is_same(const model::LaunchInputs& a, const model::LaunchInputs& b) {
  return is_same_configuration(a, b) && has_same_program(a, b);
}

model::LaunchInputs inputs_of(const View& view, const model::ClusterSpec& spec, const model::NodeGroup& group) {
  model::LaunchInputs inputs;
  inputs.set_version(spec.version());
  *inputs.mutable_settings() = group.settings();
  *inputs.mutable_plugins() = spec.plugins();
  if (spec.security()) inputs.set_secure(true);
  if (spec.has_keystore()) *inputs.mutable_keystore() = spec.keystore();
  inputs.set_program(es::program_of(view.settings().catalogue, spec.version()));
  return inputs;
}

/// Some member was started with it, so others can be.
bool is_proven(const View& view, const model::LaunchInputs& inputs) {
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& node) {
    return !view.is_companion(node) && is_joined(node) && node.task().has_inputs() &&
           is_same(node.task().inputs(), inputs);
  });
}

/// Some node of the group runs with another configuration and will be stopped for this one; or it is restarted, and
/// gets another program of the same version.
bool stops_a_node(const View& view, const model::NodeGroup& group, const model::LaunchInputs& inputs) {
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& node) {
    if (node.group() != group.name() || node.removing() || !node.task().has_inputs()) return false;
    const model::LaunchInputs& runs = node.task().inputs();
    if (!is_same_configuration(runs, inputs)) return true;
    return !state::runs_as_wanted(view.cluster(), node) && !has_same_program(runs, inputs);
  });
}

bool is_to_be_tried(const View& view, const model::NodeGroup& group, const model::LaunchInputs& inputs) {
  return stops_a_node(view, group, inputs) && !is_proven(view, inputs);
}

std::vector<Trial> trials_of(const View& view, const model::ClusterSpec& after) {
  std::vector<Trial> trials;
  for (const model::NodeGroup& group : after.node_groups()) {
    if (state::is_companion(group)) continue;
    model::LaunchInputs inputs = inputs_of(view, after, group);
    const bool is_planned =
        std::ranges::any_of(trials, [&](const Trial& trial) { return is_same(trial.inputs, inputs); });
    if (is_planned || !is_to_be_tried(view, group, inputs)) continue;
    trials.push_back({&group, std::move(inputs)});
  }
  return trials;
}

const Rehearsal* find(const View& view, const state::Operation& operation, const model::LaunchInputs& inputs) {
  const auto& rehearsals = view.cluster().rehearsals();
  const auto found = std::ranges::find_if(rehearsals, [&](const Rehearsal& one) {
    return one.operation() == operation.id() && is_same(one.inputs(), inputs);
  });
  return found == rehearsals.end() ? nullptr : &*found;
}

// ---- The throwaway node ----

/// Enough to start: what a node holds later needs more than this.
model::Resources small(const model::Resources& wanted, std::string_view version) {
  constexpr std::uint32_t kCpusMilliMax = 1000;
  constexpr std::uint32_t kDiskMibMax = 1024;
  model::Resources resources;
  resources.set_cpus_milli(std::min(wanted.cpus_milli(), kCpusMilliMax));
  resources.set_mem_mib(std::min(wanted.mem_mib(), std::max(1024U, model::advised_mem_mib(version))));
  resources.set_disk_mib(std::min(wanted.disk_mib(), kDiskMibMax));
  return resources;
}

/// It knows only itself, so it can join nobody.
es::LaunchInput launch_input(const View& view, const Trial& trial, const std::string& name, const model::Place& place) {
  es::LaunchInput input;
  input.cluster = view.cluster().name() + "-rehearsal";
  input.tenant = state::unshared_tenant_name(view.cluster());
  input.node = name;
  input.version = trial.inputs.version();
  input.master_eligible = true;
  input.holds_data = state::holds_data(*trial.group);
  input.resources = place.resources();
  input.place = place;
  input.has_snapshot_folder = view.settings().platforms.has_snapshot_folder(model::platform_of(place));
  input.seed_hosts = {model::address_of(place) + ":" + std::to_string(place.transport_port())};
  input.initial_master_nodes = {name};
  input.settings.assign(trial.inputs.settings().begin(), trial.inputs.settings().end());
  input.plugins.assign(trial.inputs.plugins().begin(), trial.inputs.plugins().end());
  input.secure = trial.inputs.secure();
  input.has_keystore = trial.inputs.has_keystore();
  input.is_rehearsal = true;
  input.is_confined = confines(view);
  return input;
}

event::Event ended(const state::Operation& operation, const Trial& trial, event::RehearsalOutcome outcome,
                   std::string why) {
  event::Event event;
  event.set_operation_id(operation.id());
  event::RehearsalEnded& payload = *event.mutable_rehearsal_ended();
  payload.set_group(trial.group->name());
  payload.set_outcome(outcome);
  payload.set_why(std::move(why));
  *payload.mutable_inputs() = trial.inputs;
  return event;
}

void begin_trial(const View& view, Draft& draft, const state::Operation& operation, const Trial& trial) {
  auto node = place_temporary_node(view, draft, model::platform_of(view.cluster().spec()), *trial.group,
                                   small(trial.group->resources(), trial.inputs.version()));
  if (!node) {
    if (draft.wait(Timer::ROOM_TO_REHEARSE, trial.group->name()) >= view.settings().rehearsal_patience) {
      return draft.act(action::kEndRehearsal, ended(operation, trial, event::REHEARSAL_OUTCOME_UNKNOWN,
                                                    "No agent has room for a temporary node."));
    }
    return draft.hold(rule::kRehearsalWaitsForRoom, "",
                      {"Waiting for an agent with room for a temporary node to test the new configuration of group " +
                           trial.group->name() + ".",
                       {figure("operation", operation.id())}});
  }
  auto spec = es::render_launch(launch_input(view, trial, node->name, node->place), view.settings().catalogue);
  if (!spec) {
    return draft.act(action::kEndRehearsal,
                     ended(operation, trial, event::REHEARSAL_OUTCOME_FAILED, std::move(spec).error().detail));
  }
  start_temporary_node(view, draft, operation, std::move(*node), trial.group->name(), trial.inputs, std::move(*spec));
}

// ---- What comes of it ----

struct Outcome {
  event::RehearsalOutcome outcome;
  std::string why;
};

/// What a small node on a strange port or its machine may fail by, and a node of the cluster would not.
bool is_of_the_throwaway(const Node& node) {
  return node.task().reason().contains("LIMITATION") || node.task().reason().starts_with("REASON_AGENT_") ||
         es::kind_of_error(node.failure().why()) == es::ErrorKind::kLacksResources;
}

Outcome outcome_of(const Node& node) {
  const state::Task& task = node.task();
  if (task.state() == model::TASK_STATE_FINISHED) return {event::REHEARSAL_OUTCOME_PASSED, {}};
  const std::string why = !node.failure().why().empty() ? node.failure().why()
                          : !task.message().empty() ? task.message()
                                                    : "its task ended as " + std::string(model::name_of(task.state()));
  const bool is_its_own = task.state() == model::TASK_STATE_FAILED && !task.kill_intended() &&
                          !is_of_the_throwaway(node) && !lacked_containerizer(task) && !lacked_host_folder(task);
  return {is_its_own ? event::REHEARSAL_OUTCOME_FAILED : event::REHEARSAL_OUTCOME_UNKNOWN, why};
}

void end_rehearsal(Draft& draft, const Rehearsal& rehearsal, Outcome outcome) {
  event::Event event;
  event.set_operation_id(rehearsal.operation());
  event::RehearsalEnded& payload = *event.mutable_rehearsal_ended();
  payload.set_node(rehearsal.node().name());
  payload.set_group(rehearsal.group());
  payload.set_outcome(outcome.outcome);
  payload.set_why(std::move(outcome.why));
  *payload.mutable_inputs() = rehearsal.inputs();
  draft.act(action::kEndRehearsal, std::move(event));
}

event::Event kill_of(const Rehearsal& rehearsal, std::string why) {
  event::Event event = kill_intent(rehearsal.node(), rehearsal.node().task().task_id(), std::move(why));
  event.set_operation_id(rehearsal.operation());
  return event;
}

bool is_wanted(const View& view, const Rehearsal& rehearsal) {
  const state::Cluster& cluster = view.cluster();
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING) return false;
  return cluster.active_operation() == rehearsal.operation() ||
         std::ranges::find(cluster.side_operations(), rehearsal.operation()) != cluster.side_operations().end();
}

void follow(const View& view, Draft& draft, const Rehearsal& rehearsal) {
  const Node& node = rehearsal.node();
  const state::Task& task = node.task();
  if (!may_run(node)) {
    const bool has_words = node.has_failure() || task.state() != model::TASK_STATE_FAILED || task.kill_intended();
    const Time words_due = from_us(task.state_since_at_us()) + kWordsPatience;
    if (!has_words && is_wanted(view, rehearsal) && view.now() < words_due) return draft.check_at(words_due);
    return end_rehearsal(draft, rehearsal, outcome_of(node));
  }
  const Time due = from_us(task.launched_at_us()) + view.settings().rehearsal_max;
  if (task.kill_intended()) {
    const Time repeated = from_us(task.kill_intended_at_us()) + view.settings().kill_repeat;
    // Its agent may never come back; should it, the node there has ended by itself.
    if (is_out_of_sight(node))
      return end_rehearsal(draft, rehearsal, {event::REHEARSAL_OUTCOME_UNKNOWN, "Its agent is unreachable."});
    if (view.now() >= repeated) draft.repeat(kill_of(rehearsal, {}));
    return draft.check_at(std::max(repeated, view.now() + view.settings().kill_repeat));
  }
  if (!is_wanted(view, rehearsal)) {
    return draft.act(action::kEndRehearsal, kill_of(rehearsal, "Its operation has ended."));
  }
  if (view.now() < due) return draft.check_at(due);
  draft.act(action::kEndRehearsal, kill_of(rehearsal, "It did not start in time."));
}

/// Nothing is to be tried: the operation says so, or this installation does.
bool is_off(const View& view, const state::Operation& operation) {
  return operation.request().rehearsal() == model::REHEARSAL_NONE ||
         view.settings().rehearsal_patience == Duration{0} || is_overridden(view, rule::kWaitsForRehearsal, "");
}

}  // namespace

Rehearsed rehearse(const View& view, Draft& draft, const state::Operation& operation, const model::ClusterSpec& after) {
  if (is_off(view, operation)) return {.is_over = true, .failure = {}};
  const Trial* next = nullptr;
  const std::vector<Trial> trials = trials_of(view, after);
  for (const Trial& trial : trials) {
    const Rehearsal* rehearsal = find(view, operation, trial.inputs);
    if (rehearsal == nullptr) {
      if (next == nullptr) next = &trial;
      continue;
    }
    if (rehearsal->outcome() == event::REHEARSAL_OUTCOME_FAILED) return {.is_over = true, .failure = rehearsal->why()};
    if (rehearsal->outcome() != event::REHEARSAL_OUTCOME_UNSPECIFIED) continue;
    draft.hold(rule::kWaitsForRehearsal, "",
               {"A temporary node is testing the new configuration of group " + rehearsal->group() +
                    " before a running one is stopped for it.",
                {figure("operation", operation.id())}});
    return {};
  }
  if (next != nullptr) begin_trial(view, draft, operation, *next);
  return {.is_over = next == nullptr, .failure = {}};
}

void reconcile_rehearsals(const View& view, Draft& draft) {
  for (const Rehearsal& rehearsal : view.cluster().rehearsals()) {
    if (rehearsal.outcome() == event::REHEARSAL_OUTCOME_UNSPECIFIED) follow(view, draft, rehearsal);
  }
  const state::Operation* operation = view.input().operation;
  if (operation == nullptr || view.cluster().phase() != state::CLUSTER_PHASE_RUNNING || operation->paused()) return;
  const Rehearsed rehearsed = rehearse(view, draft, *operation, view.cluster().spec());
  if (rehearsed.failure)
    take_back(view, draft, *operation, "No node starts with this configuration: " + *rehearsed.failure);
}

bool is_rehearsed(const View& view, std::string_view group_name) {
  const state::Operation* operation = view.input().operation;
  const model::NodeGroup* group = state::find_group(view.cluster().spec(), group_name);
  if (operation == nullptr || group == nullptr || state::is_companion(*group) || is_off(view, *operation)) return true;
  const model::LaunchInputs inputs = inputs_of(view, view.cluster().spec(), *group);
  if (!is_to_be_tried(view, *group, inputs)) return true;
  const Rehearsal* rehearsal = find(view, *operation, inputs);
  return rehearsal != nullptr && (rehearsal->outcome() == event::REHEARSAL_OUTCOME_PASSED ||
                                  rehearsal->outcome() == event::REHEARSAL_OUTCOME_UNKNOWN);
}

void reconcile_rehearsal_alone(const View& view, Draft& draft, const state::Operation& operation) {
  model::Request request = operation.request();
  request.clear_rehearsal();
  // What the request would change, as it would begin now.
  state::FleetState imagined;
  imagined.clusters.emplace(view.cluster().name(), view.cluster());
  const auto events = command::begin_operation(&view.cluster(), operation.id(), request);
  event::Event event;
  event.set_operation_id(operation.id());
  event::OperationFinished& finished = *event.mutable_operation_finished();
  finished.set_id(operation.id());
  finished.set_status(model::OPERATION_STATUS_FAILED);
  if (!events) {
    finished.set_detail(events.error().detail);
    return draft.act(action::kFinishOperation, std::move(event));
  }
  if (!request.move().platform().empty() &&
      request.move().platform() != model::engine_platform_of(view.cluster().spec()))
    return try_networks(view, draft, operation);
  for (event::Event one : *events) {
    one.set_cluster(view.cluster().name());
    one.set_seq(imagined.seq() + 1);
    state::evolve(imagined, one);
  }
  model::ClusterSpec after = imagined.find_cluster(view.cluster().name())->spec();
  if (request.has_upgrade()) {
    after.set_version(request.upgrade().version());
    *after.mutable_plugins() = command::without_included(view.cluster().spec().plugins(), after.version());
  }
  const Rehearsed rehearsed = rehearse(view, draft, operation, after);
  if (!rehearsed.is_over) return;
  if (rehearsed.failure) {
    finished.set_detail("No node starts with this configuration: " + *rehearsed.failure);
  } else if (trials_of(view, after).empty()) {
    finished.set_status(model::OPERATION_STATUS_SUCCEEDED);
    finished.set_detail("There is nothing to rehearse: no running node would get an untried configuration.");
  } else {
    const auto untried = std::ranges::find_if(view.cluster().rehearsals(), [&](const Rehearsal& one) {
      return one.operation() == operation.id() && one.outcome() == event::REHEARSAL_OUTCOME_UNKNOWN;
    });
    const bool is_known = untried == view.cluster().rehearsals().end();
    if (is_known) finished.set_status(model::OPERATION_STATUS_SUCCEEDED);
    finished.set_detail(is_known              ? "A node starts with this configuration."
                        : untried->has_node() ? "The temporary node gave no result: " + untried->why()
                                              : "It could not be tested: no agent has room for a temporary node.");
  }
  draft.act(action::kFinishOperation, std::move(event));
}

bool wants_offer_to_rehearse(const state::Cluster& cluster) {
  return std::ranges::find(cluster.holds(), rule::kRehearsalWaitsForRoom, &state::Hold::rule) != cluster.holds().end();
}

}  // namespace esaas::reconcile
