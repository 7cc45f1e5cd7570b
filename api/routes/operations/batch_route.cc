// POST /v1/operations/batch: many operations in one body, decided in order and made durable together; one answer per
// item, in order. Each stands alone: one refused does not refuse the others.

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <optional>

#include "api/http/problem.h"
#include "api/routes/body.h"
#include "api/routes/handlers.h"
#include "api/routes/operations/operation_body.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "core/base/hash.h"
#include "core/commands/validate_group.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;

/// The controller decides a slice at once, and compiles its patterns for that. Other work goes on between two slices.
constexpr int kSliceInstructions = 250'000;

/// A preview may ask its cluster, and all are made one after the other.
constexpr std::size_t kPreviewedMax = 100;

using Results = std::vector<Result<loop::Accepted>>;

/// Items that are submitted together.
struct Slice {
  std::vector<loop::Submission> submissions;
  std::vector<std::size_t> indexes;  ///< of the submissions among the items
  std::vector<model::Request::KindCase> kinds;
};

/// An item is what it would be as a POST /v1/operations of its own, with two headers as members.
Result<loop::Submission> read_item(const Call& call, json::value& value) {
  auto* object = value.if_object();
  if (object == nullptr) return fail(ErrorCode::kInvalidArgument, "must be an object", "", "type");
  loop::Submission submission;
  const bool has_key = object->contains("idempotency_key");
  ESAAS_TRY(submission.idempotency_key, take_text(*object, "idempotency_key"));
  if (has_key) {
    ESAAS_CHECK(check_idempotency_key(submission.idempotency_key, "idempotency_key"));
    submission.body_hash = to_bytes(blake2b_256("batch\n" + without_secrets(json::serialize(*object))));
  }
  ESAAS_TRY(auto if_match, take_number(*object, "if_match"));
  ESAAS_TRY(auto reason, take_text(*object, "reason", kReasonLengthMax));
  ESAAS_TRY(auto operation,
            read_operation(*object, call.caller, "cluster, request, reason, idempotency_key, if_match"));
  operation.if_match = if_match;
  operation.reason = std::move(reason);
  operation.method = call.request().method;
  operation.url = call.request().target;
  submission.command = std::move(operation);
  submission.caller = call.caller;
  submission.caller.emergency = emergency_of(call.request());
  return submission;
}

/// What a header says of one operation, the items of a batch say as members.
Result<void> refuse_headers(const http::Request& request) {
  const auto refuse = [](const std::string& header, const std::string& member) {
    return fail(ErrorCode::kInvalidArgument, "a batch has a member " + member + " per item, not the header " + header,
                header, member + "_per_item");
  };
  if (request.has_idempotency_key) return refuse("Idempotency-Key", "idempotency_key");
  if (!request.if_match.empty()) return refuse("If-Match", "if_match");
  if (!request.reason.empty()) return refuse("X-Reason", "reason");
  return {};
}

Result<json::array> read_batch(const Call& call) {
  ESAAS_CHECK(refuse_headers(call.request()));
  ESAAS_TRY(auto object, read_object(call.request()));
  const auto found = object.find("operations");
  if (found == object.end() || !found->value().is_array()) {
    return fail(ErrorCode::kInvalidArgument, "operations: an array of operations is missing", "operations", "required");
  }
  json::array items = std::move(found->value().get_array());
  object.erase(found);
  ESAAS_CHECK(refuse_rest(object, "operations"));
  const auto most = call.foundation.limits.batch_operations_max;
  if (items.empty() || items.size() > most) {
    return fail(ErrorCode::kInvalidArgument, "operations: send 1 to " + std::to_string(most) + " at once", "operations",
                "batch_operations_max");
  }
  return items;
}

/// The controller speaks of the headers of one operation; in a batch they are members.
void name_in_item(Error& error, model::Request::KindCase kind) {
  name_in_body(error, kind);
  if (error.field == "Idempotency-Key") error.field = "idempotency_key";
  if (error.field == "If-Match") error.field = "if_match";
}

void append_success(const loop::Accepted& accepted, std::string& out) {
  out += "{\"status\":202,\"accepted\":";
  append_accepted(accepted, "", out);
}

void append_success(const json::object& preview, std::string& out) {
  out.append("{\"status\":200,\"preview\":").append(json::serialize(preview));
}

void append_problem(Error error, std::size_t index, std::string& out) {
  const auto path = "operations[" + std::to_string(index) + "]";
  error.field = error.field.empty() ? path : path + "." + error.field;
  out.append("{\"status\":").append(std::to_string(http::status_of(error)));
  out.append(",\"problem\":").append(http::problem_json(error, {}));
}

template <typename Success>
http::Response batch_response(const std::vector<Result<Success>>& results) {
  http::Response response;
  response.body.reserve(results.size() * 96);
  response.body = "{\"results\":[";
  for (std::size_t i = 0; i < results.size(); ++i) {
    if (i > 0) response.body += ',';
    if (results[i]) {
      append_success(*results[i], response.body);
    } else {
      append_problem(results[i].error(), i, response.body);
    }
    response.body += '}';
  }
  response.body += "]}";
  return response;
}

/// Nothing: all were taken.
std::optional<Error> refused_part(const Results& results) {
  const auto is_refused = [](const auto& result) { return !result.has_value(); };
  const auto first = std::ranges::find_if(results, is_refused);
  if (first == results.end()) return std::nullopt;
  Error error = first->error();
  error.detail = std::to_string(std::ranges::count_if(results, is_refused)) + " of " + std::to_string(results.size()) +
                 " operations were refused, the first (operations[" + std::to_string(first - results.begin()) +
                 "]): " + error.detail;
  return error;
}

/// Reads the items from `next` on until the slice is full. One that cannot be read has its result at once.
Slice read_slice(const Call& call, json::array& items, std::size_t& next, Results& results) {
  Slice slice;
  for (int instructions = 0; next < items.size() && instructions < kSliceInstructions; ++next) {
    auto submission = read_item(call, items[next]);
    if (!submission) {
      results[next] = std::unexpected(std::move(submission).error());
      continue;
    }
    const model::Request& request = std::get<command::SubmitOperation>(submission->command).request;
    instructions += command::pattern_instructions(request);
    slice.kinds.push_back(request.kind_case());
    slice.submissions.push_back(std::move(*submission));
    slice.indexes.push_back(next);
  }
  return slice;
}

asio::awaitable<Result<void>> submit_slice(const Call& call, Slice& slice, Results& results) {
  if (slice.indexes.empty()) co_return Result<void>{};
  ESAAS_CO_TRY(auto answers, co_await submit_all(call, std::move(slice.submissions)));
  if (answers.size() != slice.indexes.size())
    co_return fail(ErrorCode::kInternal, "the controller gave too few answers");
  for (std::size_t i = 0; i < answers.size(); ++i) {
    if (!answers[i]) name_in_item(answers[i].error(), slice.kinds[i]);
    results[slice.indexes[i]] = std::move(answers[i]);
  }
  co_return Result<void>{};
}

asio::awaitable<Result<json::object>> preview_item(const Call& call, json::value& item) {
  ESAAS_CO_TRY(auto submission, read_item(call, item));
  const auto kind = std::get<command::SubmitOperation>(submission.command).request.kind_case();
  auto previewed = co_await preview_operation(call, std::move(submission));
  if (!previewed) name_in_item(previewed.error(), kind);
  co_return previewed;
}

/// Each item as if it were the only one.
asio::awaitable<Result<http::Response>> preview_batch(const Call& call, json::array& items) {
  if (items.size() > kPreviewedMax) {
    co_return fail(ErrorCode::kInvalidArgument,
                   "operations: a dry run takes at most " + std::to_string(kPreviewedMax) + " at once", "operations",
                   "batch_operations_max");
  }
  std::vector<Result<json::object>> previews;
  for (json::value& item : items) previews.push_back(co_await preview_item(call, item));
  co_return batch_response(previews);
}

}  // namespace

Answer submit_batch(Call& call) {
  Query query(call.target);
  const bool is_dry_run = query.flag("dry_run");
  ESAAS_CO_CHECK(query.done());
  ESAAS_CO_TRY(auto items, read_batch(call));
  if (is_dry_run) co_return co_await preview_batch(call, items);
  Results results(items.size());
  for (std::size_t next = 0; next < items.size();) {
    Slice slice = read_slice(call, items, next, results);
    // Such a failure leaves the outcome of the batch unknown, whichever slice it meets.
    ESAAS_CO_CHECK(co_await submit_slice(call, slice, results));
  }
  call.refused_part = refused_part(results);
  co_return batch_response(results);
}

}  // namespace esaas::api
