#include "reconcilers/mesos/scheduler/mesos_questions.h"

#include <algorithm>
#include <utility>

#include "core/model/task_state.h"
#include "core/state/node_facts.h"
#include "reconcilers/mesos/protocol/calls.h"

namespace esaas::mesos {
namespace {

/// Its task may be alive; or it ended on the agent where the node's data is, and the answer tells whether an operator
/// has declared that agent gone meanwhile: nothing else would.
bool is_worth_asking(const state::Node& node) {
  if (!model::platform_kind_at(node.task().agent_id()).makes_offers) return false;
  if (model::may_be_alive(node.task().state())) return true;
  return node.has_task() && node.place_status() == state::PLACE_STATUS_RESERVED &&
         node.place().agent_id() == node.task().agent_id();
}

}  // namespace

std::vector<std::string> open_operations(const state::Node& node, std::uint64_t durable) {
  std::vector<std::string> ids;
  if (node.place_status() == state::PLACE_STATUS_INTENDED && node.place_seq() <= durable) {
    if (!node.reserve_finished()) ids.push_back(node.reserve_operation());
    if (!node.create_finished()) ids.push_back(node.create_operation());
  }
  if (node.place_status() == state::PLACE_STATUS_RELEASING && node.release_seq() <= durable) {
    if (!node.destroy_finished()) ids.push_back(node.destroy_operation());
    if (!node.unreserve_finished()) ids.push_back(node.unreserve_operation());
  }
  const state::Growth& growth = node.growth();
  if (growth.seq() > durable) return ids;
  if (growth.status() == state::GROWTH_STATUS_INTENDED) ids.push_back(growth.reserve_operation());
  if (growth.status() == state::GROWTH_STATUS_GROWING) ids.push_back(growth.grow_operation());
  if (growth.status() == state::GROWTH_STATUS_RELEASING) ids.push_back(growth.unreserve_operation());
  return ids;
}

MesosQuestions::MesosQuestions(const Part& shared)
    : Part(shared),
      tasks_(Reconciliation::Kind::kTasks, options_.reconciliation),
      operations_(Reconciliation::Kind::kOperations, options_.reconciliation) {}

/// Everything that Mesos may know of and whose last word is not in: only what was sequenced before `durable_seq` can
/// have been sent. Called from a turn, where all that is durable has been sent.
void MesosQuestions::ask_about_all(Time now) {
  subscription_.asks_for_tasks = false;
  out_of_sight_due_ = now + options_.out_of_sight_period;
  std::vector<calls::Subject> tasks;
  std::vector<calls::Subject> operations;
  const std::uint64_t durable = journal_.durable_seq();
  const auto ask_about_task = [&](const state::Node& node) {
    if (!is_worth_asking(node) || node.task().launch_seq() > durable) return;
    tasks.push_back({node.task().task_id(), node.task().agent_id()});
  };
  for (const auto& [name, cluster] : journal_.state().clusters) {
    for (const state::Rehearsal& rehearsal : cluster.rehearsals()) ask_about_task(rehearsal.node());
    for (const state::Node& node : cluster.nodes()) {
      ask_about_task(node);
      if (!model::platform_kind(node.place()).makes_offers) continue;
      for (std::string& id : open_operations(node, durable)) {
        operations.push_back({std::move(id), node.place().agent_id()});
      }
    }
  }
  for (const auto& release : journal_.state().head.orphan_releases()) {
    if (release.seq() > durable || !model::platform_kind_at(release.agent_id()).makes_offers) continue;
    operations.push_back({release.unreserve_operation(), release.agent_id()});
  }
  send_all(tasks_.begin(std::move(tasks), now));
  send_all(operations_.begin(std::move(operations), now));
}

void MesosQuestions::settle(Time now) {
  if (!subscription_.connected) return;
  if (subscription_.asks_for_tasks || tasks_.due(now) || operations_.due(now)) {
    ask_about_all(now);
    return;
  }
  send_all(tasks_.on_time(now));
  send_all(operations_.on_time(now));
  subscription_.ends_are_known = subscription_.ends_are_known || tasks_.complete();
  if (now >= out_of_sight_due_) ask_for_those_out_of_sight(now);
}

/// A master tells nobody that it has forgotten an agent, nor that one is gone which it had given up on: only who asks
/// learns that a node may start elsewhere. All tasks are too many to be asked for so often.
void MesosQuestions::ask_for_those_out_of_sight(Time now) {
  out_of_sight_due_ = now + options_.out_of_sight_period;
  std::vector<calls::Subject> tasks;
  for (const auto& [name, cluster] : journal_.state().clusters) {
    for (const state::Node& node : cluster.nodes()) {
      if (!state::is_out_of_sight(node) || !is_worth_asking(node)) continue;
      tasks.push_back({node.task().task_id(), node.task().agent_id()});
    }
  }
  send_all(Reconciliation::ask(Reconciliation::Kind::kTasks, tasks, options_.reconciliation.batch_size));
}

void MesosQuestions::send_all(std::vector<wire::scheduler::Call> to_send) {
  for (auto& call : to_send) link_.send(std::move(call));
}

std::optional<Time> MesosQuestions::next() const {
  if (!subscription_.connected) return std::nullopt;
  return earliest({out_of_sight_due_, tasks_.next_wake(), operations_.next_wake()});
}

void MesosQuestions::disconnected() {
  tasks_.abandon();
  operations_.abandon();
}

}  // namespace esaas::mesos
