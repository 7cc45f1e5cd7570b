// Whose log this is, what is wrong with the installation, and taking over what another installation has left in Mesos.

#include <boost/json/array.hpp>

#include <map>

#include "api/routes/body.h"
#include "api/routes/handlers.h"
#include "api/routes/page.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "core/base/hash.h"
#include "reconcilers/fleet/reports/service_findings.h"
#include "reconcilers/runtime/ha/findings.h"
#include "reconcilers/runtime/jobs/backup_service.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

std::vector<reports::Finding> all_findings(const Foundation& foundation) {
  const Time now = foundation.now();
  const loop::ControllerStatus status = foundation.front.status();
  const loop::Picture fleet = foundation.front.picture();
  auto findings = reports::findings_of(foundation.setup, fleet, status, foundation.firewall->current_at(now));
  if (status.survey) {
    add_mesos_findings(foundation.setup, *status.survey, findings);
    add_task_findings(fleet, *status.survey, findings);
  }
  reports::add_certificate_finding(foundation.setup, now, findings);
  if (foundation.backups != nullptr) jobs::add_backup_finding(foundation.backups->status(), findings);
  if (foundation.peers != nullptr) ha::add_kafka_findings(foundation.peers->all(), findings);
  return findings;
}

}  // namespace

Result<http::Response> get_installation(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  const auto head = call.foundation.front.head();
  json::array taken_over;
  for (const std::string& name : head->taken_over()) taken_over.emplace_back(name);
  return http::json_response(
      json::object{{"installation", head->installation()}, {"taken_over", std::move(taken_over)}});
}

Answer list_findings(Call& call) {
  Query query(call.target);
  const Page page = read_page(query);
  ESAAS_CO_CHECK(query.done());
  if (page.cursor.empty()) {
    // An agent that was just put right is no finding. If the survey takes too long, the last one serves.
    std::function<void(std::function<void(bool)>)> start = [&front =
                                                                call.foundation.front](std::function<void(bool)> done) {
      front.refresh_survey([done = std::move(done)] { done(true); });
    };
    co_await call.exchange->ask<bool>(std::move(start), call.foundation.limits.answer_timeout);
  }
  std::map<std::string, reports::Finding> sorted;
  for (reports::Finding& one : all_findings(call.foundation)) {
    // The problem tells those of one check and subject apart.
    std::string key = one.subject + "!" + one.check + "!" + to_hex(to_bytes(blake2b_256(one.problem))).substr(0, 8);
    sorted.emplace(std::move(key), std::move(one));
  }
  PageBuilder builder(page);
  for (const auto& [key, one] : sorted) {
    if (!builder.is_after_cursor(key)) continue;
    json::object item{{"check", one.check}, {"problem", one.problem}, {"remedy", one.remedy}};
    if (!one.subject.empty()) item["cluster"] = one.subject;
    if (!builder.add(key, std::move(item))) break;
  }
  co_return http::json_response(builder.finish());
}

Answer take_over_installation(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  command::TakeOverInstallation command;
  ESAAS_CO_TRY(command.installation, take_text(object, "installation"));
  ESAAS_CO_TRY(command.reason, take_reason(call.request(), object));
  ESAAS_CO_CHECK(refuse_rest(object, "installation, reason"));
  const std::string installation = command.installation;
  auto submission = make_submission(call, std::move(command), options);
  if (options.dry_run) co_return co_await answer_preview(call, std::move(submission));
  ESAAS_CO_TRY(const auto accepted, co_await submit(call, std::move(submission)));
  // The master's books are read at once: what a node lacks is its own then, also what no offer shows.
  call.foundation.front.ledger([](const Result<reconcile::Ledger>&) {});
  co_return http::json_response(json::object{{"installation", installation}, {"seq", accepted.seq}}, 202);
}

}  // namespace esaas::api
