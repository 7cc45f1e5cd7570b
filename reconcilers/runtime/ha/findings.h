#pragma once
// What `esaas doctor` finds in the controllers that share a log. Pure.

#include <vector>

#include "reconcilers/fleet/reports/findings.h"
#include "reconcilers/runtime/ha/peers.h"

namespace esaas::ha {

inline void add_kafka_findings(const std::vector<ControllerView>& controllers,
                               std::vector<reports::Finding>& findings) {
  bool has_standby = false;
  for (const ControllerView& one : controllers) {
    if (one.role == ControllerView::Role::kGone) continue;
    has_standby = has_standby || (one.role == ControllerView::Role::kStandby && one.problem.empty());
    if (one.problem.empty()) continue;
    findings.push_back({"kafka", "", "Controller " + one.name + " cannot lead: " + one.problem,
                        one.is_halted ? "esaas log refill" : "esaas controllers"});
  }
  if (!has_standby)
    findings.push_back({"standby", "", "No standby could take over from the leader.",
                        "Start a second controller with the same [ha]."});
}

}  // namespace esaas::ha
