#include "reconcilers/mesos/scheduler/operation_reports.h"

#include <chrono>
#include <cstdint>
#include <utility>

#include "core/events/event.pb.h"
#include "core/gate/warrants.h"
#include "core/model/mesos_operation_state.h"
#include "core/state/kept.h"
#include "reconcilers/mesos/protocol/calls.h"
#include "reconcilers/mesos/scheduler/outcomes.h"
#include "reconcilers/nodes/volumes/kept.h"

namespace esaas::mesos {
namespace {

/// So long the master has to say that it does not know an operation: agents tell it of theirs when they register.
constexpr Duration kUnknownPatience = std::chrono::seconds{5};

/// The master knows nothing of a reservation on which a task was launched that may be alive. Both went in one call, so
/// the task's fate tells the reservation's: until it is known the master is asked again, for a node whose place is
/// forgotten while its task is out of sight could never be started again. (Of one that runs: mesos_outcomes.)
bool is_unknown_below_a_task(const state::Node& node, const wire::OperationStatus& status) {
  const bool is_unknown = to_model(status.state()) == model::MESOS_OPERATION_STATE_UNKNOWN &&
                          node.place_status() == state::PLACE_STATUS_INTENDED &&
                          node.task().launch_seq() > node.place_seq();
  if (!is_unknown) return false;
  switch (node.task().state()) {
    case model::TASK_STATE_INTENDED:
    case model::TASK_STATE_STAGING:
    case model::TASK_STATE_UNREACHABLE:
    case model::TASK_STATE_LOST:
    case model::TASK_STATE_UNKNOWN: return true;
    default: return false;
  }
}

/// The seq of the event that intended an open operation on the node's place.
std::uint64_t intent_of_operation(const state::Node& node, const std::string& operation) {
  const state::Growth& growth = node.growth();
  const bool is_of_growth = operation == growth.reserve_operation() || operation == growth.grow_operation() ||
                            operation == growth.unreserve_operation();
  if (node.has_growth() && is_of_growth) return growth.seq();
  return node.place_status() == state::PLACE_STATUS_INTENDED ? node.place_seq() : node.release_seq();
}

bool is_open(const state::Node& node, const std::string& operation) {
  for (const std::string& open : open_operations(node, UINT64_MAX)) {
    if (open == operation) return true;
  }
  return false;
}

}  // namespace

void OperationReports::take(const wire::OperationStatus& status, Time now) {
  const std::string& operation = status.operation_id().value();
  const auto id = model::parse_id(operation);
  const state::Cluster* cluster = id ? journal_.state().find_cluster(id->cluster) : nullptr;
  const state::Node* node = cluster == nullptr ? nullptr : state::find_node(*cluster, id->node);
  if (node != nullptr && !is_open(*node, operation)) node = nullptr;
  if (node == nullptr || !(is_unknown_below_a_task(*node, status) || is_unknown_for_now(status, now))) {
    if (model::is_last_word(to_model(status.state()))) questions_.operation_answered(operation);
    if (node != nullptr) {
      take_of_place(id->cluster, *node, status, now);
    } else if (id) {
      take_of_orphan(*id, status, now);
    }
  }
  journal_.when_durable([this, status] {
    if (auto call = calls::acknowledge_operation(status)) link_.send(std::move(*call));
  });
}

/// Just after an agent came back the master may not know of what happened there: it is asked again before it is
/// believed.
bool OperationReports::is_unknown_for_now(const wire::OperationStatus& status, Time now) {
  const std::string& operation = status.operation_id().value();
  if (to_model(status.state()) != model::MESOS_OPERATION_STATE_UNKNOWN) {
    unknown_.erase(operation);
    return false;
  }
  const Time believed_at = unknown_.try_emplace(operation, now).first->second + kUnknownPatience;
  if (now < believed_at) {
    // Each new leader starts this wait again, and may be replaced before the back-off repeats the question.
    questions_.ask_for_operations_by(believed_at);
    return true;
  }
  unknown_.erase(operation);
  return false;
}

void OperationReports::take_of_place(const std::string& cluster_name, const state::Node& node,
                                     const wire::OperationStatus& status, Time now) {
  event::Event event = operation_event(node.name(), status);
  if (!model::is_last_word(event.mesos_operation_changed().state())) return;  // nothing has come of it yet
  const event::MesosOperationChanged change = event.mesos_operation_changed();
  // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): append() folds, and the node may be gone after it
  const std::string node_name = node.name();
  const std::uint64_t cause = intent_of_operation(node, change.mesos_operation());
  journal_.append(cluster_name, {std::move(event)}, event::ACTOR_KIND_MESOS, cause, now);
  const state::Cluster* cluster = journal_.state().find_cluster(cluster_name);
  const state::Node* after = cluster == nullptr ? nullptr : state::find_node(*cluster, node_name);
  if (after == nullptr) return;
  std::vector<event::Event> outcome = place_outcome(*after, change);
  for (event::Event& one : outcome) {
    if (!one.place_failed().data_lost()) continue;
    *one.mutable_warrant() = gate::by_evidence(from_us(after->task().launched_at_us()), now,
                                               "Mesos reports that the reservation under the volume failed.");
  }
  journal_.append(cluster_name, std::move(outcome), event::ACTOR_KIND_MESOS, journal_.state().seq(), now);
}

void OperationReports::take_of_orphan(const model::ParsedId& id, const wire::OperationStatus& status, Time now) {
  for (const state::OrphanRelease& release : journal_.state().head.orphan_releases()) {
    if (release.unreserve_operation() != status.operation_id().value()) continue;
    event::Event event = operation_event(id.node, status);
    const model::MesosOperationState said = event.mesos_operation_changed().state();
    if (!model::is_last_word(said)) return;
    // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): the fold erases `release`
    const std::string volume_id = release.volume_id();
    const bool is_released = said == model::MESOS_OPERATION_STATE_FINISHED;
    const bool is_destroyed = is_released && !release.destroy_operation().empty();
    if (is_released) {
      places_.note_released(volume_id);
    } else {
      places_.note_refused(volume_id, event.mesos_operation_changed().message(), now);
    }
    event.set_cluster(id.cluster);
    event.set_cause_seq(release.seq());
    journal_.append_fleet(std::move(event), event::ACTOR_KIND_MESOS, now);
    const state::Cluster* cluster = journal_.state().find_cluster(id.cluster);
    if (is_destroyed && cluster != nullptr && state::find_kept(*cluster, volume_id) != nullptr) {
      journal_.append(id.cluster, {reconcile::kept_ended(volume_id, "It is destroyed.")}, event::ACTOR_KIND_MESOS,
                      journal_.state().seq(), now);
    }
    return;
  }
}

}  // namespace esaas::mesos
