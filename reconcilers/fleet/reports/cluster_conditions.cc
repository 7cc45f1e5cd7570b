// The conditions of one cluster. Part of conditions.h.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/commands/copies.h"
#include "core/events/event.pb.h"
#include "core/model/health.h"
#include "core/model/platforms.h"
#include "core/model/request.h"
#include "core/state/following.h"
#include "core/state/kept.h"
#include "core/state/monitoring.h"
#include "core/state/network_trial.h"
#include "core/state/outside.h"
#include "core/state/security.h"
#include "core/state/transfers.h"
#include "reconcilers/fleet/reports/conditions.h"
#include "reconcilers/fleet/reports/hold_conditions.h"
#include "reconcilers/fleet/reports/log_conditions.h"
#include "store/views/campaign_sentences.h"

namespace esaas::reports {
namespace {

std::string missing_shards(const state::Cluster& cluster) {
  const bool is_red = cluster.health().status() == model::HEALTH_STATUS_RED;
  std::string text = fmt::format("{} Unassigned shard copies: {}.",
                                 is_red ? "Some data is unavailable." : "Some replicas are missing.",
                                 cluster.health().unassigned_shards());
  const model::UnhealthyIndices& indices = cluster.unhealthy_indices();
  if (indices.names().empty()) return text;
  const std::int64_t more = std::int64_t{indices.count()} - indices.names_size();
  return fmt::format("{} Affected indices: {}{}.", text, fmt::join(indices.names(), ", "),
                     more > 0 ? fmt::format(" and {} more", more) : "");
}

/// The words of its log, or of the platform where the log could not be read. Empty: it does not fail.
std::string_view failure_of(const state::Node& node) {
  if (node.task().joined()) return {};
  if (node.has_failure()) return node.failure().why();
  if (node.task().state() == model::TASK_STATE_FAILED && node.failures() > 0) return node.task().message();
  return {};
}

std::string why_queued(const state::Cluster& cluster, const state::Operation& operation) {
  if (command::waits_for_rescue(cluster, operation.request()))
    return "It has not started: the writes that the switch lost are rescued first.";
  if (model::runs_alongside(operation.request()))
    return fmt::format("It has not started: another {}, or its opposite, is in progress.",
                       model::kind_of(operation.request()));
  if (cluster.active_operation().empty()) return "It has not started: it begins at once.";
  return "It has not started: " + cluster.active_operation() + " is ahead of it.";
}

class ClusterCheck {
 public:
  ClusterCheck(const Situation& situation, const state::Cluster& cluster, ConditionList& list)
      : situation_(situation), cluster_(cluster), reporter_{list, {"cluster", cluster.name()}, cluster.tenant()} {}

  void run() const {
    check_status();
    if (runs_) check_health();
    for (const state::Rehearsal& rehearsal : cluster_.rehearsals()) check_rehearsal(rehearsal);
    for (const state::Node& node : cluster_.nodes()) check_node(node);
    const state::Operation* active = open_operation(cluster_.active_operation());
    report_holds(cluster_, active, situation_.now, reporter_);
    check_operation(active);
    for (const auto* ids : {&cluster_.side_operations(), &cluster_.queued_operations()}) {
      for (const std::string& id : *ids) check_operation(open_operation(id));
    }
    report_alerts(cluster_.monitoring(), situation_.now, reporter_);
    for (const state::Scaler& scaler : cluster_.monitoring().scalers()) check_scaler(scaler);
    check_authority();
    report_logs(situation_, cluster_, reporter_);
    report_freezes(cluster_.calendar(), situation_.now, reporter_);
    for (const PlannedWork::Entry& entry : situation_.planned->of(cluster_)) add_planned(entry);
  }

 private:
  using enum ConditionType;

  [[nodiscard]] const state::Operation* open_operation(const std::string& id) const {
    if (id.empty()) return nullptr;
    const auto& open = situation_.fleet.operations;
    const auto found = std::ranges::lower_bound(open, id, {}, &state::Operation::id);
    return found != open.end() && (*found)->id() == id ? found->get() : nullptr;
  }

  void check_status() const {
    const std::int64_t since_us = cluster_.bootstrapped() ? 0 : cluster_.created_at_us();
    if (status_ == "pending") reporter_.add(kNotFormed, [] { return "No node has a machine yet."; }, since_us);
    if (status_ == "starting") reporter_.add(kNotFormed, [] { return "The cluster has not formed yet."; }, since_us);
    if (status_ != "deleted") return;
    reporter_.add(kDeleted, [until = from_us(cluster_.deleted().until_at_us())] {
      return "The cluster is deleted. Its volumes are kept until " + to_rfc3339(until) +
             ", so that it can be undeleted.";
    });
  }

  void check_health() const {
    const model::HealthStatus health = cluster_.health().status();
    if (!model::is_known(cluster_.health())) {
      if (!cluster_.bootstrapped()) return;
      Condition& condition = reporter_.add(
          kSilent, [] { return "The cluster does not report its health: its master may hang, or none is elected."; },
          cluster_.health_since_at_us());
      const auto has_vote = [&](const model::Kept& kept) { return state::master_that_lost(cluster_, kept) != nullptr; };
      if (std::ranges::any_of(cluster_.kept().items(), has_vote)) {
        condition.remedy = {"A master was declared lost, and the others may need its vote. Restore its volume.",
                            "esaas kept list {cluster}"};
      }
      return;
    }
    if (health != model::HEALTH_STATUS_GREEN) {
      Condition& condition = reporter_.add(
          health == model::HEALTH_STATUS_RED ? kRed : kYellow,
          [&cluster = cluster_] { return missing_shards(cluster); }, cluster_.health_since_at_us());
      if (!cluster_.bootstrapped()) condition.severity = Severity::kInfo;
    }
    const model::Transfers& transfers = cluster_.transfers();
    const model::Transfer& transfer = transfers.shards().stalled() ? transfers.shards() : transfers.snapshot();
    if (transfer.stalled())
      reporter_.add(
          kTransferStalled, [&transfers] { return state::progress_sentence(transfers); }, transfer.advanced_at_us());
  }

  Condition& add_failure(const state::Node& node, const char* role) const {
    Condition& condition = reporter_.add(kNodeFails, [&node, role] {
      return fmt::format("Node {}{} failed{}: {}", node.name(), role,
                         node.failures() > 1 ? fmt::format(" {} times", node.failures()) : "", failure_of(node));
    });
    condition.since_us = node.has_failure() ? node.failure().failed_at_us() : node.task().state_since_at_us();
    condition.node = node.name();
    condition.source = &node.failure();
    if (status_ == "unavailable") condition.severity = Severity::kCritical;
    if (cluster_.phase() != state::CLUSTER_PHASE_RUNNING) condition.severity = Severity::kInfo;
    return condition;
  }

  void check_rehearsal(const state::Rehearsal& rehearsal) const {
    const bool has_failed = rehearsal.outcome() == event::REHEARSAL_OUTCOME_FAILED;
    if (state::is_probe(rehearsal) || (!has_failed && failure_of(rehearsal.node()).empty())) return;
    Condition& condition = add_failure(rehearsal.node(), ", which tries the new configuration,");
    condition.operation = rehearsal.operation();
    condition.id = std::hash<std::string>()(rehearsal.operation() + rehearsal.group());
    condition.is_root_cause = true;
    if (!has_failed) return;
    condition.message = [&rehearsal] {
      return fmt::format("No node starts with the new configuration of group {}: {}", rehearsal.group(),
                         rehearsal.why());
    };
  }

  void check_node(const state::Node& node) const {
    const state::Task& task = node.task();
    if (task.joined()) return;
    const bool has_dropped_out =
        task.has_left_at_us() && task.state() == model::TASK_STATE_RUNNING && !task.kill_intended();
    const bool is_stopped_on_purpose =
        !has_dropped_out && (node.removing() || node.has_restart() || node.has_growth() || cluster_.has_full_restart());
    if (!failure_of(node).empty()) {
      add_failure(node, "");
    } else if (runs_ && cluster_.bootstrapped() && node.ever_joined() && !is_stopped_on_purpose) {
      Condition& condition = reporter_.add(kNodeDown, [&node] { return "Node " + node.name() + " is down."; });
      condition.since_us = task.has_left_at_us() ? task.left_at_us() : task.state_since_at_us();
      condition.node = node.name();
      if (state::is_outside(node)) condition.remedy = {"Its owner has to start it."};
      if (!cluster_.active_operation().empty()) condition.severity = Severity::kInfo;  // a resume, say
    } else if (runs_ && task.state() == model::TASK_STATE_RUNNING && !task.kill_intended()) {
      const auto message = [&node] { return "Node " + node.name() + " is running but has not joined."; };
      reporter_.add(kNodeStarting, message, task.state_since_at_us()).node = node.name();
    }
  }

  void check_operation(const state::Operation* operation) const {
    if (operation == nullptr) return;
    const auto add = [&](ConditionType type, std::function<std::string()> message, std::int64_t since_us) {
      Condition& condition = reporter_.add(type, std::move(message), since_us);
      condition.operation = operation->id();
      condition.id = operation->requested_seq();
    };
    if (operation->paused())
      add(kOperationPaused, [operation] { return operation->id() + " is paused until it is continued."; }, 0);
    if (operation->status() == model::OPERATION_STATUS_QUEUED)
      add(
          kOperationQueued, [&cluster = cluster_, operation] { return why_queued(cluster, *operation); },
          operation->requested_at_us());
  }

  void check_scaler(const state::Scaler& scaler) const {
    const bool is_advice = state::has_open_advice(cluster_, scaler);
    if (!is_advice && scaler.decision().outcome() != model::SCALING_OUTCOME_HELD) return;
    Condition& condition = reporter_.add(
        is_advice ? kScalingAdvised : kScalingHeld, [&scaler] { return scaler.decision().why(); },
        scaler.decided_at_us());
    condition.source = &scaler;
    condition.id = scaler.decision_seq();
  }

  void check_authority() const {
    if (!cluster_.spec().security() || state::next_authority_step(cluster_) == model::AUTHORITY_STEP_ADD) return;
    const auto message = [] { return "The replacement of its certificate authority is not finished."; };
    reporter_.add(kAuthorityUnfinished, message).rule = state::name_of(state::next_authority_step(cluster_));
  }

  /// A cluster's owner learns no more of a campaign than the calendar shows. Why it is paused may name other tenants.
  void add_planned(const PlannedWork::Entry& entry) const {
    const model::Campaign& campaign = *entry.campaign;
    Condition& condition = reporter_.add(kPlanned, [&campaign, has_begun = entry.has_begun] {
      const std::string work = store::work_in_words(campaign.plan());
      if (campaign.status() == model::CAMPAIGN_STATUS_PAUSED)
        return fmt::format("Planned by {}, which is paused: {}.", campaign.id(), work);
      return fmt::format("{} by {}: {}.", has_begun ? "Begun" : "Planned", campaign.id(), work);
    });
    condition.since_us = campaign.requested_at_us();
    condition.campaign = campaign.id();
    condition.node = entry.node;
    condition.id = campaign.requested_seq();
  }

  const Situation& situation_;
  const state::Cluster& cluster_;
  const Reporter reporter_;
  const std::string_view status_ = status_of(cluster_);
  const bool runs_ = cluster_.phase() == state::CLUSTER_PHASE_RUNNING && !state::is_released(cluster_);
};

}  // namespace

std::string_view status_of(const state::Cluster& cluster) {
  if (cluster.phase() == state::CLUSTER_PHASE_DELETING) return "deleting";
  if (cluster.phase() == state::CLUSTER_PHASE_SUSPENDED) return cluster.has_deleted() ? "deleted" : "suspended";
  if (state::is_released(cluster)) return "released";
  if (cluster.bootstrapped()) {
    const bool serves = model::is_known(cluster.health()) && cluster.health().status() != model::HEALTH_STATUS_RED;
    return serves ? "running" : "unavailable";
  }
  const auto is_placed = [](const state::Node& node) {
    return node.place_status() != state::PLACE_STATUS_NONE && model::has_machine(node.place());
  };
  return std::ranges::any_of(cluster.nodes(), is_placed) ? "starting" : "pending";
}

void add_cluster_conditions(const Situation& situation, const state::Cluster& cluster, ConditionList& list) {
  ClusterCheck(situation, cluster, list).run();
}

}  // namespace esaas::reports
