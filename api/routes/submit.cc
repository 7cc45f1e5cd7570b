#include "api/routes/submit.h"

#include <boost/json/array.hpp>

#include <algorithm>
#include <boost/json/serialize.hpp>

#include "api/routes/body.h"
#include "api/routes/etag.h"
#include "api/routes/query.h"
#include "core/base/hash.h"
#include "core/base/proto_json.h"
#include "core/events/event.pb.h"
#include "store/log/event_log.h"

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

}  // namespace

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

google::protobuf::Message& declared_change(const Call& call, model::Request& request) {
  const auto* kind = model::Request::descriptor()->FindFieldByNumber(call.route->change);
  return *model::Request::GetReflection()->MutableMessage(&request, kind);
}

std::string without_secrets(const std::string& body) {
  auto value = parse_json(body);
  return value && erase_secrets(*value) ? json::serialize(*value) : body;
}

Result<ClusterChange> read_cluster_change(const Call& call, std::string_view also, std::string* value) {
  ClusterChange change;
  ESAAS_TRY(change.options, read_change_options(call, also, value));
  ESAAS_TRY(change.body, read_object(call.request()));
  change.operation.cluster = call.parameters[0];
  ESAAS_TRY(change.operation.reason, take_reason(call.request(), change.body));
  return change;
}

loop::Submission make_submission(const Call& call, command::Command command, const ChangeOptions& options) {
  loop::Submission submission;
  submission.command = std::move(command);
  submission.caller = call.caller;
  submission.caller.method = call.request().method;
  submission.caller.url = call.request().target;
  submission.caller.emergency = emergency_of(call.request());
  if (const auto resource = options.if_match ? resource_of(call) : std::nullopt)
    submission.caller.precondition = {*resource, *options.if_match};
  submission.idempotency_key = options.idempotency_key;
  if (!options.idempotency_key.empty()) {
    const std::string& body = call.request().body;
    const std::string compact = without_white_space(body);
    submission.body_hash = body_hash_of(call, body);
    if (compact != body) submission.compact_hash = body_hash_of(call, compact);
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

asio::awaitable<Result<json::array>> list_operations_of(const Call& call, loop::Accepted accepted) {
  // Each request sets the revision, so all are between the first event and that.
  std::function<Result<json::array>()> read = [&log = call.foundation.log, accepted]() -> Result<json::array> {
    json::array ids;
    ESAAS_TRY(const auto cursor, log.read(accepted.seq));
    for (std::uint64_t seq = accepted.seq; seq <= accepted.revision; ++seq) {
      ESAAS_TRY(const event::Event* event, cursor->next());
      if (event != nullptr && event->has_operation_requested()) ids.emplace_back(event->operation_requested().id());
    }
    return ids;
  };
  auto ids = co_await call.foundation.reads.run<json::array>(call.exchange, std::move(read));
  if (ids) co_return ids;
  co_return fail(ErrorCode::kDeadlineExceeded, "the change was made, but its operations could not be listed", "",
                 "answer_timeout");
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
  operation.may_change_nothing = request.verb == http::Verb::kPut;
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
