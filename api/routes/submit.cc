#include "api/routes/submit.h"

#include <boost/json/array.hpp>

#include <algorithm>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "api/http/co_try.h"
#include "api/routes/body.h"
#include "api/routes/fit_preview.h"
#include "api/routes/look.h"
#include "api/routes/present.h"
#include "api/routes/query.h"
#include "api/routes/quote_text.h"
#include "api/routes/restore_outlook.h"
#include "core/base/hash.h"
#include "core/base/proto_json.h"
#include "core/events/event.pb.h"
#include "core/model/request.h"
#include "core/model/rule_names.h"
#include "reconcilers/preview/consequences.h"
#include "reconcilers/preview/data_moved.h"
#include "reconcilers/rollout/upgrade_obstacles.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;

std::unexpected<Error> no_answer() {
  return fail(ErrorCode::kDeadlineExceeded,
              "the controller did not answer in time; the change may still be made: repeat it with the same "
              "Idempotency-Key to get the result",
              "", "answer_timeout");
}

bool erase_secrets(boost::json::value& value) {
  bool has_erased = false;
  if (auto* items = value.if_array()) {
    for (auto& item : *items) has_erased = erase_secrets(item) || has_erased;
  } else if (auto* members = value.if_object()) {
    for (auto& [name, member] : *members) {
      const bool is_secret = name == "password" || name == "sasl_password" || name == "secret";
      if (is_secret) member = nullptr;
      has_erased = is_secret || erase_secrets(member) || has_erased;
    }
  }
  return has_erased;
}

/// The same key with another method, path or body is another request.
std::string body_hash_of(const Call& call, const std::string& body) {
  return to_bytes(blake2b_256(call.request().method + "\n" + call.target.path + "\n" + without_secrets(body)));
}

std::string without_white_space(const std::string& body) {
  if (body.find_first_of(" \t\r\n") == std::string::npos) return body;
  const auto value = parse_json(body);
  return value ? json::serialize(*value) : body;
}

asio::awaitable<Result<loop::Preview>> preview(const Call& call, loop::Submission submission) {
  using Answer = Result<loop::Preview>;
  std::function<void(std::function<void(Answer)>)> start = [&front = call.foundation.front,
                                                            &submission](std::function<void(Answer)> answer) {
    front.preview(std::move(submission), std::move(answer));
  };
  co_return co_await ask_in_share(call.exchange, call.foundation.shares->previews, std::move(start),
                                  "the controller did not answer in time; a preview changes nothing");
}

/// Elasticsearch is asked only when the figures need it.
asio::awaitable<Result<reconcile::Observation>> look_at_stores(const Call& call, std::string cluster,
                                                               const model::Request& request) {
  if (!reconcile::moves_what_nodes_keep(request)) co_return fail(ErrorCode::kUnavailable, "");
  reconcile::Questions questions;
  questions.stores = true;
  co_return co_await look_at(call, std::move(cluster), std::move(questions));
}

bool has_single_copies(const reconcile::Observation& seen) {
  const auto is_single = [](const reconcile::IndexInfo& index) { return index.open && index.replicas == 0; };
  return std::ranges::any_of(seen.indices, is_single) || (seen.health.data_nodes() == 1 && !seen.indices.empty());
}

bool is_queued(const loop::Preview& previewed) {
  return previewed.cluster != nullptr &&
         std::ranges::count(previewed.cluster->queued_operations(), previewed.events.front().operation_id()) > 0;
}

/// A queued change of size often corrects one that does not fit, so it is judged as if it began now.
asio::awaitable<json::object> fit_of(const Call& call, std::shared_ptr<const state::Cluster> before,
                                     const loop::Preview& previewed, const model::Request& request, bool is_single) {
  std::shared_ptr<const state::Cluster> after = previewed.cluster;
  if (is_queued(previewed) && !model::runs_alongside(request)) {
    if (!request.has_scale() && !request.has_resize()) co_return unknown_fit("it waits for another operation");
    auto changed = std::make_shared<state::Cluster>(*after);
    for (model::NodeGroup& group : *changed->mutable_spec()->mutable_node_groups()) {
      if (group.name() == request.scale().group()) group.set_count(request.scale().count());
      if (group.name() != request.resize().group()) continue;
      if (request.resize().count() != 0) group.set_count(request.resize().count());
      group.mutable_resources()->MergeFrom(request.resize().resources());
    }
    after = std::move(changed);
  }
  co_return co_await preview_fit(call, std::move(before), std::move(after), is_single);
}

json::object data_json(const reconcile::DataMoved& moved) {
  if (!moved.unknown.empty()) return json::object{{"unknown", moved.unknown}};
  return json::object{{"moved_bytes_min", moved.least},
                      {"moved_bytes_max", moved.most},
                      {"dropped_bytes", moved.dropped},
                      {"estimated", moved.estimated},
                      {"how", moved.how}};
}

/// A plugin that cannot follow refuses an upgrade before the cluster is looked at.
bool is_of_plugins(const Error& refusal) { return refusal.rule.starts_with("plugin_"); }

/// Whoever removes the plugin wants to know what else is in the way.
Error with_other_obstacles(Error refusal, const state::Cluster& cluster, const std::string& target,
                           const reconcile::Observation& seen) {
  for (const std::string& obstacle : reconcile::upgrade_obstacles(cluster, seen, target)) {
    refusal.detail += (refusal.detail.ends_with('.') ? " " : ". ") + obstacle;
  }
  return refusal;
}

/// An operation that would be queued has no figures yet: they depend on those before it.
Result<void> add_figures(const Call& call, const state::Cluster* before, const loop::Preview& previewed,
                         const model::Request& request, json::object& object) {
  if (previewed.cluster == nullptr || is_queued(previewed)) return {};
  const auto nodes = reconcile::node_changes(before, *previewed.cluster, request);
  object["nodes"] = {{"restarted", nodes.restarted},
                     {"added", nodes.added},
                     {"removed", nodes.removed},
                     {"all_at_once", nodes.all_at_once}};
  json::object& cost = object["cost"].emplace_object();
  if (before != nullptr) {
    ESAAS_TRY(cost["before"], present_quote(call, *before));
  }
  ESAAS_TRY(cost["after"], present_quote(call, *previewed.cluster));
  return {};
}

}  // namespace

asio::awaitable<Result<json::object>> preview_operation(const Call& call, loop::Submission submission) {
  const std::string name = std::get<command::SubmitOperation>(submission.command).cluster;
  model::Request request = std::get<command::SubmitOperation>(submission.command).request;
  const auto before = call.foundation.front.cluster(name);
  auto previewed = co_await preview(call, std::move(submission));
  // The new version may refuse what is there.
  std::optional<reconcile::Observation> seen;
  if (before != nullptr && request.has_upgrade() && (previewed || is_of_plugins(previewed.error()))) {
    if (auto answer = co_await look_at(call, before->name(), {})) seen = std::move(*answer);
  }
  if (!previewed) {
    Error refusal = std::move(previewed).error();
    if (seen) refusal = with_other_obstacles(std::move(refusal), *before, request.upgrade().version(), *seen);
    co_return std::unexpected(std::move(refusal));
  }
  // With its defaults filled in.
  if (request.has_set_companion() || request.has_remove_companion() || request.has_delete_() ||
      request.has_restore_kept()) {
    request = previewed->events.front().operation_requested().request();
  }
  auto object = to_json(*previewed);
  ESAAS_CO_CHECK(add_figures(call, before.get(), *previewed, request, object));
  auto told = reconcile::consequences(before.get(), request, seen ? &*seen : nullptr);
  bool is_single = false;
  if (before != nullptr) {
    const auto stores = co_await look_at_stores(call, name, request);
    is_single = stores && has_single_copies(*stores);
    const auto moved =
        reconcile::data_moved(*before, request, stores ? &*stores : nullptr, stores ? "" : stores.error().detail);
    if (moved) {
      told.push_back(reconcile::sentence_of(*moved));
      object["data"] = data_json(*moved);
    }
  }
  if (before != nullptr && request.has_restore_snapshot()) {
    const auto outlook = co_await look_at_restore(call, name, request.restore_snapshot());
    if (outlook && !outlook->lacks.empty()) told.push_back("Check the names: " + outlook->lacks + ".");
    if (outlook && !outlook->open.empty())
      told.push_back("It would fail, because index " + outlook->open +
                     " is open. Close it first: esaas cluster indices close " + name + " " + outlook->open);
  }
  if (!told.empty()) object["consequences"] = json::array(told.begin(), told.end());
  auto fit = co_await fit_of(call, before, *previewed, request, is_single);
  object["fit"] = std::move(fit);
  co_return object;
}

Result<ChangeOptions> read_change_options(const Call& call, std::string_view also, std::string* value) {
  Query query(call.target);
  ChangeOptions options;
  options.dry_run = query.flag("dry_run");
  const std::string rehearse = query.optional_choice("rehearse", "only|never");
  if (rehearse == "only") options.rehearsal = model::REHEARSAL_ONLY;
  if (rehearse == "never") options.rehearsal = model::REHEARSAL_NONE;
  if (value != nullptr) *value = query.text(also);
  ESAAS_CHECK(query.done());
  ESAAS_TRY(options.idempotency_key, idempotency_key_of(call.request()));
  ESAAS_TRY(options.if_match, if_match_of(call.request()));
  return options;
}

std::string without_secrets(const std::string& body) {
  if (!body.contains("password") && !body.contains("secret")) return body;
  boost::json::error_code error;
  boost::json::value value = boost::json::parse(body, error);
  return erase_secrets(value) ? boost::json::serialize(value) : body;
}

loop::Submission make_submission(const Call& call, command::Command command, const ChangeOptions& options) {
  loop::Submission submission;
  submission.command = std::move(command);
  submission.caller = call.caller;
  submission.caller.method = call.request().method;
  submission.caller.url = call.request().target;
  submission.idempotency_key = options.idempotency_key;
  if (!options.idempotency_key.empty()) {
    const std::string& body = call.request().body;
    const std::string compact = without_white_space(body);
    submission.body_hash = body_hash_of(call, compact);
    if (compact != body) submission.spaced_body_hash = body_hash_of(call, body);
  }
  return submission;
}

asio::awaitable<Result<std::vector<Result<loop::Accepted>>>> submit_all(const Call& call,
                                                                        std::vector<loop::Submission> submissions) {
  using Answers = std::vector<Result<loop::Accepted>>;
  std::function<void(std::function<void(Answers)>)> start = [&front = call.foundation.front,
                                                             &submissions](std::function<void(Answers)> answer) {
    front.submit(std::move(submissions), std::move(answer));
  };
  auto answers = co_await call.exchange->ask<Answers>(std::move(start), call.foundation.limits.answer_timeout);
  if (!answers) co_return no_answer();
  co_return std::move(*answers);
}

asio::awaitable<Result<loop::Accepted>> submit(const Call& call, loop::Submission submission) {
  std::vector<loop::Submission> one;
  one.push_back(std::move(submission));
  ESAAS_CO_TRY(auto answers, co_await submit_all(call, std::move(one)));
  if (answers.size() != 1) co_return fail(ErrorCode::kInternal, "the controller gave no answer");
  co_return std::move(answers.front());
}

void append_accepted(const loop::Accepted& accepted, std::string_view cluster, std::string& out) {
  // Operation ids and cluster names hold nothing that JSON would escape.
  out.append("{\"operation_id\":\"").append(accepted.operation_id);
  if (!cluster.empty()) out.append("\",\"cluster\":\"").append(cluster);
  out.append("\",\"seq\":").append(std::to_string(accepted.seq));
  out.append(",\"revision\":").append(std::to_string(accepted.revision));
  if (accepted.replayed) out.append(",\"replayed\":true");
  out += '}';
}

json::object to_json(const loop::Preview& preview) {
  json::object object{{"dry_run", true}};
  auto& events = object["events"].emplace_array();
  for (const auto& event : preview.events) events.push_back(present(event));
  auto& next = object["next"].emplace_array();
  for (const auto& event : preview.next) next.push_back(present(event));
  auto& holds = object["holds"].emplace_array();
  for (const auto& hold : preview.holds) {
    // A dry run has no offers for a rehearsal, and has applied nothing that could be seen.
    if (hold.rule() == "rehearsal_waits_for_room" || hold.why().ends_with("it is seen in the cluster.")) continue;
    holds.emplace_back(esaas::to_json(hold)).as_object()["blocked_by"] = model::block_name(hold.rule());
  }
  return object;
}

asio::awaitable<Result<http::Response>> answer_preview(const Call& call, loop::Submission submission) {
  ESAAS_CO_TRY(const auto previewed, co_await preview(call, std::move(submission)));
  json::object object = to_json(previewed);
  if (!previewed.events.empty() && previewed.events.front().has_evacuation_began())
    co_await add_evacuation(call, previewed.events.front().evacuation_began().agent_id(), object);
  co_return http::json_response(object);
}

http::Response answer_accepted(json::object answer, const loop::Accepted& accepted) {
  answer["seq"] = accepted.seq;
  auto response = http::json_response(answer, 202);
  if (accepted.replayed) response.headers.emplace_back("Idempotency-Replayed", "true");
  return response;
}

asio::awaitable<Result<http::Response>> answer_change(Call& call, command::Command command,
                                                      const ChangeOptions& options, json::object answer) {
  auto submission = make_submission(call, std::move(command), options);
  if (options.dry_run) co_return co_await answer_preview(call, std::move(submission));
  ESAAS_CO_TRY(const auto accepted, co_await submit(call, std::move(submission)));
  co_return answer_accepted(std::move(answer), accepted);
}

asio::awaitable<Result<http::Response>> submit_operation(const Call& call, ChangeOptions options,
                                                         command::SubmitOperation operation) {
  const auto& request = call.request();
  const std::string cluster = operation.cluster;
  operation.method = request.method;
  operation.url = request.target;
  operation.if_match = options.if_match;
  if (options.rehearsal != model::REHEARSAL_UNSPECIFIED) operation.request.set_rehearsal(options.rehearsal);
  auto submission = make_submission(call, std::move(operation), options);
  if (options.dry_run) {
    ESAAS_CO_TRY(const json::object previewed, co_await preview_operation(call, std::move(submission)));
    co_return http::json_response(previewed);
  }
  ESAAS_CO_TRY(const auto accepted, co_await submit(call, std::move(submission)));
  http::Response response;
  response.status = 202;
  append_accepted(accepted, cluster, response.body);
  response.headers.emplace_back("Location", "/v1/operations/" + accepted.operation_id);
  response.headers.emplace_back("ETag", '"' + std::to_string(accepted.revision) + '"');
  if (accepted.replayed) response.headers.emplace_back("Idempotency-Replayed", "true");
  co_return response;
}

asio::awaitable<Result<http::Response>> refuse_unless_repeated(const Call& call, ChangeOptions options, Error refusal) {
  if (!options.idempotency_key.empty() && !options.dry_run) {
    // The key is looked up before the request, which asks for nothing, is refused.
    command::SubmitOperation nothing;
    nothing.cluster = call.parameters[0];
    auto answer = co_await submit_operation(call, std::move(options), std::move(nothing));
    if (answer) co_return answer;
  }
  co_return std::unexpected(std::move(refusal));
}

}  // namespace esaas::api
