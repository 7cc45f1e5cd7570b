#include "reconcilers/fleet/reports/conditions.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "core/billing/calendar.h"
#include "core/model/platforms.h"
#include "core/state/monitoring.h"
#include "core/state/timetable.h"
#include "reconcilers/fleet/reports/service_findings.h"
#include "reconcilers/nodes/volumes/evacuation.h"

namespace esaas::reports {
namespace {

constexpr Duration kCertificateNotice = std::chrono::days{30};

bool is_in_force(const model::Freeze& freeze, Time now) {
  return from_us(freeze.begins_at_us()) <= now && now < from_us(freeze.expires_at_us());
}

bool uses_platform(const state::Cluster& cluster, std::string_view platform) {
  return model::platform_of(cluster.spec()) == platform ||
         std::ranges::any_of(cluster.nodes(), [&](const state::Node& node) {
           return node.place_status() != state::PLACE_STATUS_NONE && model::platform_of(node.place()) == platform;
         });
}

/// All that is not a cluster's own.
class FleetCheck {
 public:
  FleetCheck(const Situation& situation, Severity least, ConditionList& list)
      : situation_(situation), least_(least), list_(list) {}

  void run() const {
    if (situation_.status) check_controller(*situation_.status);
    report_freezes(head_.calendar(), now_, service_);
    for (const state::Tenant& tenant : head_.tenants()) {
      if (is_asked_about(tenant.name())) check_tenant(tenant);
    }
    if (situation_.installation) check_setup(*situation_.installation);
    if (situation_.is_of_one_cluster) return;
    for (const model::Campaign& campaign : head_.campaigns()) {
      if (is_asked_about(campaign.tenant())) check_campaign(campaign);
    }
    for (const state::SinkState& sink : head_.sinks()) {
      if (is_asked_about(sink.sink().tenant())) check_sink(sink);
    }
    if (!is_of_all_) return;
    report_alerts(head_.monitoring(), now_, service_);
    for (const state::Evacuation& evacuation : head_.evacuations()) add_evacuation(evacuation);
    check_contact();
    if (situation_.installation) check_installation(*situation_.installation);
  }

 private:
  using enum ConditionType;

  [[nodiscard]] bool is_asked_about(const std::string& tenant) const {
    return is_of_all_ || tenant == situation_.tenant;
  }

  void check_controller(const loop::ControllerStatus& status) const {
    if (situation_.is_of_a_standby()) {  // which answers only when the leader does not
      service_.add(kControllerStopped, [] { return "No leading controller can be reached."; });
      return;
    }
    if (status.is_stuck || !status.stopped_reason.empty()) {
      service_.add(kControllerStopped, [&status, is_told_why = situation_.installation.has_value()] {
        const std::string why = is_told_why && !status.stopped_reason.empty() ? " " + status.stopped_reason : "";
        return "The controller does not act, so nothing is healed or changed." + why;
      });
    }
    if (!status.log_writable)
      service_.add(kLogUnwritable, [] { return "Changes are refused, because the log cannot be written."; });
    if (has_mesos() && !status.mesos_connected) add_lost_platform(model::kMesos, status.mesos_problem);
    for (const loop::PlatformState& platform : status.platforms) {
      if (!platform.connected && platform.name != model::kMesos) add_lost_platform(platform.name, platform.problem);
    }
  }

  [[nodiscard]] bool has_mesos() const {
    const auto& status = situation_.status;
    return !status || status->platforms.empty() || status->platforms.front().name == model::kMesos;
  }

  void add_lost_platform(std::string_view name, const std::string& problem) const {
    const auto is_there = [&](const auto& cluster) { return uses_platform(*cluster, name); };
    if (!is_of_all_ && std::ranges::none_of(situation_.fleet.clusters, is_there)) return;
    const auto message = [name] { return fmt::format("Platform {} is not connected.", name); };
    Condition& condition = Reporter{list_, {"platform", name}}.add(kPlatformDisconnected, message);
    if (!situation_.installation) return;  // the problem may name addresses
    if (name == model::kMesos) {
      condition.check = "mesos";
      condition.message = [&problem] { return "The controller is not subscribed to a master: " + problem + "."; };
      condition.remedy.text = "Check mesos.master and the credentials. The controller's log has the master's answer.";
    } else {
      condition.check = "kubernetes";
      condition.message = [message, &problem] { return message() + " " + problem; };
      condition.remedy.text = "Check kubernetes.kubeconfig, and the role of the controller's account.";
    }
  }

  void check_tenant(const state::Tenant& tenant) const {
    const Reporter reporter{list_, {"tenant", tenant.name()}, tenant.name()};
    report_freezes(tenant.calendar(), now_, reporter);
    if (situation_.is_of_one_cluster) return;
    if (!tenant.quota_refused().empty())
      reporter.add(kQuotaRefused,
                   [&tenant] { return "The platform refused the last quota: " + tenant.quota_refused(); });
    if (tenant.alerted_month().empty() && tenant.projected_month().empty()) return;
    const std::string month = billing::calendar_of(tenant.billing_terms()).month_of(now_).text();
    const std::uint32_t percent = tenant.alerted_month() == month ? tenant.alerted_percent() : 0;
    if (percent < 100 && tenant.projected_month() == month) {
      reporter.add(kBudgetAtRisk, [] { return "This month's costs were projected to exceed the budget."; });
    } else if (percent > 0) {
      reporter.add(percent < 100 ? kBudgetAtRisk : kBudgetExceeded,
                   [percent] { return fmt::format("This month's costs have reached {}% of the budget.", percent); });
    }
  }

  void check_campaign(const model::Campaign& campaign) const {
    const bool is_paused = campaign.status() == model::CAMPAIGN_STATUS_PAUSED;
    if (!is_paused && campaign.waits().empty()) return;
    const auto message = [&campaign, is_paused] {
      if (!is_paused) return "The campaign waits: " + campaign.waits();
      return "The campaign is paused" + (campaign.why().empty() ? "." : ": " + campaign.why());
    };
    const Reporter reporter{list_, {"campaign", campaign.id()}, campaign.tenant()};
    reporter.add(is_paused ? kCampaignPaused : kCampaignWaiting, message).campaign = campaign.id();
  }

  /// Without the cause, which may quote an address that only administrators may read.
  void check_sink(const state::SinkState& sink) const {
    if (sink.stalled().empty()) return;
    const Reporter reporter{list_, {"sink", sink.sink().name()}, sink.sink().tenant()};
    reporter.add(kSinkStalled, [] { return "Deliveries to the sink fail."; }, sink.stalled_since_us());
  }

  void add_evacuation(const state::Evacuation& evacuation) const {
    const auto message = [&evacuation] {
      const std::string& obstacle = evacuation.downtime().why();
      return fmt::format("The agent is taken out of use: {}.{}", reconcile::why_it_is_left(evacuation),
                         obstacle.empty() ? "" : " " + obstacle);
    };
    const bool is_overdue = evacuation.downtime().stage() == model::AGENT_STAGE_OVERDUE;
    const Reporter reporter{list_,
                            {"agent", evacuation.hostname().empty() ? evacuation.agent_id() : evacuation.hostname()}};
    Condition& condition = reporter.add(is_overdue ? kAgentOverdue : kAgentLeaving, message, evacuation.since_at_us());
    condition.campaign = evacuation.downtime().campaign();
    condition.id = evacuation.seq();
  }

  void check_contact() const {
    std::map<std::string_view, std::vector<std::int64_t>> lost_at_us;  // by host, of each node
    for (const auto& cluster : situation_.fleet.clusters) {
      for (const state::Node& node : cluster->nodes()) {
        if (node.task().state() == model::TASK_STATE_UNREACHABLE)
          lost_at_us[node.place().hostname()].push_back(node.task().state_since_at_us());
      }
    }
    for (const auto& [host, moments] : lost_at_us) {
      const auto message = [count = moments.size()] {
        return fmt::format("The platform has lost contact with the agent. Nodes there: {}.", count);
      };
      Reporter{list_, {"agent", host}}.add(kAgentUnreachable, message, std::ranges::min(moments));
    }
  }

  void check_installation(const InstallationFacts& facts) const {
    if (const auto& failure = facts.backup_failure)
      service_.add(kBackupFailed, [&why = *failure] { return "The newest backup of the log has failed: " + why; });
    if (const auto end = facts.setup.certificate_expires_at; end && now_ + kCertificateNotice >= *end)
      service_.add(kCertificateExpires,
                   [at = *end] { return "The certificate of the API is valid only until " + to_rfc3339(at) + "."; });
    if (!facts.controllers) return;
    for (const InstallationFacts::Controller& one : *facts.controllers) {
      if (one.problem.empty()) continue;
      Condition& condition = service_.add(kControllerCannotLead,
                                          [&one] { return "Controller " + one.name + " cannot lead: " + one.problem; });
      condition.id = std::hash<std::string>()(one.name);
      if (!one.is_halted) continue;
      condition.severity = Severity::kCritical;
      condition.remedy.text = "esaas log refill";
    }
    if (std::ranges::none_of(*facts.controllers, [](const auto& one) { return one.is_standby && one.problem.empty(); }))
      service_.add(kNoStandby, [] { return "No standby could take over from the leader."; });
  }

  void check_setup(const InstallationFacts& facts) const {
    std::vector<Finding> findings;
    if (is_of_all_) add_setup_findings(facts.setup, situation_.fleet, has_mesos(), facts.has_firewall, findings);
    if (is_of_all_ && situation_.status) add_platform_findings(*situation_.status, findings);
    if (least_ == Severity::kInfo) add_cluster_findings(facts.setup, situation_.fleet, findings);
    if (situation_.status && situation_.status->survey) {
      if (is_of_all_) add_mesos_findings(facts.setup, *situation_.status->survey, findings);
      add_task_findings(situation_.fleet, *situation_.status->survey, findings);
    }
    for (Finding& finding : findings) {
      if (is_of_all_ || !finding.subject.empty()) add_finding(std::make_shared<const Finding>(std::move(finding)));
    }
  }

  /// The message keeps the finding, from which the rest borrows.
  void add_finding(const std::shared_ptr<const Finding>& finding) const {
    Condition& condition = service_.add(kUnsafeSetup, [finding] { return finding->problem; });
    condition.remedy = {finding->remedy};
    condition.rule = condition.check = finding->check;
    condition.id = std::hash<std::string>()(finding->problem);
    if (finding->subject.empty()) return;
    const auto& cluster =
        *std::ranges::lower_bound(situation_.fleet.clusters, finding->subject, {}, &state::Cluster::name);
    condition.subject = {"cluster", cluster->name()};
    condition.tenant = cluster->tenant();
    condition.severity = Severity::kInfo;  // one choice of the installation would make every cluster need attention
  }

  const Situation& situation_;
  const Severity least_;
  ConditionList& list_;
  const Reporter service_{list_};
  const state::Fleet& head_ = *situation_.fleet.head;
  const Time now_ = situation_.now;
  const bool is_of_all_ = situation_.tenant.empty() && !situation_.is_of_one_cluster;
};

}  // namespace

void report_alerts(const state::Monitoring& monitoring, Time now, const Reporter& reporter) {
  for (const model::Alert& alert : monitoring.alerts()) {
    Condition& condition = reporter.add(ConditionType::kAlert, [&alert] {
      return "Alert " + alert.name() + " fires" + (alert.summary().empty() ? "." : ": " + alert.summary());
    });
    if (alert.severity() == "critical") condition.severity = Severity::kCritical;
    if (state::find_silence(monitoring, alert.name(), now) != nullptr) condition.severity = Severity::kInfo;
    condition.since_us = alert.started_at_us();
    condition.source = &alert;
    condition.rule = alert.name();
    condition.id = alert.seq();
  }
}

void report_freezes(const model::ChangeCalendar& calendar, Time now, const Reporter& reporter) {
  for (const model::Freeze& freeze : calendar.freezes()) {
    const auto message = [&freeze] {
      return state::Closure{state::kFrozen, from_us(freeze.expires_at_us()), &freeze}.why();
    };
    if (is_in_force(freeze, now)) reporter.add(ConditionType::kFrozen, message, freeze.begins_at_us()).id = freeze.id();
  }
}

bool is_frozen(const state::Fleet& head, const state::Cluster& cluster, Time now) {
  return std::ranges::any_of(state::freezes_of(head, cluster, now),
                             [&](const model::Freeze* freeze) { return is_in_force(*freeze, now); });
}

ConditionList conditions_of(const Situation& situation, Severity least) {
  ConditionList list;
  FleetCheck(situation, least, list).run();
  for (const auto& cluster : situation.fleet.clusters) add_cluster_conditions(situation, *cluster, list);
  std::erase_if(list, [&](const Condition& condition) { return condition.severity > least; });
  return list;
}

}  // namespace esaas::reports
