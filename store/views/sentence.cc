#include "store/views/sentence.h"

#include <fmt/format.h>

#include "core/billing/money.h"
#include "core/events/visit.h"
#include "core/model/engine.h"
#include "core/model/platforms.h"
#include "core/model/rule_names.h"
#include "core/model/task_state.h"
#include "core/state/security.h"
#include "core/state/transfers.h"
#include "store/views/because.h"
#include "store/views/campaign_sentences.h"
#include "store/views/monitoring_sentences.h"
#include "store/views/old_node_sentence.h"
#include "store/views/operation_view.h"

namespace esaas::store {
namespace {

using std::to_string;

/// "MESOS_OPERATION_STATE_FINISHED" -> "finished".
template <typename Name>
std::string lower_name(const Name& name, std::string_view prefix) {
  std::string text(name);
  if (text.starts_with(prefix)) text.erase(0, prefix.size());
  for (char& c : text) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  }
  return text;
}

std::string size_of(const model::Resources& resources) {
  return to_string(resources.cpus_milli()) + "m CPU, " + to_string(resources.mem_mib()) + " MiB of memory and " +
         to_string(resources.disk_mib()) + " MiB of disk";
}

template <typename Names>
std::string list(const Names& names) {
  std::string text;
  for (const auto& name : names) text += (text.empty() ? "" : ", ") + name;
  return text;
}

std::string count(std::uint32_t number, std::string_view thing) {
  return to_string(number) + " " + std::string(thing) + (number == 1 ? "" : "s");
}

// The fleet.
std::string say(const event::ControllerStarted& e) {
  std::string text =
      (e.has_controller() ? "Controller " + e.controller() + " became the leader" : "The controller started") +
      ": version " + e.version() + ", term " + to_string(e.term()) + ".";
  if (e.has_why()) text += " The term before it ended" + because(e.why());
  if (e.clock().corrected_since_seq() == 0) return text;
  const Duration by{e.clock().corrected_by_us()};
  return text + " The machine's clock had been set " + (by < Duration{0} ? "back" : "forward") + " by " +
         to_text(std::chrono::abs(by)) + ": everything since event " + to_string(e.clock().corrected_since_seq()) +
         " happened that much " + (by < Duration{0} ? "earlier" : "later") + " than was logged.";
}
std::string say(const event::FrameworkRegistered& e) {
  return "Mesos registered the framework as " + e.framework_id() + ".";
}
std::string say(const event::FrameworkStopped& e) { return "The framework was stopped" + because(e.reason()); }
std::string say(const event::TenantCreated& e) { return "Tenant " + e.name() + " was created."; }
std::string amounts_of(const model::Quantities& quantities) {
  std::string text;
  const auto add = [&](bool given, std::uint64_t amount, std::string_view unit) {
    if (given) text += (text.empty() ? "" : ", ") + to_string(amount) + std::string(unit);
  };
  add(quantities.has_cpus_milli(), quantities.cpus_milli(), "m CPU");
  add(quantities.has_mem_mib(), quantities.mem_mib(), " MiB of memory");
  add(quantities.has_disk_mib(), quantities.disk_mib(), " MiB of disk");
  return text.empty() ? "nothing" : text;
}
std::string quota_of(const model::Quota& quota) {
  return "guaranteed " + amounts_of(quota.guarantee()) + "; limited " + amounts_of(quota.limit());
}
std::string say(const event::TenantQuotaIntended& e) {
  return "The quota of tenant " + e.name() + " was set to: " + quota_of(e.after()) + because(e.reason());
}
std::string say(const event::TenantQuotaApplied& e) {
  return "The master applied the quota of tenant " + e.name() + ": " + quota_of(e.quota()) + ".";
}
std::string say(const event::TenantQuotaRefused& e) {
  return "The master refused the quota of tenant " + e.name() + because(e.why());
}
std::string say(const event::TenantQuotaFound& e) {
  const std::string expected = quota_of(e.expected());
  const std::string found = quota_of(e.found());
  if (found == expected) return "The master applied the quota of tenant " + e.name() + " again as it was given.";
  return "The master has a different quota for tenant " + e.name() + " than it was given: " + found + " instead of " +
         expected + ".";
}
std::string say(const event::MaintenanceAnswered& e) {
  return "Maintenance of agent " + e.agent_id() + " (" + e.hostname() + ") from " +
         to_rfc3339(from_us(e.begins_at_us())) + " was " + (e.accepted() ? "accepted" : "declined") + because(e.why());
}
std::string say(const event::TokenIssued& e) {
  return "Token " + e.token_id() + " was issued with the role " +
         lower_name(model::TokenRole_Name(e.role()), "TOKEN_ROLE_") + ".";
}
std::string say(const event::TokenRevoked& e) { return "Token " + e.token_id() + " was revoked."; }
std::string say(const event::AccountSet& e) {
  const char* what = !e.has_before()                                  ? "created"
                     : e.after().disabled() && !e.before().disabled() ? "disabled"
                                                                      : "changed";
  return "The account of " + e.after().name() + " was " + what + ".";
}
std::string say(const event::AccountRemoved& e) { return "The account of " + e.before().name() + " was removed."; }
std::string say(const event::PasswordSet& e) { return "The password of " + e.person() + " was set."; }
std::string say(const event::SignedIn& e) { return "User " + e.person() + " signed in."; }
std::string say(const event::SignedOut& e) {
  return "User " + e.person() + (e.session() == 0 ? " was signed out everywhere." : " signed out.");
}

// Operations.
std::string say(const event::OperationRequested& e) {
  const auto* kind = model::Request::descriptor()->FindFieldByNumber(static_cast<int>(e.request().kind_case()));
  return "Operation " + e.id() + (kind == nullptr ? "" : " (" + kind->name() + ")") + " was requested" +
         (e.has_fulfilment() ? " and applied immediately" : "") + because(e.reason());
}
std::string say(const event::OperationStarted& e) { return "Operation " + e.id() + " started."; }
std::string say(const event::OperationStepChanged& e) {
  return "Step " + e.step() + ": " + to_string(e.done()) + " of " + to_string(e.total()) + " done.";
}
std::string say(const event::OperationFinished& e) {
  return "Operation " + e.id() + " ended: " + std::string(name_of(e.status())) +
         (e.detail().empty() ? "." : ". " + e.detail());
}
std::string say(const event::OperationPaused& e) { return "Operation " + e.id() + " was paused."; }
std::string say(const event::OperationContinued& e) { return "Operation " + e.id() + " was continued."; }

// Clusters.
std::string say(const event::ClusterCreated& e) {
  return "Cluster " + e.name() + " was created with " + model::engine_title(e.spec().version()) + ".";
}
std::string say(const event::NodeGroupScaled& e) {
  if (e.removed()) return "Group " + e.group() + " was removed.";
  return "Group " + e.group() + " should have " + count(e.count_after(), "node") + " instead of " +
         to_string(e.count_before()) + ".";
}
std::string say(const event::NodeGroupResized& e) {
  if (e.has_placement()) return "Group " + e.group() + " has another disk type or other constraints.";
  return "Nodes of group " + e.group() + " should have " + size_of(e.after()) + ".";
}
std::string say(const event::ClusterSuspended&) {
  return "The cluster was suspended: its tasks should stop, its data stays.";
}
std::string say(const event::ClusterResumed&) { return "The cluster was resumed."; }
std::string say(const event::ClusterDeletionBegan&) { return "The deletion of the cluster began."; }
std::string say(const event::ClusterDeleted&) { return "The cluster is deleted: nothing of it is left."; }
std::string say(const event::ClusterHealthChanged& e) {
  return "Elasticsearch reports " + lower_name(model::HealthStatus_Name(e.after().status()), "HEALTH_STATUS_") +
         " with " + count(e.after().nodes(), "node") + " and " +
         count(e.after().unassigned_shards(), "unassigned shard") + ".";
}
std::string say(const event::ClusterBootstrapped&) {
  return "The cluster is up with all its nodes for the first time.";
}
std::string say(const event::ExclusionsIntended& e) {
  return e.nodes().empty() ? "Shards may be allocated to every node again (intended)."
                           : "Shards should leave " + list(e.nodes()) + ".";
}
std::string say(const event::ExclusionsApplied& e) {
  return e.nodes().empty() ? "Elasticsearch excludes no node from allocation."
                           : "Elasticsearch excludes " + list(e.nodes()) + " from allocation.";
}
std::string say(const event::MinimumMasterNodesIntended& e) {
  return "minimum_master_nodes should be " + to_string(e.value()) + ".";
}
std::string say(const event::MinimumMasterNodesApplied& e) {
  return "minimum_master_nodes is " + to_string(e.value()) + ".";
}
std::string say(const event::HoldBegan& e) {
  return "Held back by " + std::string(model::block_name(e.rule())) + (e.node().empty() ? "" : " at node " + e.node()) +
         because(e.why());
}
std::string say(const event::TimersChanged& e) {
  return fmt::format("Timers of waits: {} started, {} stopped.", e.started_size(), e.stopped_size());
}
std::string say(const event::HoldEnded& e) {
  return "No longer held back by " + std::string(model::block_name(e.rule())) +
         (e.node().empty() ? "." : " at node " + e.node() + ".");
}

// Nodes.
std::string say(const event::NodeAdded& e) {
  return "Node " + e.node() + " was added to group " + e.group() +
         (e.replaces().empty() ? "." : " to replace " + e.replaces() + ".");
}
std::string say(const event::NodeRemovalBegan& e) { return "Node " + e.node() + " should leave" + because(e.why()); }
std::string say(const event::NodeRemovalCancelled& e) { return "Node " + e.node() + " is wanted again, and stays."; }
std::string say(const event::NodeRemoved& e) { return "Node " + e.node() + " is gone."; }
std::string say(const event::ClusterPlatformChanged& e) {
  if (e.before() == e.after()) return "The proxies on other platforms are released.";
  return "The cluster moves from platform " + e.before() + " to " + e.after() + ".";
}
std::string say(const event::OutsideNodeFound& e) {
  return "Node " + e.node() + " runs outside, on " + e.place().hostname() + ".";
}
std::string say(const event::OutsideNodeChanged& e) { return old_node_sentence(e); }
std::string say(const event::PlaceScheduled& e) { return "Node " + e.node() + " was placed on " + e.hostname() + "."; }
std::string say(const event::PlaceAddressed& e) {
  return "The address of node " + e.node() + " is " + e.address() + ".";
}
std::string say(const event::VolumeStatusChanged& e) {
  if (e.name().empty()) return "The volume of node " + e.node() + " no longer exists.";
  return e.status() == "bound" ? "Node " + e.node() + " has volume " + e.name() + "."
                               : "The claim of node " + e.node() + " was deleted; volume " + e.name() + " is retained.";
}
std::string say(const event::PlaceIntended& e) {
  if (!model::has_machine(e.place())) {
    return "Platform " + e.place().hostname() + " is asked to place node " + e.node() + ": " +
           size_of(e.place().resources()) + ".";
  }
  return "An offer on " + e.place().hostname() + " was chosen for node " + e.node() + ": " +
         size_of(e.place().resources()) +
         (e.place().transient() ? " for as long as its task runs." : " are to be reserved.");
}
std::string say(const event::PlaceReserved& e) {
  return "The reservation of node " + e.node() + " is confirmed; its volume is " + e.volume_id() + ".";
}
std::string say(const event::PlaceFailed& e) {
  return "The reservation of node " + e.node() + " failed" + because(e.why()) +
         (e.data_lost() ? " Its data is lost." : "");
}
std::string say(const event::PlaceReleaseIntended& e) {
  return "The reservation of node " + e.node() + " is to be released.";
}
std::string say(const event::PlaceReleased& e) { return "The reservation of node " + e.node() + " was released."; }
std::string say(const event::PlaceReleaseFailed& e) {
  return "The reservation of node " + e.node() + " could not be released" + because(e.why());
}
std::string say(const event::PlaceMoved& e) {
  return "The reservation of node " + e.node() + " is on agent " + e.agent_id() + " now, which was " +
         e.agent_id_before() + ".";
}
std::string say(const event::PlaceGrowthIntended& e) {
  return "The reservation of node " + e.node() + " is to grow in place: from " + size_of(e.before()) + " to " +
         size_of(e.after()) + ".";
}
std::string say(const event::PlaceGrowthReserved& e) {
  return "The additional resources for node " + e.node() + " are reserved.";
}
std::string say(const event::VolumeGrowthIntended& e) {
  return "Volume " + e.volume_id() + " of node " + e.node() + " is to grow.";
}
std::string say(const event::PlaceGrown& e) {
  return "The reservation of node " + e.node() + " has grown to " + size_of(e.resources()) + ".";
}
std::string say(const event::PlaceGrowthFailed& e) {
  return "The reservation of node " + e.node() + " could not grow in place" + because(e.why());
}
std::string say(const event::PlaceGrowthReleaseIntended& e) {
  return "The additional reservation of node " + e.node() + " is to be released" + because(e.why());
}
std::string say(const event::PlaceAdopted& e) {
  return "Volume " + e.place().volume_id() + " on agent " + e.place().agent_id() + " belongs to node " + e.node() +
         " again" + because(e.why());
}
std::string say(const event::TaskLaunchIntended& e) {
  return "Task " + e.task_id() + " of node " + e.node() + " is being launched.";
}
std::string say(const event::TaskStatusChanged& e) {
  return "Task " + e.task_id() + (e.node().empty() ? "" : " of node " + e.node()) + " is " +
         std::string(model::name_of(e.state())) + because(e.message());
}
std::string say(const event::TaskKillIntended& e) {
  if (model::platform_of_agent(e.task_id()) == model::kOutside) return "Old node " + e.node() + " is no longer needed.";
  return "Task " + e.task_id() + " of node " + e.node() + " is to be stopped" + because(e.why());
}
std::string say(const event::NodeJoined& e) { return "Node " + e.node() + " joined the cluster."; }
std::string say(const event::NodeLeft& e) { return "Node " + e.node() + " left the cluster."; }
std::string say(const event::DrainBegan& e) {
  return "Node " + e.node() + " is being drained of " + count(e.shards(), "shard") + ".";
}
std::string say(const event::DrainFinished& e) { return "Node " + e.node() + " holds no shard that the others lack."; }
std::string say(const event::OrphanReleased& e) {
  return "Volume " + e.volume_id() + ", which had no owner, is released.";
}
std::string say(const event::MesosOperationChanged& e) {
  return std::string(model::platform_kind_at(e.agent_id()).title) + " reports that " + e.mesos_operation() + " is " +
         lower_name(model::MesosOperationState_Name(e.state()), "MESOS_OPERATION_STATE_") + because(e.message());
}
std::string say(const event::OrphanReleaseIntended& e) {
  if (e.keeps_volume()) return "All but the disk of kept volume " + e.volume_id() + " is to be released.";
  return "A reservation without an owner (" + e.volume_id() + ") is to be released.";
}
std::string say(const event::UnknownTaskObserved& e) {
  return "Mesos reports task " + e.task_id() + ", which the log does not know.";
}
std::string say(const event::TaskAdopted& e) {
  return "Task " + e.task_id() + " on agent " + e.agent_id() +
         ", which the log did not know to be running, is that of node " + e.node() + ".";
}
std::string say(const event::UnknownTaskKillIntended& e) {
  return "Task " + e.task_id() + ", which the log does not know, is to be killed" + because(e.why());
}
std::string say(const event::TaskFailureExplained& e) { return "Task " + e.task_id() + " failed" + because(e.why()); }
std::string say(const event::RehearsalIntended& e) {
  if (e.group().empty()) return "Probe " + e.node() + " tests the network from " + e.place().hostname() + ".";
  return "The new configuration of group " + e.group() + " is being tested on temporary node " + e.node() + " on " +
         e.place().hostname() + ".";
}
std::string say(const event::RehearsalEnded& e) {
  if (e.group().empty())
    return "Probe " + e.node() +
           (e.outcome() == event::REHEARSAL_OUTCOME_FAILED ? " has failed" + because(e.why()) : " has ended.");
  switch (e.outcome()) {
    case event::REHEARSAL_OUTCOME_PASSED: return "A node starts with the new configuration of group " + e.group() + ".";
    case event::REHEARSAL_OUTCOME_FAILED:
      return "No node starts with the new configuration of group " + e.group() + because(e.why());
    default:
      return "The new configuration of group " + e.group() + " could not be tested beforehand" + because(e.why());
  }
}

// What is asked of Elasticsearch, and of the proxies.
std::string say(const event::RepositoriesFound& e) {
  std::string names;
  for (const auto& repository : e.repositories()) names += (names.empty() ? "" : ", ") + repository.name();
  return names.empty() ? "Elasticsearch has no snapshot repository."
                       : "Elasticsearch has snapshot repositories " + names + ".";
}
std::string say(const event::RuleOverridden& e) {
  return "Rule " + e.rule() + (e.node().empty() ? "" : " at node " + e.node()) + " was overridden for " + e.id() +
         because(e.why());
}
std::string say(const event::TenantPoliciesSet& e) {
  return "The policies of tenant " + e.name() + " were changed" + because(e.reason());
}
// The books.
std::string say(const event::TokenUsed& e) { return "Token " + e.token_id() + " was used from " + e.address() + "."; }
std::string say(const event::SigningKeyCreated& e) { return "Key " + e.key_id() + " signs digests from now on."; }
std::string say(const event::DigestSigned& e) {
  return "The log up to event " + std::to_string(e.through_seq()) + " was signed with key " + e.key_id() + ".";
}
std::string say(const event::PlanDiffered& e) {
  return "Standby " + e.controller() + " (version " + e.version() + ") would have acted otherwise at event " +
         to_string(e.at_seq()) + because(e.what());
}
std::string say(const event::LogRestored& e) {
  return "This log was restored from " + e.source() + ", which ends at event " + std::to_string(e.through_seq()) + ".";
}
std::string say(const event::BackupIntended& e) {
  return "Backup " + e.name() + " of the log was requested" + (e.with_secrets() ? ", with the secrets." : ".");
}
std::string say(const event::BackupFailed& e) { return "Backup " + e.name() + " was not taken" + because(e.why()); }
std::string say(const event::BackupTaken& e) {
  return "Backup " + e.name() + " of the log up to event " + std::to_string(e.through_seq()) + " was taken.";
}
std::string say(const event::SinkConfigured& e) {
  return "Sink " + e.after().name() + (e.has_before() ? " was changed" : " was created") + because(e.reason());
}
std::string say(const event::SinkRemoved& e) { return "Sink " + e.name() + " was removed" + because(e.reason()); }
std::string say(const event::SinkAdvanced& e) {
  return "Sink " + e.name() + " has received all events up to event " + std::to_string(e.through_seq()) + ".";
}
std::string say(const event::SinkStalled& e) { return "Sink " + e.name() + " has stalled" + because(e.why()); }
std::string say(const event::SinkEventSetAside& e) {
  return "Sink " + e.name() + " cannot accept event " + std::to_string(e.event_seq()) + " and skips it" +
         because(e.why());
}
std::string say(const event::PriceListPublished& e) {
  const model::PriceList& list = e.price_list();
  if (list.general()) {
    return "By price list " + list.id() + " the prices of all tenants apply to tenant " + list.tenant() + " again" +
           because(e.reason());
  }
  return "Price list " + list.id() + " in " + list.currency() + " was published for " +
         (list.tenant().empty() ? "all tenants" : "tenant " + list.tenant()) + because(e.reason());
}
std::string say(const event::InvoiceClosed& e) {
  const model::Invoice& invoice = e.invoice();
  const std::string what = invoice.month() + " of tenant " + invoice.tenant();
  return invoice.corrects().empty() ? "Invoice " + invoice.id() + " closes " + what + "."
                                    : "Invoice " + invoice.id() + " corrects " + invoice.corrects() + " for " + what +
                                          because(invoice.reason());
}
std::string say(const event::BudgetSet& e) {
  return "The budget of tenant " + e.tenant() + (e.has_after() ? " was set" : " was removed") + because(e.reason());
}
std::string say(const event::InstallationTakenOver& e) {
  return "The resources of installation " + e.installation() + " were taken over" + because(e.reason());
}
std::string say(const event::TenantDeleted& e) { return "Tenant " + e.name() + " was deleted" + because(e.reason()); }
std::string say(const event::EvacuationBegan& e) {
  if (const std::uint32_t seconds = e.downtime().reboot_s(); seconds != 0)
    return fmt::format("Agent {} is being prepared for a reboot of at most {} s{}", e.hostname(), seconds,
                       because(e.reason()));
  const std::string agent = "Agent " + e.agent_id() + " (" + e.hostname() + ") is being evacuated";
  switch (e.cause()) {
    case model::EVACUATION_CAUSE_MAINTENANCE:
      return agent + ": its maintenance begins at " + to_rfc3339(from_us(e.begins_at_us())) + ".";
    case model::EVACUATION_CAUSE_DRAINED: return agent + ": it was drained in Mesos.";
    case model::EVACUATION_CAUSE_CORDONED: return agent + ": it was cordoned in Kubernetes.";
    default: return agent + because(e.reason());
  }
}
std::string say(const event::EvacuationEnded& e) {
  return "Agent " + e.agent_id() + " is back in use" + because(e.why());
}
std::string say(const event::NodeDeclaredLost& e) {
  return "The data of node " + e.node() + " on agent " + e.agent_id() + " was declared lost" + because(e.reason());
}
std::string say(const event::BillingTermsSet& e) {
  return "The billing terms of tenant " + e.tenant() + " were " + (e.has_before() ? "changed" : "set") +
         because(e.reason());
}
std::string say(const event::SellerNamed& e) { return e.after().name() + " bills all tenants" + because(e.reason()); }
std::string say(const event::BookingMade& e) {
  const model::Booking& booking = e.booking();
  const bool is_credit = booking.amount_minor() < 0;
  const std::int64_t amount = is_credit ? -booking.amount_minor() : booking.amount_minor();
  return "Tenant " + booking.tenant() + (is_credit ? " is credited " : " is charged ") +
         billing::to_decimal(amount, booking.minor_digits()) + " " + booking.currency() + " for \"" + booking.text() +
         "\"" + because(e.reason());
}
std::string say(const event::RequestRefused& e) {
  std::string text = e.status() == 401 ? "A request without valid credentials was rejected" : "A request was refused";
  if (e.untold() > 0) text += ", after " + std::to_string(e.untold()) + " others from the same sender";
  return text + because(e.why());
}
std::string say(const event::BudgetAlerted& e) {
  return "Tenant " + e.tenant() + (e.projected() ? " is projected to reach " : " has spent ") +
         std::to_string(e.percent()) + " % of its budget for " + e.month() + ".";
}

template <typename Settings>
std::string settings_of(const Settings& settings) {
  std::string text;
  for (const auto& one : settings) text += (text.empty() ? "" : ", ") + one.key() + "=" + one.value();
  return text.empty() ? "none" : text;
}
template <typename Plugins>
std::string names_of(const Plugins& plugins) {
  std::string text;
  for (const auto& one : plugins) text += (text.empty() ? "" : ", ") + one.name();
  return text.empty() ? "none" : text;
}
std::string say(const event::NodeGroupConfigured& e) {
  return "Nodes of group " + e.group() + " should have the settings " + settings_of(e.after()) +
         " in addition to the managed ones.";
}
std::string say(const event::NodeGroupAdded& e) { return "Group " + e.group().name() + " was added."; }
std::string say(const event::CompanionChanged& e) { return "Companion " + e.group() + " has a new definition."; }
std::string say(const event::RestartRequested& e) {
  if (e.has_node()) return "Node " + e.node() + " should be restarted.";
  const std::string restarted = "Nodes of " + list(e.groups()) + " should be restarted";
  if (!e.has_authority()) return restarted + because(e.why());
  return restarted + " to " + std::string(state::name_of(e.authority())) +
         (e.authority() == model::AUTHORITY_STEP_DROP ? " the old" : " a new") + " certificate authority.";
}
std::string say(const event::FullRestartBegan& e) { return "All nodes are to be restarted at once" + because(e.why()); }
std::string say(const event::FullRestartPrepared&) { return "The cluster is ready to be stopped."; }
std::string say(const event::FullRestartStopped&) { return "Every node has stopped; they start again."; }
std::string say(const event::FullRestartEnded& e) { return "The full restart has ended" + because(e.why()); }
std::string say(const event::ClusterVersionChanged& e) {
  return "The cluster should run " + model::engine_title(e.after()) + " instead of " + e.before() +
         (e.full_restart() ? ", by a restart of all nodes at once." : ", one node after the other.");
}
std::string say(const event::PluginsChanged& e) {
  return "The plugins should be " + names_of(e.after()) + " instead of " + names_of(e.before()) + because(e.why());
}
std::string say(const event::PoliciesChanged&) { return "The policies of the cluster were changed."; }
std::string say(const event::LifecycleChanged&) { return "The lifecycle rules of the cluster were changed."; }
std::string say(const event::TransfersMeasured& e) { return state::progress_sentence(e.transfers()); }
std::string say(const event::IndicesSpared& e) {
  return "The lifecycle spares indices that were restored or written to until " + to_rfc3339(from_us(e.until_at_us())) +
         ".";
}
std::string say(const event::ContentChanged& e) {
  return e.adopts() ? "Definitions that are about to be replaced were saved for an undo."
                    : "The declared content of the cluster was changed.";
}
std::string say(const event::KeystoreChanged& e) {
  return "The keystore was changed, and has " + std::to_string(e.after().keys_size()) + " keys.";
}
std::string say(const event::DrillChanged& e) {
  const model::Drill& drill = e.drill();
  if (!drill.failure().empty()) return "The drill of snapshot " + drill.snapshot() + " failed: " + drill.failure();
  if (drill.finished_at_us() == 0)
    return "A drill restores snapshot " + drill.snapshot() + " into " + drill.twin() + ".";
  return fmt::format("The drill restored {} documents of snapshot {} in {} s.", drill.documents(), drill.snapshot(),
                     (drill.finished_at_us() - drill.began_at_us()) / 1'000'000);
}
std::string say(const event::DocumentsRead& e) {
  return "Documents of " + e.indices() + " were read (" + e.endpoint() + ").";
}
std::string say(const event::NodeRestartBegan& e) {
  return "Node " + e.node() + " is to be restarted" + because(e.why());
}
std::string say(const event::NodeRestartPrepared& e) { return "Node " + e.node() + " is ready to be stopped."; }
std::string say(const event::NodeRestartEnded& e) {
  return "The restart of node " + e.node() + " has ended" + because(e.why());
}
std::string say(const event::NodeShielded& e) {
  return "The proxies should send node " + e.node() + " no new requests.";
}
std::string say(const event::NodeUnshielded& e) { return "The proxies may use node " + e.node() + " again."; }
std::string allocation(const std::string& enable) {
  return enable.empty() ? "of every shard" : "of " + enable + " only";
}
std::string say(const event::AllocationIntended& e) {
  return "Elasticsearch should allow the allocation " + allocation(e.enable()) + ".";
}
std::string say(const event::AllocationApplied& e) {
  return "Elasticsearch allows the allocation " + allocation(e.enable()) + ".";
}
std::string say(const event::VotingExclusionsIntended& e) {
  return e.nodes().empty() ? "Every master may vote again (intended)." : list(e.nodes()) + " should not vote any more.";
}
std::string say(const event::VotingExclusionsApplied& e) {
  return e.nodes().empty() ? "No master is excluded from voting." : list(e.nodes()) + " does not vote any more.";
}
std::string say(const event::ElasticsearchRequestIntended& e) {
  return "A request is to be sent to Elasticsearch: " + e.method() + " " + e.path() + " (" + e.purpose() + ").";
}
std::string say(const event::ElasticsearchRequestAnswered& e) {
  if (e.status() == 0 && !e.why().empty())
    return "No answer is awaited any more (" + e.purpose() + ")" + because(e.why());
  return "Elasticsearch " + std::string(e.accepted() ? "did" : "refused") + " what was asked (" + e.purpose() + ")" +
         because(e.why());
}
std::string say(const event::SecurityChanged& e) {
  return e.enabled() ? "Security was turned on." : "Security was turned off.";
}
std::string say(const event::ClusterUserChanged& e) {
  if (!e.has_after()) return "User " + e.before().name() + " was removed from the cluster.";
  return "User " + e.after().name() + (e.has_before() ? " of the cluster was changed." : " was added to the cluster.");
}
std::string say(const event::FollowingChanged& e) { return e.why().empty() ? "The copy changed its stage." : e.why(); }
std::string say(const event::IndexDropIntended& e) { return "Index " + e.index() + " is to be deleted."; }
std::string say(const event::WriteBlocksLeft&) {
  return "An operation left write blocks, which the cluster lifts itself.";
}
std::string say(const event::ClusterKeysReplaced&) { return "The cluster gets a new certificate authority."; }
std::string say(const event::NodeResized& e) {
  return "Node " + e.node() + " is to have " + size_of(e.resources()) + ".";
}
std::string say(const event::KeptBegan& e) {
  if (e.kept().until_at_us() == 0) return "Index " + e.kept().name() + " is kept" + because(e.kept().why());
  return (e.kept().has_volume() ? "Volume " : "Index ") + e.kept().name() + " is kept until " +
         to_rfc3339(from_us(e.kept().until_at_us())) + because(e.kept().why());
}
std::string say(const event::KeptVolumeAssigned& e) {
  return "Node " + e.node() +
         (e.name().empty() ? " no longer waits for a kept volume." : " is to start on " + e.name() + ".");
}
std::string say(const event::KeptPurged& e) { return e.name() + " is kept no longer, and is to be destroyed."; }
std::string say(const event::KeptEnded& e) {
  return e.name() + " is no longer on the list of kept data" + because(e.why());
}
std::string say(const event::ClusterDeletionDeferred& e) {
  return "The cluster was deleted. Its volumes are kept for " + to_text(std::chrono::seconds{e.keep_s()}) + ".";
}
std::string say(const event::ClusterUndeleted&) { return "The cluster was undeleted."; }
std::string say(const event::ProtectionChanged& e) {
  return e.enabled() ? "The cluster is protected from deletion." : "The cluster is no longer protected from deletion.";
}
std::string say(const event::TenantRetentionSet& e) {
  const std::string time = to_text(std::chrono::seconds{e.keep_s_after()});
  return "Deleted clusters of tenant " + e.name() +
         (e.keep_s_after() == 0 ? " are not kept" : " are kept for " + time) + because(e.reason());
}
std::string say(const event::FollowerAdded& e) { return "Cluster " + e.follower() + " became a follower."; }
std::string say(const event::ProxyAccessChanged&) { return "Access to the cluster through its proxies was changed."; }
std::string say(const event::AddressAssigned& e) {
  if (e.address().inherited()) return "It took over the address of the deleted cluster " + e.address().name() + ".";
  return "The gateways serve it on port " + to_string(e.address().port()) + ".";
}
std::string say(const event::ServersIntended& e) {
  if (e.defers_bulks()) return "The proxies should ask clients to repeat their bulk requests after the switch.";
  return "The proxies should send requests to " + count(static_cast<std::uint32_t>(e.servers_size()), "server") + ".";
}
std::string say(const event::ServersApplied& e) {
  return "Proxy " + e.node() + " uses the server list of event " + to_string(e.servers_seq()) + ".";
}
std::string say(const event::PolicyRunBegan& e) { return "Policy " + e.policy() + " began " + e.subject() + "."; }
std::string say(const event::PolicyRunFinished& e) {
  return "Policy " + e.policy() + (e.failure().empty() ? " is done with " : " failed at ") + e.subject() +
         because(e.failure());
}

}  // namespace

std::string sentence(const event::Event& event) {
  std::string text;
  event::visit(event, [&](const auto& payload) { text = say(payload); });
  if (event.has_warrant()) text += " Warrant: " + event.warrant().why();
  return text;
}

}  // namespace esaas::store
