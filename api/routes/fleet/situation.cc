#include "api/routes/fleet/situation.h"

#include "api/routes/monitoring/monitored.h"
#include "api/routes/past_call.h"
#include "api/routes/visible.h"
#include "core/definition/outcome.h"
#include "reconcilers/runtime/gateway/table.h"
#include "reconcilers/runtime/ha/peers.h"
#include "reconcilers/runtime/jobs/backup_service.h"

namespace esaas::api {
namespace {

void add_service_facts(const Foundation& foundation, reports::InstallationFacts& facts) {
  if (foundation.update_setup) foundation.update_setup(facts.setup);
  if (foundation.gateways != nullptr) {
    const bool is_leader = foundation.front.status().mesos_problem != "standby";
    foundation.gateways->add_findings(foundation.now(), is_leader, facts.setup.findings);
  }
  if (foundation.backups != nullptr) {
    if (const auto backups = foundation.backups->status(); !backups.failed.empty()) facts.backup_failure = backups.why;
  }
  if (foundation.peers == nullptr) return;
  using Role = ha::ControllerView::Role;
  auto& controllers = facts.controllers.emplace();
  for (const ha::ControllerView& one : foundation.peers->all()) {
    if (one.role != Role::kGone)
      controllers.push_back({one.name, one.problem, one.role == Role::kStandby, one.is_halted});
  }
}

loop::Picture picture_around(const loop::Front& front, loop::FleetView view) {
  loop::Picture picture{view.seq, front.head(), std::move(view.clusters), {}};
  for (const auto& cluster : picture.clusters) {
    for (const std::string& id : definition::open_operations_of(*cluster)) {
      if (auto operation = front.operation(id)) picture.operations.push_back(std::move(operation));
    }
  }
  std::ranges::sort(picture.operations, {}, &state::Operation::id);
  return picture;
}

std::shared_ptr<const reports::Situation> situation_in(const Call& call, loop::Picture fleet, const std::string& tenant,
                                                       bool is_of_one_cluster) {
  const Foundation& foundation = call.foundation;
  auto planned = foundation.planned->of(fleet.head);
  auto situation = std::make_shared<reports::Situation>(
      reports::Situation{std::move(fleet), foundation.now(), tenant, is_of_one_cluster, std::move(planned)});
  if (is_of_the_past(call)) return situation;
  situation->status = foundation.front.status();
  situation->log_readings = [&foundation](const state::Cluster& cluster) {
    return log_readings_of(foundation, cluster);
  };
  if (!call.caller.tenant.empty()) return situation;
  situation->installation = {foundation.setup, foundation.firewall->current_at(situation->now)};
  if (tenant.empty()) add_service_facts(foundation, *situation->installation);
  return situation;
}

}  // namespace

std::shared_ptr<const reports::Situation> situation_of(const Call& call, std::string tenant) {
  const loop::Front& front = call.foundation.front;
  bind_tenant(call, tenant);
  return situation_in(call, tenant.empty() ? front.picture() : picture_around(front, front.fleet_of(tenant)), tenant,
                      false);
}

std::shared_ptr<const reports::Situation> situation_of(const Call& call,
                                                       std::shared_ptr<const state::Cluster> cluster) {
  const loop::Front& front = call.foundation.front;
  const std::string tenant = cluster->tenant();
  return situation_in(call, picture_around(front, {front.status().durable_seq, {std::move(cluster)}}), tenant, true);
}

void add_marks(const reports::PlannedWork& planned, const state::Cluster& cluster, Time now,
               boost::json::object& line) {
  if (reports::is_frozen(*planned.head(), cluster, now)) line["is_frozen"] = true;
  if (!planned.of(cluster).empty()) line["is_planned"] = true;
}

boost::json::object present(const reports::Condition& condition) {
  boost::json::object object{{"type", reports::traits_of(condition.type).name},
                             {"severity", reports::name_of(condition.severity)},
                             {"subject", {{"kind", condition.subject.kind}, {"name", condition.subject.name}}},
                             {"message", condition.message()},
                             {"remedy", condition.remedy_text()}};
  const std::string command = condition.command();
  for (const auto& [name, text] : {std::pair<const char*, std::string_view>{"command", command},
                                   {"tenant", condition.tenant},
                                   {"cluster", condition.cluster()},
                                   {"node", condition.node},
                                   {"operation", condition.operation},
                                   {"campaign", condition.campaign},
                                   {"rule", condition.rule}}) {
    if (!text.empty()) object[name] = text;
  }
  if (condition.since_us != 0) object["since"] = to_rfc3339(from_us(condition.since_us));
  return object;
}

}  // namespace esaas::api
