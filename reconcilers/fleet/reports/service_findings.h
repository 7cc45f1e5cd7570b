#pragma once
// What is unsafe in the set-up of Mesos. Pure.

#include <vector>

#include "reconcilers/fleet/reports/findings.h"

namespace esaas::reports {

/// Agents with the same fault share one finding.
void add_mesos_findings(const Setup& setup, const loop::Survey& survey, std::vector<Finding>& findings);
/// Of running tasks that the limits of their agents do not hold, or whose agents were not surveyed.
void add_task_findings(const loop::Picture& fleet, const loop::Survey& survey, std::vector<Finding>& findings);

}  // namespace esaas::reports
