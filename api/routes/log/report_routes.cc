// What the log has to tell of the past: audit, the trace of an operation, usage.

#include <boost/json/array.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <set>

#include "api/routes/billing/usage_text.h"
#include "api/routes/handlers.h"
#include "api/routes/log/audit_text.h"
#include "api/routes/log/trace_text.h"
#include "api/routes/name_match.h"
#include "api/routes/present.h"
#include "api/routes/query.h"
#include "api/routes/read_pool.h"
#include "api/routes/visible.h"
#include "core/events/event.pb.h"
#include "store/log/user_actions.h"
#include "store/views/audit_details.h"
#include "store/views/audit_view.h"
#include "store/views/operation_view.h"
#include "store/views/trace_view.h"
#include "store/views/usage_view.h"
#include "store/views/user_names.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

/// What store::action_of can say, with bars between: every kind of operation, and what else a user does.
const std::string& audit_actions() {
  static const std::string actions = [] {
    std::vector<std::string_view> names;
    const auto* kinds = model::Request::descriptor()->FindOneofByName("kind");
    for (int i = 0; i < kinds->field_count(); ++i) names.emplace_back(kinds->field(i)->name());
    event::Event event;
    event.mutable_actor()->set_kind(event::ACTOR_KIND_USER);
    const auto add = [&] {
      const std::string_view name = store::action_of(event);
      if (!name.empty() && !event.has_operation_requested() && std::ranges::count(names, name) == 0)
        names.push_back(name);
    };
    const auto* payloads = event::Event::descriptor()->FindOneofByName("payload");
    for (int i = 0; i < payloads->field_count(); ++i) {
      event::Event::GetReflection()->MutableMessage(&event, payloads->field(i));
      add();
    }
    event.mutable_evacuation_began()->mutable_downtime();  // the one kind of event with two actions
    add();
    return fmt::format("{}", fmt::join(names, "|"));
  }();
  return actions;
}

/// All but sign-ins and the like, and refused requests.
std::vector<std::string> changing_actions() {
  const std::set<std::string> others{"use_token", "read_documents", "sign_in", "sign_out", "sign_digest", "request"};
  std::vector<std::string> actions;
  for (const auto part : std::views::split(audit_actions(), '|')) {
    std::string action(part.begin(), part.end());
    if (!others.contains(action)) actions.push_back(std::move(action));
  }
  return actions;
}

/// People filter by the name that they see: a full name, or that of a token's service.
std::vector<std::string> users_called(const std::string& name, const state::Fleet& head) {
  const NameMatch match(name);
  std::vector<std::string> users;
  const auto consider = [&](const std::string& user) {
    if (std::min(match.rank(user), match.rank(store::current_user_name(head, user).value_or(""))) ==
        NameMatch::Rank::kWhole)
      users.push_back(user);
  };
  for (const state::Person& person : head.people()) consider(person.account().name());
  for (const state::Token& token : head.tokens()) consider(token.token_id());
  return users;
}

std::unexpected<Error> from_is_not_before_to() {
  return fail(ErrorCode::kInvalidArgument, "from: must be before to", "from", "from_before_to");
}

struct AuditRequest {
  store::AuditQuery query;
  std::optional<TimeZone> csv_in = {};  ///< nothing: a page of JSON
  bool with_details = false;
};

Result<AuditRequest> read_audit_request(const Call& call) {
  Query query(call.target);
  AuditRequest request;
  store::AuditQuery& audit = request.query;
  const bool is_csv = query.choice("format", "json|csv") == "csv";
  const std::string zone = query.text("time_zone");
  audit.user = query.text("user");
  if (!audit.user.empty()) audit.other_users = users_called(audit.user, *call.foundation.front.head());
  audit.action = query.optional_choice("action", audit_actions());
  if (query.flag("changes_only")) audit.any_action = changing_actions();
  request.with_details = query.flag("details");
  audit.cluster = query.text("cluster");
  audit.tenant = query.text("tenant");
  audit.outcome = query.optional_choice("outcome", "queued|running|succeeded|failed|cancelled|done|refused|rejected");
  audit.from = query.time("from", call.foundation.now());
  audit.to = query.time("to", call.foundation.now());
  audit.text = query.text("text");
  audit.cursor = query.number("cursor", 1, UINT64_MAX, 0);
  audit.limit = query.number("limit", 1, store::kViewPageMax, 100);
  audit.newest_first = query.choice("order", "newest|oldest") == "newest";
  ESAAS_CHECK(query.done());
  if (audit.from && audit.to && *audit.from >= *audit.to) return from_is_not_before_to();
  if (is_csv) {
    ESAAS_TRY(request.csv_in, TimeZone::find(zone.empty() ? "UTC" : zone));
  } else if (!zone.empty() && zone != "UTC") {
    return fail(ErrorCode::kInvalidArgument, "time_zone: applies only to CSV; JSON always uses UTC", "time_zone",
                "csv_only");
  }
  return request;
}

/// Runs on the pool's thread.
Result<json::object> read_audit_page(const store::EventLog& log, std::shared_ptr<const state::Fleet> head,
                                     const store::AuditQuery& query, bool with_details) {
  ESAAS_TRY(const store::AuditPage page, store::AuditView(log).list(query));
  store::UserNames names(log, std::move(head));
  json::array items;
  for (const store::AuditEntry& entry : page.entries) {
    ESAAS_TRY(const std::string name, names.of(entry));
    json::object item = present(entry);
    if (!name.empty()) item["user_name"] = name;
    if (with_details) {
      ESAAS_TRY(const store::AuditDetails details, store::details_of(log, entry));
      item["change"] = details.what;
      if (!details.before.empty()) item["before"] = details.before;
      if (!details.after.empty()) item["after"] = details.after;
    }
    items.push_back(std::move(item));
  }
  json::object answer{{"items", std::move(items)}, {"count", page.count}, {"count_is_exact", page.is_count_exact}};
  if (page.next_cursor != 0) answer["next_cursor"] = std::to_string(page.next_cursor);
  return answer;
}

/// Those requests have no outcome in the log that could be found by it.
void add_open_requests(const Call& call, store::AuditQuery& query) {
  for (const auto& operation : call.foundation.front.operations()) {
    if (store::name_of(operation->status()) == query.outcome) {
      query.open_requests.push_back(operation->requested_seq());
    }
  }
}

struct OperationTrace {
  store::Trace trace;
  Hash log_identity;
};

struct UsageRequest {
  store::UsageQuery query;
  std::string group;
  std::string format;
};

Result<UsageRequest> read_usage_request(const Call& call) {
  Query query(call.target);
  UsageRequest usage;
  const auto to = query.time("to", call.foundation.now());
  const auto from = query.time("from", call.foundation.now());
  usage.query.tenant = query.text("tenant");
  usage.query.cluster = query.text("cluster");
  usage.group = query.choice("group", "cluster|tenant|interval");
  usage.format = query.choice("format", "json|csv|jsonl");
  ESAAS_CHECK(query.done());
  usage.query.now = call.foundation.now();
  usage.query.to = to.value_or(usage.query.now);
  usage.query.from = from.value_or(usage.query.to - std::chrono::days{30});
  if (usage.query.from >= usage.query.to) {
    return from_is_not_before_to();
  }
  if (usage.group == "interval" && usage.format == "json") {
    return fail(ErrorCode::kInvalidArgument, "format: must be csv or jsonl for intervals", "format",
                "intervals_by_line");
  }
  return usage;
}

}  // namespace

Answer list_audit(Call& call) {
  ESAAS_CO_TRY(auto request, read_audit_request(call));
  store::AuditQuery& query = request.query;
  add_open_requests(call, query);
  bind_tenant(call, query.tenant);
  if (request.csv_in) {
    http::Response response;
    response.content_type = "text/csv; charset=utf-8";
    response.stream = make_audit_stream(call, std::move(query), std::move(*request.csv_in));
    co_return response;
  }
  std::function<Result<json::object>()> read = [&log = call.foundation.log, head = call.foundation.front.head(), query,
                                                details = request.with_details] {
    return read_audit_page(log, head, query, details);
  };
  ESAAS_CO_TRY(auto answer, co_await call.foundation.reads.run<json::object>(call.exchange, std::move(read)));
  co_return http::json_response(std::move(answer));
}

Answer get_trace(Call& call) {
  Query query(call.target);
  const auto format = query.choice("format", kTraceFormats);
  ESAAS_CO_CHECK(query.done());
  const auto& id = call.parameters[0];
  std::function<Result<OperationTrace>()> read = [&log = call.foundation.log, head = call.foundation.front.head(),
                                                  id]() -> Result<OperationTrace> {
    OperationTrace found;
    ESAAS_TRY(found.trace, store::TraceView(log).trace(id));
    ESAAS_CHECK(store::UserNames(log, head).add_to(found.trace));
    ESAAS_TRY(found.log_identity, log.hash_of(1));
    return found;
  };
  ESAAS_CO_TRY(auto found, co_await call.foundation.reads.run<OperationTrace>(call.exchange, std::move(read)));
  if (!auth::may_see(call.caller, found.trace.tenant)) {
    co_return fail(ErrorCode::kNotFound, "there is no operation " + id);
  }
  co_return trace_response(std::move(found.trace), format, found.log_identity, call.foundation.version);
}

Answer get_usage(Call& call) {
  ESAAS_CO_TRY(auto usage, read_usage_request(call));
  http::Response response;
  if (usage.format == "csv") response.content_type = "text/csv; charset=utf-8";
  if (usage.format == "jsonl") response.content_type = "application/x-ndjson";
  bind_tenant(call, usage.query.tenant);
  if (usage.group == "interval") {
    const auto format = usage.format == "csv" ? store::UsageFormat::kCsv : store::UsageFormat::kJsonLines;
    response.stream = make_interval_stream(call, usage.query, format);
    co_return response;
  }
  std::function<Result<std::vector<store::UsageTotal>>()> read = [&log = call.foundation.log, query = usage.query,
                                                                  by_tenant = usage.group == "tenant"] {
    return store::UsageView(log).totals(query, by_tenant);
  };
  ESAAS_CO_TRY(auto totals, co_await call.foundation.reads.run<std::vector<store::UsageTotal>>(
                                call.exchange, std::move(read), ReadKind::kScan));
  response.stream = make_totals_stream(usage.query, usage.format, std::move(totals));
  co_return response;
}

}  // namespace esaas::api
