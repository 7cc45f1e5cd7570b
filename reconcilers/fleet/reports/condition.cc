#include "reconcilers/fleet/reports/condition.h"

#include <fmt/format.h>

#include <array>
#include <tuple>
#include <utility>

namespace esaas::reports {
namespace {

// The comments are the text of api/manual/reference/conditions.md.
constexpr auto kConditionTypes = [] {
  using enum ConditionType;
  using enum Severity;
  using enum ConditionTraits::Effect;
  // clang-format off
  return std::to_array<ConditionTraits>({
      /// The controller is stuck or fenced, or no leader can be reached.
      {kControllerStopped, "controller_stopped", kCritical, kStopsWork,
       {"A platform administrator has to check the controllers and their logs."}},
      /// Changes are refused, because the log cannot be written.
      {kLogUnwritable, "log_unwritable", kCritical, kStopsWork, {"Free some space on the disk of data_dir."}, "log"},
      /// Mesos or a Kubernetes does not answer.
      {kPlatformDisconnected, "platform_disconnected", kCritical, kStopsWork,
       {"Running nodes go on. A platform administrator has to restore the connection.", "esaas installation show --platforms"}},
      /// The controller [cannot plan](operate.md#faults-of-the-controller) the cluster.
      {kSetAside, "set_aside", kCritical, kStopsWork,
       {"Report this fault of the controller. After a hang, a platform administrator reinstates the cluster."}},
      /// Its certificates have expired, or its authority is lost.
      {kKeysUnusable, "keys_unusable", kCritical, kStopsWork,
       {"Restore a backup with secrets, or make a new authority with a full restart."}, "certificates"},
      /// A master that was [taken over](take-over.md) answers again.
      {kOldMasterReturned, "old_master_returned", kCritical, kReports,
       {"Stop it, and disable its service.", "esaas cluster old-node list {cluster}"}},
      /// A primary shard is missing; names the indices. Info until the cluster has formed.
      {kRed, "red", kCritical, kReports,
       {"Bring back the nodes that are away. If none is, the advice names the cause.", "esaas advice show {cluster}"}},
      /// A node or a rehearsal does not start. Critical if the cluster is unavailable.
      {kNodeFails, "node_fails", kWarning, kStopsWork,
       {"Read the node's log, and correct its configuration or size.", "esaas cluster logs {cluster}"}},
      /// The cluster does not report its health.
      {kSilent, "silent", kCritical, kReports,
       {"Check that its nodes run, and read the logs of its masters.", "esaas cluster show --nodes {cluster}"}},
      /// A member has dropped out. Info during an operation.
      {kNodeDown, "node_down", kWarning, kReports,
       {"It is started again by itself. If it stays down, check its machine.", "esaas why node {cluster} {node}"}},
      /// An [alert](alerts.md) fires. Critical if the alert is; info while it is silenced.
      {kAlert, "alert", kWarning, kReports, {"Remove the cause, or silence the alert.", "esaas alert list"}},
      /// Somebody has paused an operation.
      {kOperationPaused, "operation_paused", kWarning, kStopsWork,
       {"Continue the operation, or cancel it.", "esaas operation continue {operation}"}},
      /// A [rule](reference/rules.md) holds work, and may need a person. Critical if writes fail.
      {kBlocked, "blocked", kWarning, kStopsWork,
       {"The work goes on once the cause is gone. If it stays, correct or cancel the change.",
        "esaas why cluster {cluster}"}},
      /// A recovery or a snapshot makes no progress.
      {kTransferStalled, "transfer_stalled", kWarning, kReports,
       {"Check the disks, the network and the master's log.", "esaas cluster show --nodes {cluster}"}},
      /// The last scheduled snapshot failed.
      {kSnapshotFailed, "snapshot_failed", kWarning, kReports,
       {"Check the repository. The next snapshot that succeeds ends this.",
        "esaas cluster timeline {cluster}"}, "repositories"},
      /// The last [restore drill](backup.md#restore-drills) failed.
      {kDrillFailed, "drill_failed", kWarning, kReports,
       {"Remove the cause. The next drill that succeeds ends this.",
        "esaas cluster timeline {cluster}"}, "repositories"},
      /// The engine differs from the [declared content](logs.md#declared-content).
      {kContentDrift, "content_drift", kWarning, kReports,
       {"Put the declared content back, or declare what the engine has.", "esaas cluster show --content {cluster}"}},
      /// Another policy or a lifecycle rule is violated.
      {kPolicyViolated, "policy_violated", kWarning, kReports, {"Remove the cause, or change the policy."}},
      /// Kafka has dropped messages that an [indexer](indexer.md) had not read, within three days.
      {kMessagesLost, "messages_lost", kWarning, kReports,
       {"Have them sent again, or give the topic a longer retention.", "esaas cluster indexer show {cluster}"}},
      /// An indexer cannot write, or its offsets have not advanced for two minutes while messages wait.
      {kIndexerStalled, "indexer_stalled", kWarning, kReports,
       {"Remove the cause before Kafka's retention drops the messages.", "esaas cluster indexer show {cluster}"}},
      /// Messages are rejected and not repaired, the last one within three days.
      {kMessagesRejected, "messages_rejected", kWarning, kReports,
       {"Mend the mapping or the pipeline, and retry them.", "esaas cluster indexer show {cluster}"}},
      /// A [saved query](logs.md#saved-queries) has more matches than its limit.
      {kQueryAboveLimit, "query_above_limit", kWarning, kReports,
       {"Search for the documents, or raise the query's limit.", "esaas cluster show {cluster} --content"}},
      /// The engine does not answer a saved query.
      {kQueryFails, "query_fails", kWarning, kReports,
       {"Try it as a search, and correct it.", "esaas cluster show {cluster} --content"}},
      /// A replica is missing; names the indices. Info until the cluster has formed.
      {kYellow, "yellow", kWarning, kReports,
       {"Wait for the replicas to recover. If they do not, add nodes or lower the replicas.",
        "esaas advice show {cluster}"}},
      /// The [autoscaler](autoscaling.md)'s advice waits for a person.
      {kScalingAdvised, "scaling_advised", kWarning, kReports,
       {"Accept the advice, or change the autoscaling policy.", "esaas autoscale show {cluster}"}},
      /// A failure or a person has paused a [campaign](campaigns.md).
      {kCampaignPaused, "campaign_paused", kWarning, kReports,
       {"Remove the cause and continue the campaign, or skip the target, or cancel it.", "esaas campaign show {name}"}},
      /// The platform has lost contact with a machine that has nodes.
      {kAgentUnreachable, "agent_unreachable", kWarning, kReports,
       {"Start the machine. If it never comes back, `esaas why` has the way out for each of its clusters.", "esaas agent list"}},
      /// A machine is not back from its [reboot](downtime.md) in time.
      {kAgentOverdue, "agent_overdue", kWarning, kReports,
       {"Its nodes are being replaced. Return the agent when the machine is back.", "esaas agent list"}},
      /// With [several controllers](high-availability.md). Critical if Kafka has lost part of the log.
      {kControllerCannotLead, "controller_cannot_lead", kWarning, kReports,
       {"Check Kafka, and that controller's log.", "esaas installation show --controllers"}, "kafka"},
      /// No controller could take over.
      {kNoStandby, "no_standby", kWarning, kReports, {"Start a second controller with the same [ha]."}, "standby"},
      /// The newest [backup of the log](backup.md#the-log) failed.
      {kBackupFailed, "backup_failed", kWarning, kReports, {"Remove the cause, and run: esaas backup create"}, "backups"},
      /// The certificate of the API has less than 30 days left.
      {kCertificateExpires, "certificate_expires", kWarning, kReports,
       {"Replace the files of [http.tls]. No restart is needed."}, "certificates"},
      /// Deliveries to a [sink](sinks.md) fail.
      {kSinkStalled, "sink_stalled", kWarning, kReports,
       {"Check the receiver. No event is lost meanwhile.", "esaas sink show {name}"}},
      /// The platform refused a tenant's last quota.
      {kQuotaRefused, "quota_refused", kWarning, kReports,
       {"Set a quota that the platform can meet.", "esaas tenant show {name} --quota"}},
      /// A tenant has spent this month's budget.
      {kBudgetExceeded, "budget_exceeded", kWarning, kReports,
       {"Raise the budget, or shrink or suspend clusters.", "esaas tenant show {name} --budget"}},
      /// A rule holds work as a normal step, or for a window, a freeze or a pause.
      {kWaiting, "waiting", kInfo, kStopsWork, {"Nothing needs to be done: it goes on by itself."}},
      /// The status is `pending` or `starting`.
      {kNotFormed, "not_formed", kInfo, kReports, {"Nothing needs to be done: it goes on by itself."}},
      /// A node runs and has not joined.
      {kNodeStarting, "node_starting", kInfo, kReports,
       {"If that lasts, read its log.", "esaas cluster logs {cluster} {node}"}},
      /// An operation waits for its turn.
      {kOperationQueued, "operation_queued", kInfo, kReports,
       {"Wait for the operations before it, or cancel them.", "esaas why operation {operation}"}},
      /// The autoscaler wants a change that it may not make.
      {kScalingHeld, "scaling_held", kInfo, kReports,
       {"Change the autoscaling policy, or scale the group yourself.", "esaas autoscale show {cluster}"}},
      /// Somebody has paused an indexer.
      {kIndexerPaused, "indexer_paused", kInfo, kReports,
       {"Resume it before Kafka's retention drops the messages.", "esaas cluster indexer show {cluster}"}},
      /// The replacement of a certificate authority waits for its next step.
      {kAuthorityUnfinished, "authority_unfinished", kInfo, kReports,
       {"esaas cluster security {cluster} --replace-ca {rule}"}, "certificates"},
      /// The cluster can still be [undeleted](second-chance.md#undelete).
      {kDeleted, "deleted", kInfo, kReports,
       {"Undelete it before then to keep its data.", "esaas cluster undelete {cluster}"}},
      /// A [freeze](calendar.md) of a cluster, a tenant or the fleet is in force.
      {kFrozen, "frozen", kInfo, kReports,
       {"Wait for its end. In an emergency an administrator can override it.", "esaas freeze list"}},
      /// A campaign is to change the cluster, or one of its machines.
      {kPlanned, "planned", kInfo, kReports,
       {"To choose the time, set a maintenance window.", "esaas calendar --cluster {cluster}"}},
      /// A campaign can begin no step now.
      {kCampaignWaiting, "campaign_waiting", kInfo, kReports,
       {"It goes on once the cause is gone.", "esaas campaign show {name}"}},
      /// A machine is evacuated, drained or down for maintenance.
      {kAgentLeaving, "agent_leaving", kInfo, kReports,
       {"Return the agent when its maintenance is over.", "esaas agent list"}},
      /// A threshold below 100% is reached, or the month is projected to exceed the budget.
      {kBudgetAtRisk, "budget_at_risk", kInfo, kReports,
       {"Raise the budget, or shrink or suspend clusters.", "esaas tenant show {name} --budget"}},
      /// A check of the [set-up](isolation.md) fails; `rule` names it. Info if it is about one cluster.
      {kUnsafeSetup, "unsafe_setup", kWarning, kReports, {}},
  });
  // clang-format on
}();

constexpr bool lists_each_type_in_order() {
  for (std::size_t i = 0; i < kConditionTypes.size(); ++i) {
    if (std::to_underlying(kConditionTypes[i].type) != i) return false;
  }
  return kConditionTypes.back().type == ConditionType::kUnsafeSetup;
}
static_assert(lists_each_type_in_order());

std::string filled_in(std::string_view pattern, const Condition& condition) {
  using Blank = std::pair<std::string_view, std::string_view>;
  std::string text(pattern);
  for (const auto& [blank, value] :
       {Blank{"{cluster}", condition.cluster()}, Blank{"{name}", condition.subject.name},
        Blank{"{node}", condition.node}, Blank{"{operation}", condition.operation}, Blank{"{rule}", condition.rule}}) {
    for (std::size_t at = 0; (at = text.find(blank, at)) != std::string::npos; at += value.size())
      text.replace(at, blank.size(), value);
  }
  return text;
}

}  // namespace

std::span<const ConditionTraits> condition_types() { return kConditionTypes; }

const ConditionTraits& traits_of(ConditionType type) { return kConditionTypes[std::to_underlying(type)]; }

std::string_view name_of(Severity severity) {
  return severity == Severity::kCritical ? "critical" : severity == Severity::kWarning ? "warning" : "info";
}

std::string Condition::remedy_text() const { return filled_in(remedy.text, *this); }
std::string Condition::command() const { return filled_in(remedy.command, *this); }

std::string Condition::key() const {
  // The separator sorts before all that a name may hold.
  return fmt::format("{}{:03}!{}!{:d}!{}!{:016x}", std::to_underlying(severity), std::to_underlying(type), subject.name,
                     !is_root_cause, node, id);
}

bool is_worse(const Condition& one, const Condition& other) {
  if (one.severity != other.severity) return one.severity < other.severity;
  if (one.type != other.type) return one.type < other.type;
  return std::tie(one.subject.name, other.is_root_cause, one.node, one.id) <
         std::tie(other.subject.name, one.is_root_cause, other.node, other.id);
}

Condition& Reporter::add(ConditionType type, std::function<std::string()> message, std::int64_t since_us) const {
  return list.emplace_back(Condition{
      .type = type, .message = std::move(message), .subject = subject, .tenant = tenant, .since_us = since_us});
}

}  // namespace esaas::reports
