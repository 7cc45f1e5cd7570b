// The quota of a tenant: what it is promised and may use, and what its clusters want, hold and use of it.

#include "api/routes/body.h"
#include "api/routes/clusters/definition_answer.h"
#include "api/routes/etag.h"
#include "api/routes/handlers.h"
#include "api/routes/operations/many_previews.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "api/routes/visible.h"
#include "core/base/proto_json.h"
#include "core/commands/admission.h"
#include "core/definition/changes.h"
#include "core/definition/defaults.h"
#include "core/definition/merging.h"
#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "reconcilers/fleet/preview/before_after.h"
#include "reconcilers/fleet/reports/tenant_use.h"

namespace esaas::api {
namespace {

namespace json = boost::json;
using command::Amounts;

json::object to_json(const Amounts& amounts) {
  return {{"cpus_milli", amounts.cpus_milli}, {"mem_mib", amounts.mem_mib}, {"disk_mib", amounts.disk_mib}};
}

/// Below zero: more is wanted than the limit allows. What is not limited is left out.
json::object left_of(const model::Quantities& limit, const Amounts& wanted) {
  json::object left;
  const auto put = [&left](const char* name, bool limited, std::uint64_t most, std::uint64_t amount) {
    if (limited) left[name] = static_cast<std::int64_t>(most) - static_cast<std::int64_t>(amount);
  };
  put("cpus_milli", limit.has_cpus_milli(), limit.cpus_milli(), wanted.cpus_milli);
  put("mem_mib", limit.has_mem_mib(), limit.mem_mib(), wanted.mem_mib);
  put("disk_mib", limit.has_disk_mib(), limit.disk_mib(), wanted.disk_mib);
  return left;
}

json::object to_json(const model::Quota& quota) {
  return {{"guarantee", esaas::to_json(quota.guarantee())}, {"limit", esaas::to_json(quota.limit())}};
}

/// A body that names neither would take all limits away by accident.
Result<model::Quota> read_quota(const json::object& object) {
  if (!object.contains("guarantee") && !object.contains("limit")) {
    return fail(
        ErrorCode::kInvalidArgument,
        "limit: specify a guarantee, a limit, or both; omitted amounts are removed, and \"limit\": {} removes all",
        "limit", "required");
  }
  model::Quota quota;
  ESAAS_CHECK(from_json(object, quota));
  return quota;
}

/// As if each cluster without policies of its own were given these.
Answer preview_policies(const Call& call, loop::Submission submission) {
  const auto requests = std::make_shared<ManyPreviews::Requests>(1);
  model::Request& request = requests->front();
  *request.mutable_policies()->mutable_policies() = std::get<command::SetTenantPolicies>(submission.command).policies;
  ESAAS_CO_TRY(const auto previewed, co_await ask_for_preview(call, std::move(submission)));
  ESAAS_CO_TRY(const auto tenant, find_visible_tenant(call, call.parameters[0]));
  std::vector<ManyPreviews::Row> rows;
  for (const auto& cluster : call.foundation.front.fleet_of(tenant->name()).clusters) {
    if (!cluster->spec().has_policies() && !cluster->has_deleted()) rows.push_back({cluster, requests});
  }
  const auto previews = std::make_shared<ManyPreviews>(call);
  ESAAS_CO_CHECK(co_await previews->add(call, std::move(rows)));
  co_await previews->ask_clusters(call);
  json::object sums = previews->sums();
  json::object preview = api::to_json(previewed);
  preview["impact"] = std::move(sums["impact"]);
  json::array& sentences = (preview["consequences"] = std::move(sums["consequences"])).as_array();
  const auto changes = reconcile::policy_changes(tenant->policies(), request.policies().policies());
  sentences.insert(sentences.begin(), changes.begin(), changes.end());
  co_return http::json_response(preview);
}

/// A patch holds only for the values that it is merged into. An unknown tenant is empty: the controller refuses it.
state::Tenant read_for_change(const Call& call, ChangeOptions& options) {
  if (call.request().verb == http::Verb::kPatch && !options.if_match)
    options.if_match = command::tag_of(*resource_of(call), *call.foundation.front.head(), nullptr);
  const auto tenant = find_visible_tenant(call, call.parameters[0]);
  return tenant ? **tenant : state::Tenant();
}

json::object merged(json::value present, const json::object& patch) {
  definition::merge_patch(present, patch);
  return std::move(present.get_object());
}

Answer submit_setting(const Call& call, loop::Submission submission) {
  ESAAS_CO_TRY(const auto accepted, co_await submit(call, std::move(submission)));
  auto response = answer_accepted(json::object{{"tenant", call.parameters[0]}}, accepted);
  response.headers.emplace_back("Location", call.target.path);
  co_return response;
}

}  // namespace

Result<http::Response> get_tenant_policies(Call& call) {
  Query query(call.target);
  ESAAS_CHECK(query.done());
  ESAAS_TRY(const auto tenant, find_visible_tenant(call, call.parameters[0]));
  return http::json_response(
      json::object{{"tenant", tenant->name()}, {"policies", esaas::to_json(tenant->policies())}});
}

Answer set_tenant_policies(Call& call) {
  ESAAS_CO_TRY(auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  command::SetTenantPolicies set;
  set.tenant = call.parameters[0];
  set.method = call.request().method;
  set.url = call.request().target;
  ESAAS_CO_TRY(set.reason, take_reason(call.request(), object));
  if (!object.contains("policies")) {
    co_return fail(ErrorCode::kInvalidArgument, "policies: is required; \"policies\": {} removes all policies",
                   "policies", "required");
  }
  const state::Tenant tenant = read_for_change(call, options);
  const json::object before = esaas::to_json(tenant.policies());
  if (json::value& policies = object["policies"]; call.request().verb == http::Verb::kPatch && policies.is_object()) {
    policies = merged(before, policies.get_object());
    definition::add_schedule_defaults(policies.get_object(), tenant.policies());
  }
  model::SetPolicies body;
  ESAAS_CO_CHECK(from_json(object, body));
  set.policies = body.policies();
  const std::string what = definition::changes_between(before, esaas::to_json(set.policies));
  auto submission = make_submission(call, std::move(set), options);
  auto answer = (options.dry_run ? preview_policies : submit_setting)(call, std::move(submission));
  co_return with_step(call.request(), co_await std::move(answer), what);
}

Result<http::Response> get_quota(Call& call) {
  Query query(call.target);
  ESAAS_CHECK(query.done());
  ESAAS_TRY(const auto tenant, find_visible_tenant(call, call.parameters[0]));
  const reports::TenantUse use = reports::use_of(call.foundation.front.fleet_of(tenant->name()), tenant->name());
  json::object object{{"tenant", tenant->name()},
                      {"role", model::role_of_tenant(tenant->name())},
                      {"seq", tenant->quota_seq()},
                      {"quota", to_json(tenant->quota())}};
  if (tenant->has_quota_intended()) object["intended"] = to_json(tenant->quota_intended());
  if (!tenant->quota_refused().empty()) object["refused"] = tenant->quota_refused();
  if (tenant->has_quota_found()) object["found"] = to_json(tenant->quota_found());
  object["wanted"] = to_json(use.wanted);
  object["reserved"] = to_json(use.reserved);
  object["used"] = to_json(use.used);
  object["left"] = left_of(command::binding_limit(*tenant), use.wanted);
  return http::json_response(object);
}

Answer set_quota(Call& call) {
  ESAAS_CO_TRY(auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  command::SetTenantQuota set;
  set.tenant = call.parameters[0];
  set.method = call.request().method;
  set.url = call.request().target;
  ESAAS_CO_TRY(set.reason, take_reason(call.request(), object));
  const state::Tenant tenant = read_for_change(call, options);
  const json::object before = to_json(tenant.has_quota_intended() ? tenant.quota_intended() : tenant.quota());
  if (call.request().verb == http::Verb::kPatch) object = merged(before, object);
  ESAAS_CO_TRY(set.quota, read_quota(object));
  const std::string what = definition::changes_between(before, to_json(set.quota));
  auto submission = make_submission(call, std::move(set), options);
  auto answer = (options.dry_run ? answer_preview : submit_setting)(call, std::move(submission));
  co_return with_step(call.request(), co_await std::move(answer), what);
}

}  // namespace esaas::api
