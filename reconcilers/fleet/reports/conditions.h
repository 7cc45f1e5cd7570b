#pragma once
// The one list of what is wrong or waiting. `why`, `doctor`, the fleet's attention, metrics and alerts are views of it,
// and judge nothing themselves. It is computed on demand and never stored, so nothing outlasts its cause. Pure.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/signals/log_readings.h"
#include "reconcilers/fleet/reports/condition.h"
#include "reconcilers/fleet/reports/findings.h"
#include "reconcilers/fleet/reports/gaps.h"
#include "reconcilers/fleet/reports/planned_work.h"

namespace esaas::reports {

/// What only callers of all tenants may learn from.
struct InstallationFacts {
  struct Controller {
    std::string name;
    std::string problem;  ///< why it cannot lead
    bool is_standby = false;
    bool is_halted = false;
  };

  Setup setup = {};
  HasFirewall has_firewall = {};
  std::optional<std::string> backup_failure = {};
  std::optional<std::vector<Controller>> controllers = {};  ///< that are present; nothing: this one is alone
};

/// What conditions are found in. They borrow from it, so it must stay where it is.
struct Situation {
  loop::Picture fleet;  ///< with the clusters that are asked about, and at least their operations
  Time now;
  std::string tenant = {};  ///< that is asked about; empty: all
  bool is_of_one_cluster = false;
  std::shared_ptr<const PlannedWork> planned = std::make_shared<PlannedWork>(fleet.head);
  std::optional<loop::ControllerStatus> status = {};  ///< nothing: of the past
  std::optional<InstallationFacts> installation = {};
  /// Never gives null. Absent: nothing is measured, or the situation is of the past.
  std::function<std::shared_ptr<const signals::LogReadings>(const state::Cluster&)> log_readings = nullptr;

  [[nodiscard]] bool is_of_a_standby() const { return status && status->mesos_problem == "standby"; }
};

/// Those of this severity and worse, in no order. A tenant and a cluster also get what reaches them from above: a
/// controller that does not act, their platform, and freezes. The cost is linear in what is asked about.
ConditionList conditions_of(const Situation& situation, Severity least = Severity::kInfo);

/// The part of that list which is about this cluster, and which its tenant sees too.
void add_cluster_conditions(const Situation& situation, const state::Cluster& cluster, ConditionList& list);

/// What a cluster is now, where its phase is what it should be: "pending", "unavailable", "deleted" and so on.
std::string_view status_of(const state::Cluster& cluster);

/// Whether its conditions have `frozen`.
bool is_frozen(const state::Fleet& head, const state::Cluster& cluster, Time now);

/// Shared by the subjects that can have them.
void report_alerts(const state::Monitoring& monitoring, Time now, const Reporter& reporter);
void report_freezes(const model::ChangeCalendar& calendar, Time now, const Reporter& reporter);

}  // namespace esaas::reports
