// Maintenance windows and freezes, and what campaigns have planned for a tenant's clusters.

#include <boost/json/array.hpp>

#include <algorithm>
#include <array>
#include <charconv>
#include <map>

#include "api/routes/body.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/handlers.h"
#include "api/routes/page.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "api/routes/visible.h"
#include "core/base/proto_json.h"
#include "core/state/timetable.h"
#include "store/views/campaign_sentences.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

/// A cluster's owner learns no more of a campaign than this.
json::array present_planned(const std::vector<reports::PlannedWork::Entry>& entries) {
  json::array items;
  for (const auto& [campaign, has_begun, node] : entries) {
    const bool is_paused = campaign->status() == model::CAMPAIGN_STATUS_PAUSED;
    json::object item{{"campaign", campaign->id()},
                      {"work", store::work_in_words(campaign->plan())},
                      {"status", has_begun   ? "begun"
                                 : is_paused ? "paused"
                                             : "waiting"},
                      {"by_platform", campaign->tenant().empty()},
                      {"is_emergency", campaign->has_emergency()},
                      {"reason", campaign->reason()}};
    if (!node.empty()) item["node"] = node;
    items.push_back(std::move(item));
  }
  return items;
}

json::object calendar_of(const state::Fleet& head, const state::Cluster& cluster, json::array planned,
                         state::Timetable& timetable, Time now) {
  json::object item{{"cluster", cluster.name()}, {"tenant", cluster.tenant()}};
  if (const model::Windows* windows = state::windows_of(head, cluster)) {
    item["windows"] = esaas::to_json(*windows);
    item["windows_of"] = cluster.calendar().has_windows() ? "cluster" : "tenant";
  }
  json::array& freezes = item["freezes"].emplace_array();
  for (const model::Freeze* freeze : state::freezes_of(head, cluster, now)) freezes.push_back(esaas::to_json(*freeze));
  const state::Cluster* const one = &cluster;
  const auto opens = timetable.opening({&one, 1}, now);
  item["is_open"] = opens == now;
  if (opens && opens != now) item["opens_at"] = to_rfc3339(*opens);
  item["planned"] = std::move(planned);
  return item;
}

Answer set_windows(Call& call, command::CalendarOwner owner) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto body, read_object(call.request()));
  command::SetWindows command{.owner = std::move(owner), .windows = {}, .reason = {}};
  ESAAS_CO_TRY(command.reason, take_reason(call.request(), body));
  if (!body.contains("items")) co_return fail(ErrorCode::kInvalidArgument, "items: is required", "items", "required");
  ESAAS_CO_CHECK(from_json(body, command.windows));
  json::object nothing;
  co_return co_await answer_change(call, std::move(command), options, std::move(nothing));
}

Result<std::optional<Time>> take_moment(json::object& body, const std::string& name) {
  ESAAS_TRY(const std::string text, take_text(body, name));
  if (text.empty()) return std::nullopt;
  const auto moment = parse_rfc3339(text);
  if (moment) return *moment;
  return fail(ErrorCode::kInvalidArgument, name + ": " + moment.error().detail, name, "time");
}

Result<command::DeclareFreeze> read_freeze(const Call& call) {
  command::DeclareFreeze freeze;
  ESAAS_TRY(auto body, read_object(call.request()));
  ESAAS_TRY(freeze.reason, take_reason(call.request(), body));
  ESAAS_TRY(freeze.owner.tenant, take_text(body, "tenant"));
  ESAAS_TRY(freeze.owner.cluster, take_text(body, "cluster"));
  ESAAS_TRY(freeze.begins_at, take_moment(body, "begins_at"));
  ESAAS_TRY(const auto expires_at, take_moment(body, "expires_at"));
  ESAAS_TRY(const auto lasts_s, take_number(body, "lasts_s"));
  const bool is_of_fleet = body.contains("fleet") && body.at("fleet") == true;
  body.erase("fleet");
  ESAAS_CHECK(refuse_rest(body, "cluster, tenant, fleet, begins_at, expires_at, lasts_s, reason"));
  if (std::ranges::count(std::array{is_of_fleet, !freeze.owner.tenant.empty(), !freeze.owner.cluster.empty()}, true) !=
      1)
    return fail(ErrorCode::kInvalidArgument, "cluster: give exactly one of cluster, tenant and fleet", "cluster",
                "one_subject");
  if (expires_at.has_value() == lasts_s.has_value())
    return fail(ErrorCode::kInvalidArgument, "expires_at: give either expires_at or lasts_s", "expires_at", "required");
  const Time begins = std::max(freeze.begins_at.value_or(Time{}), call.foundation.now());
  freeze.expires_at =
      expires_at.value_or(begins + std::chrono::seconds{std::min<std::uint64_t>(lasts_s.value_or(0), UINT32_MAX)});
  return freeze;
}

/// Those that concern the tenant, by id. An empty tenant is all of them.
std::map<std::uint64_t, json::object> freezes_for(const Call& call, const std::string& tenant) {
  std::map<std::uint64_t, json::object> items;
  const auto add = [&](const model::ChangeCalendar& calendar, const std::string& owner, const std::string& cluster) {
    for (const model::Freeze& freeze : calendar.freezes()) {
      if (from_us(freeze.expires_at_us()) <= call.foundation.now()) continue;
      items[freeze.id()] = {{"freeze", esaas::to_json(freeze)}, {"tenant", owner}, {"cluster", cluster}};
    }
  };
  const auto head = call.foundation.front.head();
  add(head->calendar(), "", "");
  for (const state::Tenant& one : head->tenants()) {
    if (tenant.empty() || one.name() == tenant) add(one.calendar(), one.name(), "");
  }
  for (const auto& cluster : call.foundation.front.fleet_of(tenant).clusters)
    add(cluster->calendar(), cluster->tenant(), cluster->name());
  return items;
}

}  // namespace

Result<http::Response> list_calendars(Call& call) {
  Query query(call.target);
  const Page page = read_page(query);
  std::string tenant = query.text("tenant");
  const std::string name = query.text("cluster");
  const bool only_planned = query.flag("planned");
  ESAAS_CHECK(query.done());
  bind_tenant(call, tenant);
  const auto head = call.foundation.front.head();
  const auto planned = call.foundation.planned->of(head);
  state::Timetable timetable(*head);
  PageBuilder builder(page);
  bool is_known = name.empty();
  for (const auto& cluster : call.foundation.front.fleet_of(tenant).clusters) {
    if (!name.empty() && cluster->name() != name) continue;
    is_known = true;
    if (!builder.is_after_cursor(cluster->name())) continue;
    json::array work = present_planned(planned->of(*cluster));
    if (work.empty() && (only_planned || (name.empty() && cluster->has_deleted()))) continue;
    if (!builder.add(cluster->name(), calendar_of(*head, *cluster, std::move(work), timetable, call.foundation.now())))
      break;
  }
  if (!is_known) return fail(ErrorCode::kNotFound, "there is no cluster " + name);
  return http::json_response(builder.finish());
}

Result<http::Response> get_tenant_windows(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto tenant, find_visible_tenant(call, call.parameters[0]));
  return http::json_response(esaas::to_json(tenant->calendar().windows()));
}

Result<http::Response> get_cluster_windows(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  return http::json_response(esaas::to_json(cluster->calendar().windows()));
}

Answer set_tenant_windows(Call& call) { return set_windows(call, {.tenant = call.parameters[0]}); }
Answer set_cluster_windows(Call& call) { return set_windows(call, {.cluster = call.parameters[0]}); }

Result<http::Response> list_freezes(Call& call) {
  Query query(call.target);
  const Page page = read_page(query);
  std::string tenant = query.text("tenant");
  ESAAS_CHECK(query.done());
  bind_tenant(call, tenant);
  PageBuilder builder(page);
  for (auto& [id, item] : freezes_for(call, tenant)) {
    if (builder.is_after_cursor(padded(id)) && !builder.add(padded(id), std::move(item))) break;
  }
  return http::json_response(builder.finish());
}

Result<http::Response> get_freeze(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  for (const auto& [id, item] : freezes_for(call, call.caller.tenant)) {
    if (std::to_string(id) == call.parameters[0]) return http::json_response(item);
  }
  return fail(ErrorCode::kNotFound, "there is no freeze " + call.parameters[0]);
}

Answer declare_freeze(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto freeze, read_freeze(call));
  json::object nothing;
  co_return co_await answer_change(call, std::move(freeze), options, std::move(nothing));
}

Answer lift_freeze(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto body, read_object(call.request()));
  command::LiftFreeze lift;
  ESAAS_CO_TRY(lift.reason, take_reason(call.request(), body));
  ESAAS_CO_CHECK(refuse_rest(body, "reason"));
  const std::string& id = call.parameters[0];
  if (std::from_chars(id.data(), id.data() + id.size(), lift.freeze).ptr != id.data() + id.size())
    co_return fail(ErrorCode::kNotFound, "there is no freeze " + id);
  json::object nothing;
  co_return co_await answer_change(call, std::move(lift), options, std::move(nothing));
}

}  // namespace esaas::api
