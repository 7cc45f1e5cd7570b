// Why: a cluster, an operation and a node explain themselves, from the state and the log.

#include <boost/json/array.hpp>

#include <algorithm>
#include <optional>

#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/fleet/situation.h"
#include "api/routes/handlers.h"
#include "api/routes/monitoring/alert_text.h"
#include "api/routes/query.h"
#include "api/routes/read_pool.h"
#include "core/base/proto_json.h"
#include "core/commands/overridable.h"
#include "core/events/visit.h"
#include "core/state/fleet_state.h"
#include "core/state/monitoring.h"
#include "reconcilers/fleet/reports/explain.h"
#include "reconcilers/nodes/placement/waiting.h"
#include "store/views/index_walk.h"
#include "store/views/operation_view.h"
#include "store/views/sentence.h"
#include "store/views/user_names.h"

namespace esaas::api {
namespace {

namespace json = boost::json;
using Explain = std::function<reports::Explanation(const reports::WhyInput&)>;

constexpr std::size_t kLatelyMax = 5;
constexpr std::size_t kLatelyScanned = 2000;
/// Of each list an answer has so many, the most important first: a cluster may wait for a thousand places.
constexpr std::size_t kListedMax = 100;

struct Lately {
  std::uint64_t seq = 0;
  std::int64_t at_us = 0;
  std::string text;
};

/// What is asked about.
struct Subject {
  std::shared_ptr<const state::Cluster> cluster;  ///< null: it is gone, and only its operation is left
  store::IndexQuery index;                        ///< of the events about it
  std::string node;                               ///< only of this node; empty: all
};

struct Answered {
  reports::Explanation why;
  std::vector<std::pair<std::string_view, std::size_t>> left_out;  ///< of which list, and how many
  std::vector<Lately> lately;
  json::array alerts = {};
  std::vector<std::string> alert_lines = {};
  std::vector<std::string> scaling = {};
};

std::string node_of(const event::Event& event) {
  std::string node;
  event::visit(event, [&](const auto& payload) {
    if constexpr (requires { std::string(payload.node()); }) node = payload.node();
  });
  return node;
}

/// The newest events about it, newest first.
Result<std::vector<Lately>> lately(const store::EventLog& log, const Subject& subject) {
  std::vector<Lately> found;
  store::IndexQuery index = subject.index;
  index.newest_first = true;
  store::IndexWalk walk(log, index);
  for (std::size_t scanned = 0; scanned < kLatelyScanned && found.size() < kLatelyMax; ++scanned) {
    ESAAS_TRY(const event::Event* event, walk.next());
    if (event == nullptr) break;
    // Another tenant may have had a cluster of this name before.
    if (subject.cluster && event->tenant() != subject.cluster->tenant()) continue;
    if (!subject.node.empty() && node_of(*event) != subject.node) continue;
    found.push_back({event->seq(), event->time_at_us(), store::sentence(*event)});
  }
  return found;
}

/// The user's own words for an operation.
Result<std::string> reason_of(const store::EventLog& log, const state::Operation& operation) {
  ESAAS_TRY(const event::Event event, log.read_one(operation.requested_seq()));
  return event.operation_requested().reason();
}

void shorten(Answered& answered) {
  const auto shorten_one = [&answered](std::string_view name, auto& list) {
    if (list.size() <= kListedMax) return;
    answered.left_out.emplace_back(name, list.size() - kListedMax);
    list.erase(list.begin() + kListedMax, list.end());
  };
  shorten_one("conditions", answered.why.conditions);
  shorten_one("failed", answered.why.failed);
  shorten_one("wanted", answered.why.wanted);
  shorten_one("doing", answered.why.doing);
  shorten_one("held", answered.why.held);
  shorten_one("next", answered.why.next);
}

/// Nothing: it waits for no offer.
std::optional<std::size_t> waits_longer(const loop::Front& front, const state::Cluster& cluster) {
  const auto since = reconcile::waits_since_us(cluster);
  if (!since) return std::nullopt;
  return std::ranges::count_if(front.fleet().clusters, [&](const auto& other) {
    const auto others = reconcile::waits_since_us(*other);
    return others && *others < *since;
  });
}

void add_monitoring(const state::Cluster& cluster, Time now, Answered& answered) {
  const state::Monitoring& monitoring = cluster.monitoring();
  for (const reports::Condition& one : answered.why.conditions) {
    if (const auto* alert = one.source_as<model::Alert>()) {
      answered.alerts.push_back(present_alert(*alert, monitoring, cluster.name(), now));
      const model::Silence* silence = state::find_silence(monitoring, alert->name(), now);
      answered.alert_lines.push_back(one.message() + " (event " + std::to_string(alert->seq()) +
                                     (silence == nullptr ? "" : "; silenced: " + silence->reason()) + ")");
    } else if (const auto* scaler = one.source_as<state::Scaler>()) {
      event::Event decided;
      *decided.mutable_scaling_decided() = scaler->decision();
      answered.scaling.push_back(store::sentence(decided));
    }
  }
}

Result<Answered> answer(const store::EventLog& log, const loop::Front& front, const Subject& subject,
                        const reports::Situation& situation, const Explain& explain) {
  reports::WhyInput input{situation};
  input.waits_longer = waits_longer(front, input.cluster);
  for (const auto& operation : input.open()) {
    ESAAS_TRY(input.reasons[operation->id()], reason_of(log, *operation));
  }
  store::FinishedPage page;
  if (subject.cluster) {
    ESAAS_TRY(page, store::OperationView(log).finished(
                        {.tenant = input.cluster.tenant(), .cluster = input.cluster.name(), .limit = 1}));
    if (!page.operations.empty()) {
      input.latest = &page.operations.front();
      ESAAS_TRY(input.reasons[input.latest->id()], reason_of(log, *input.latest));
    }
  }
  Answered answered{.why = explain(input), .left_out = {}, .lately = {}};
  add_monitoring(input.cluster, situation.now, answered);
  shorten(answered);
  store::UserNames names(log, situation.fleet.head);
  for (reports::Wanted& wanted : answered.why.wanted) {
    ESAAS_TRY(const std::string* name, names.of(wanted.by));
    wanted.by_name = *name;
  }
  ESAAS_TRY(answered.lately, lately(log, subject));
  return answered;
}

void put(json::object& object, const char* name, std::string_view text) {
  if (!text.empty()) object[name] = text;
}

void put_moment(json::object& object, const char* name, std::int64_t at_us) {
  if (at_us != 0) object[name] = to_rfc3339(from_us(at_us));
}

json::object answer_json(const Answered& answered) {
  const reports::Explanation& why = answered.why;
  json::object object{{"subject", why.subject}, {"answer", why.answer}};
  auto& conditions = object["conditions"].emplace_array();
  for (const auto& one : why.conditions) conditions.push_back(present(one));
  auto& failed = object["failed"].emplace_array();
  for (const auto& one : why.failed) {
    const auto& lines = one.source_as<state::Failure>()->lines();
    json::object item{{"text", one.message()}, {"lines", json::array(lines.begin(), lines.end())}};
    put(item, "node", one.node);
    put_moment(item, "at", one.since_us);
    failed.push_back(std::move(item));
  }
  auto& wanted = object["wanted"].emplace_array();
  for (const auto& one : why.wanted) {
    json::object item{{"text", one.text}};
    put(item, "operation", one.operation);
    put(item, "by", one.by);
    put(item, "by_name", one.by_name);
    put_moment(item, "at", one.at_us);
    put(item, "reason", one.reason);
    wanted.push_back(std::move(item));
  }
  object["doing"] = json::array(why.doing.begin(), why.doing.end());
  auto& held = object["held"].emplace_array();
  for (const auto& one : why.held) {
    const state::Hold& hold = *one.source_as<state::Hold>();
    json::object item = esaas::to_json(hold);
    item["blocked_by"] = one.rule;
    put(item, "rule_is_there_because", reports::meaning_of_rule(hold.rule()));
    put(item, "operation", one.operation);
    put(item, "what_can_be_done", one.remedy_text());
    item["can_be_overridden"] = command::why_never_overridden(hold.rule()).empty();
    held.push_back(std::move(item));
  }
  auto& next = object["next"].emplace_array();
  for (const auto& one : why.next) {
    json::object item{{"text", one.text}};
    put_moment(item, "at", one.at_us);
    next.push_back(std::move(item));
  }
  if (!answered.alerts.empty()) object["alerts"] = answered.alerts;
  if (!answered.scaling.empty()) object["scaling"] = json::array(answered.scaling.begin(), answered.scaling.end());
  json::object left_out;
  for (const auto& [name, count] : answered.left_out) left_out[name] = count;
  if (!left_out.empty()) object["left_out"] = std::move(left_out);
  auto& events = object["lately"].emplace_array();
  for (const auto& one : answered.lately) {
    events.push_back(json::object{{"seq", one.seq}, {"at", to_rfc3339(from_us(one.at_us))}, {"text", one.text}});
  }
  return object;
}

std::string answer_text(const Answered& answered) {
  std::string text = reports::to_text(answered.why);
  if (!answered.alert_lines.empty()) text += "alerts\n";
  for (const std::string& line : answered.alert_lines) text += "  " + line + "\n";
  if (!answered.scaling.empty()) text += "autoscaling\n";
  for (const std::string& line : answered.scaling) text += "  " + line + "\n";
  if (!answered.left_out.empty()) text += "left out\n";
  for (const auto& [name, count] : answered.left_out) {
    text += "  " + std::to_string(count) + " more of: " + std::string(name) + "\n";
  }
  if (!answered.lately.empty()) text += "recent events\n";
  for (const auto& one : answered.lately) {
    text += "  " + to_rfc3339(from_us(one.at_us)) + " " + one.text + " (event " + std::to_string(one.seq) + ")\n";
  }
  return text;
}

Answer respond(Call& call, Subject subject, Explain explain) {
  Query query(call.target);
  const auto format = query.choice("format", "json|text");
  ESAAS_CO_CHECK(query.done());
  const auto situation =
      situation_of(call, subject.cluster ? subject.cluster : std::make_shared<const state::Cluster>());
  std::function<Result<Answered>()> read = [&log = call.foundation.log, &front = call.foundation.front, situation,
                                            subject = std::move(subject), explain = std::move(explain)] {
    return answer(log, front, subject, *situation, explain);
  };
  ESAAS_CO_TRY(const auto answered, co_await call.foundation.reads.run<Answered>(call.exchange, std::move(read)));
  if (format == "json") co_return http::json_response(answer_json(answered));
  http::Response response;
  response.content_type = "text/plain; charset=utf-8";
  response.body = answer_text(answered);
  co_return response;
}

/// The query before the look-up: a wrong parameter is told whether or not the thing is there.
Result<void> check_query(const Call& call) {
  Query query(call.target);
  query.choice("format", "json|text");
  return query.done();
}

}  // namespace

Answer why_cluster(Call& call) {
  ESAAS_CO_CHECK(check_query(call));
  ESAAS_CO_TRY(auto cluster, find_cluster(call, call.parameters[0]));
  Subject subject{
      .cluster = cluster, .index = {.kind = store::IndexKind::kCluster, .value = cluster->name()}, .node = {}};
  Explain explain = [](const reports::WhyInput& input) { return reports::explain_cluster(input); };
  co_return co_await respond(call, std::move(subject), std::move(explain));
}

Answer why_node(Call& call) {
  ESAAS_CO_CHECK(check_query(call));
  ESAAS_CO_TRY(auto cluster, find_cluster(call, call.parameters[0]));
  const std::string name = call.parameters[1];
  if (state::find_node(*cluster, name) == nullptr) {
    co_return fail(ErrorCode::kNotFound, "cluster " + cluster->name() + " has no node " + name);
  }
  Subject subject{
      .cluster = cluster, .index = {.kind = store::IndexKind::kCluster, .value = cluster->name()}, .node = name};
  Explain explain = [name](const reports::WhyInput& input) {
    return reports::explain_node(input, *state::find_node(input.cluster, name));
  };
  co_return co_await respond(call, std::move(subject), std::move(explain));
}

Answer why_operation(Call& call) {
  ESAAS_CO_CHECK(check_query(call));
  const std::string id = call.parameters[0];
  std::function<Result<state::Operation>()> read = [&log = call.foundation.log, id] {
    return store::OperationView(log).find(id);
  };
  ESAAS_CO_TRY(auto operation, co_await call.foundation.reads.run<state::Operation>(call.exchange, std::move(read)));
  if (!auth::may_see(call.caller, operation.tenant())) {
    co_return fail(ErrorCode::kNotFound, "there is no operation " + id);
  }
  Subject subject{.cluster = call.foundation.front.cluster(operation.cluster()),
                  .index = {.kind = store::IndexKind::kOperation, .value = id},
                  .node = {}};
  if (subject.cluster && subject.cluster->tenant() != operation.tenant()) subject.cluster = nullptr;
  Explain explain = [operation = std::move(operation)](const reports::WhyInput& input) {
    return reports::explain_operation(input, operation);
  };
  co_return co_await respond(call, std::move(subject), std::move(explain));
}

}  // namespace esaas::api
