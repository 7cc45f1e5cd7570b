#include "reconcilers/mesos/scheduler/task_reports.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "core/events/event.pb.h"
#include "core/model/task_state.h"
#include "core/state/node_facts.h"
#include "reconcilers/mesos/protocol/calls.h"
#include "reconcilers/mesos/scheduler/intents.h"
#include "reconcilers/mesos/scheduler/outcomes.h"
#include "reconcilers/nodes/volumes/adoption.h"
#include "reconcilers/plan/kill_intent.h"

namespace esaas::mesos {
namespace {

/// A kill would reach it. The master answers a kill of what it cannot see by saying so once more, for ever; should such
/// a task come back, it is reported as running.
bool can_be_killed(model::TaskState state) {
  return state == model::TASK_STATE_STAGING || state == model::TASK_STATE_STARTING ||
         state == model::TASK_STATE_RUNNING;
}

/// The node has left this task behind with its place, and may not have room for another task yet.
bool is_abandoned(const state::Node& node, const std::string& task_id) {
  return node.task().task_id() == task_id && node.task().state() == model::TASK_STATE_GONE_BY_OPERATOR &&
         (node.declared_lost() || !state::lost_its_agent(node));
}

/// When whoever tells it says that it was.
Time time_of(const wire::TaskStatus& status) {
  return Time{std::chrono::duration_cast<Duration>(std::chrono::duration<double>(status.timestamp()))};
}

bool is_foreign(const state::Fleet& head, const std::optional<model::ParsedId>& id) {
  return id && reconcile::origin_of(head, *id) == reconcile::Origin::kForeign;
}

}  // namespace

void TaskReports::begin(Time away_since, Time now) {
  away_since_ = away_since;
  started_at_ = now;
  subscription_.ends_are_known = std::ranges::none_of(journal_.state().clusters, [](const auto& item) {
    return std::ranges::any_of(item.second.nodes(), [](const state::Node& node) {
      return model::may_be_alive(node.task().state()) && model::platform_kind_at(node.task().agent_id()).makes_offers;
    });
  });
}

std::optional<Time> TaskReports::use_known_until() const {
  // Where the framework was ended, nothing more is told.
  return subscription_.ends_are_known || !context_.conditions.stopped_reason.empty() ? std::nullopt
                                                                                     : std::optional(away_since_);
}

/// The master answers a question about a task before the agent has sent once more how it ended, and when. So such an
/// end is believed when it is told a second time.
bool TaskReports::is_end_without_time(const state::Node* node, const wire::TaskStatus& status) {
  const std::string& task_id = status.task_id().value();
  const bool is_answer = status.reason() == wire::TaskStatus::REASON_RECONCILIATION && status.uuid().empty();
  const bool is_news = node != nullptr && node->task().task_id() == task_id &&
                       model::may_be_alive(node->task().state()) && model::is_terminal(to_model(status.state()));
  return !subscription_.ends_are_known && is_answer && is_news && ends_without_time_.insert(task_id).second;
}

void TaskReports::note_end_while_away(const wire::TaskStatus& status, event::TaskStatusChanged& change) const {
  if (subscription_.ends_are_known || !model::is_terminal(change.state()) || !status.has_timestamp()) return;
  const Time told = time_of(status) - subscription_.clock_ahead;
  if (told < started_at_) change.set_ended_at_us(to_us(std::max(told, away_since_)));
}

void TaskReports::take(const wire::TaskStatus& status, Time now) {
  const std::string& task_id = status.task_id().value();
  const bool is_of_now = status.reason() == wire::TaskStatus::REASON_RECONCILIATION && status.has_timestamp();
  if (is_of_now) subscription_.clock_ahead = time_of(status) - now;
  if (subscription_.connected && status.reason() == wire::TaskStatus::REASON_AGENT_DRAINING)
    subscription_.books_due = now;
  const auto id = model::parse_id(task_id);
  const state::Cluster* cluster = id ? journal_.state().find_cluster(id->cluster) : nullptr;
  const state::Node* node = cluster == nullptr ? nullptr : state::find_node(*cluster, id->node);
  if (is_end_without_time(node, status)) return;
  questions_.task_answered(task_id);
  const bool may_be_alive = model::may_be_alive(to_model(status.state()));
  if (node != nullptr && node->task().task_id() == task_id && !(may_be_alive && is_abandoned(*node, task_id))) {
    take_of_node(*node, id->cluster, status, now);
  } else if (may_be_alive) {
    stray_task(status, now);
  } else {
    strays_seen_.erase(task_id);
    strays_killed_.erase(task_id);
  }
  journal_.when_durable([this, status] {
    if (auto call = calls::acknowledge(status)) link_.send(std::move(*call));
  });
}

void TaskReports::take_of_node(const state::Node& node, const std::string& cluster_name, const wire::TaskStatus& status,
                               Time now) {
  // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): append() folds, and the node may be gone after it
  const std::string node_name = node.name();
  const state::Task& task = node.task();
  // A task that ended stays ended: a late word about it is acknowledged and no more. That its agent is gone for good,
  // with the data of a node that waits there, is told in the same words, and is news.
  const auto said = to_model(status.state());
  const bool lost_place =
      said == model::TASK_STATE_GONE_BY_OPERATOR && node.place().agent_id() == status.agent_id().value();
  const bool is_new = task.state() != said && (!model::is_terminal(task.state()) || lost_place);
  if (!is_new) return;
  const std::uint64_t seq = journal_.next_seq();
  event::Event told = task_status_event(node_name, status);
  note_end_while_away(status, *told.mutable_task_status_changed());
  journal_.append(cluster_name, {std::move(told)}, event::ACTOR_KIND_MESOS, task.launch_seq(), now);
  const state::Cluster* after = journal_.state().find_cluster(cluster_name);
  const state::Node* ended = after == nullptr ? nullptr : state::find_node(*after, node_name);
  if (ended != nullptr) context_.failures.explain(cluster_name, *ended, seq);
}

/// A live task that no node counts on. A superseded or abandoned one must not run beside its successor. Policy decides
/// about one that the log does not know.
void TaskReports::stray_task(const wire::TaskStatus& status, Time now) {
  const std::string& task_id = status.task_id().value();
  const auto id = model::parse_id(task_id);
  const state::Cluster* cluster = id ? journal_.state().find_cluster(id->cluster) : nullptr;
  const state::Node* node = cluster == nullptr ? nullptr : state::find_node(*cluster, id->node);
  const bool is_superseded = node != nullptr && id->seq < node->task().launch_seq() && journal_.made(task_id);
  if (!is_superseded && (node == nullptr || !is_abandoned(*node, task_id))) return unknown_task(status, now);
  if (!can_be_killed(to_model(status.state()))) return;
  const event::Event event = reconcile::kill_intent(
      *node, task_id,
      is_superseded ? "superseded by " + node->task().task_id() : "The node was given up on this agent.");
  const event::TaskKillIntended& payload = event.task_kill_intended();
  // Logged once, and sent again whenever it is told of, for a kill may be lost.
  const bool is_first = strays_killed_.insert(task_id).second;
  if (is_first) journal_.append(id->cluster, {event}, event::ACTOR_KIND_CONTROLLER, 0, now);
  journal_.when_durable([this, payload, agent = status.agent_id().value()] { link_.send(kill_call(payload, agent)); });
}

/// Reconciliation tells of it again and again, so each look may find what the last one did not: its node may have lost
/// its task meanwhile, or got its place back. It is logged once.
void TaskReports::unknown_task(const wire::TaskStatus& status, Time now) {
  using Policy = reconcile::UnknownTaskPolicy;
  using Owner = reconcile::TaskOwner;
  const auto said = to_model(status.state());
  const bool runs = can_be_killed(said) || said == model::TASK_STATE_KILLING;
  const auto id = model::parse_id(status.task_id().value());
  const bool may_adopt = options_.unknown_tasks != Policy::kReport && id && id->kind == "task" && runs;
  const Owner owner =
      may_adopt ? reconcile::owner_of_task(journal_.state(), *id, status.agent_id().value()) : Owner::kNobody;
  if (owner == Owner::kNode) return adopt(*id, status, now);
  if (owner == Owner::kNodeWithoutPlace && options_.orphans == reconcile::OrphanPolicy::kAdopt) {
    // What it runs on is in use, so that no offer shows it: only the master's books can.
    if (subscription_.connected) subscription_.books_due = now;
  } else if (options_.unknown_tasks == Policy::kKill && can_be_killed(said) && !is_foreign(journal_.state().head, id)) {
    return kill_unknown(status, now);
  }
  if (!strays_seen_.insert(status.task_id().value()).second) return;
  event::Event event;
  auto& payload = *event.mutable_unknown_task_observed();
  payload.set_task_id(status.task_id().value());
  payload.set_agent_id(status.agent_id().value());
  payload.set_state(said);
  append_about_stray(status, std::move(event), event::ACTOR_KIND_MESOS, now);
}

void TaskReports::adopt(const model::ParsedId& id, const wire::TaskStatus& status, Time now) {
  const state::Node* node = state::find_node(*journal_.state().find_cluster(id.cluster), id.node);
  event::Event event;
  auto& payload = *event.mutable_task_adopted();
  payload.set_node(id.node);
  payload.set_task_id(status.task_id().value());
  payload.set_agent_id(status.agent_id().value());
  payload.set_state(to_model(status.state()));
  journal_.append(id.cluster, {std::move(event)}, event::ACTOR_KIND_CONTROLLER, node->place_seq(), now);
}

void TaskReports::kill_unknown(const wire::TaskStatus& status, Time now) {
  event::TaskKillIntended kill;
  kill.set_task_id(status.task_id().value());
  if (strays_killed_.insert(kill.task_id()).second) {
    event::Event event;
    auto& payload = *event.mutable_unknown_task_kill_intended();
    payload.set_task_id(kill.task_id());
    payload.set_agent_id(status.agent_id().value());
    payload.set_why("The task is not in the log and no node needs it; the policy is to kill such tasks.");
    append_about_stray(status, std::move(event), event::ACTOR_KIND_CONTROLLER, now);
  }
  journal_.when_durable([this, kill, agent = status.agent_id().value()] {
    if (context_.conditions.stopped_reason.empty()) link_.send(kill_call(kill, agent));
  });
}

/// Told of the cluster that the task's id names, while there is one.
void TaskReports::append_about_stray(const wire::TaskStatus& status, event::Event event, event::ActorKind actor,
                                     Time now) {
  const auto id = model::parse_id(status.task_id().value());
  const state::Cluster* cluster = id ? journal_.state().find_cluster(id->cluster) : nullptr;
  if (cluster != nullptr) {
    event.set_cluster(cluster->name());
    event.set_tenant(cluster->tenant());
  }
  journal_.append_fleet(std::move(event), actor, now);
}

}  // namespace esaas::mesos
