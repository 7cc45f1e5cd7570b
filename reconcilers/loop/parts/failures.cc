#include "reconcilers/loop/parts/failures.h"

#include <chrono>
#include <utility>

#include "core/events/event.pb.h"
#include "core/model/task_state.h"
#include "reconcilers/engines/rest/error_lines.h"
#include "reconcilers/engines/rest/errors.h"

namespace esaas::loop {
namespace {

/// What failed earlier is not read when the controller starts: its agent may have removed the sandbox, and whoever
/// cared has looked.
constexpr Duration kReadAfterStart = std::chrono::hours{1};

/// Nobody asked for its end, and it had not to make room.
bool failed_by_itself(const state::Task& task) {
  return task.state() == model::TASK_STATE_FAILED && !task.kill_intended() &&
         task.reason() != "REASON_CONTAINER_PREEMPTED";
}

}  // namespace

void Failures::explain(const std::string& cluster_name, const state::Node& node, std::uint64_t cause_seq) {
  const state::Task& task = node.task();
  const bool is_explained = node.failure().task_id() == task.task_id();
  if (!failed_by_itself(task) || is_explained || !being_read_.insert(task.task_id()).second) return;
  FailedTask failed{.cluster = cluster_name,
                    .node = node.name(),
                    .task_id = task.task_id(),
                    .agent_id = task.agent_id(),
                    .cause_seq = cause_seq};
  journal_.when_durable([this, failed = std::move(failed)] { ports_.read_failure(failed); });
}

void Failures::explain_recent(Time now, std::string_view platform) {
  const auto look = [&](const std::string& cluster, const state::Node& node) {
    if (from_us(node.task().state_since_at_us()) + kReadAfterStart < now) return;
    if (model::platform_of_agent(node.task().agent_id()) != platform) return;
    explain(cluster, node, node.task().launch_seq());
  };
  for (const auto& [name, cluster] : journal_.state().clusters) {
    for (const state::Node& node : cluster.nodes()) look(name, node);
    for (const state::Rehearsal& rehearsal : cluster.rehearsals()) {
      if (rehearsal.has_node()) look(name, rehearsal.node());
    }
  }
}

void Failures::read(const FailedTask& task, const Result<std::string>& log, Time now) {
  being_read_.erase(task.task_id);
  if (!log) {
    ports_.note("task_log_not_read", {{"task", task.task_id}, {"why", log.error().detail}});
    return;
  }
  es::ErrorLines said = es::error_lines(*log);
  const state::Cluster* cluster = journal_.state().find_cluster(task.cluster);
  if (said.why.empty() || cluster == nullptr || state::find_node(*cluster, task.node) == nullptr) return;
  event::Event event;
  event::TaskFailureExplained& payload = *event.mutable_task_failure_explained();
  payload.set_node(task.node);
  payload.set_task_id(task.task_id);
  if (es::kind_of_error(said.why) == es::ErrorKind::kConfigurationIsRefused) payload.set_is_before_data(true);
  payload.set_why(std::move(said.why));
  for (std::string& line : said.lines) payload.add_lines(std::move(line));
  journal_.append(task.cluster, {std::move(event)}, event::ACTOR_KIND_CONTROLLER, task.cause_seq, now);
}

}  // namespace esaas::loop
