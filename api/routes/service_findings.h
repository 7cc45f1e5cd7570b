#pragma once
// What `esaas doctor` finds in the services around the controller: Mesos, backups and Kafka. Pure.

#include <vector>

#include "api/routes/backup_service.h"
#include "api/routes/findings.h"
#include "api/routes/peers.h"

namespace esaas::api {

/// Agents with the same fault share one finding.
void add_mesos_findings(const Setup& setup, const mesos::Survey& survey, std::vector<Finding>& findings);
/// Of running tasks that the limits of their agents do not hold, or whose agents were not surveyed.
void add_task_findings(const loop::Picture& fleet, const mesos::Survey& survey, std::vector<Finding>& findings);
void add_certificate_finding(const Setup& setup, Time now, std::vector<Finding>& findings);
void add_backup_finding(const BackupStatus& backups, std::vector<Finding>& findings);
void add_kafka_findings(const std::vector<ControllerView>& controllers, std::vector<Finding>& findings);

}  // namespace esaas::api
