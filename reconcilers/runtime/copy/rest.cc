#include "reconcilers/runtime/copy/rest.h"

#include <algorithm>
#include <cctype>
#include <chrono>
#include <thread>

#include "core/base/backoff.h"
#include "core/base/hash.h"
#include "core/base/text.h"
#include "core/model/engine.h"

namespace esaas::copy {

std::string escaped(std::string_view text) {
  std::string result;
  for (const char c : text) {
    const bool plain = std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_' || c == '.';
    result += plain ? std::string(1, c) : "%" + to_hex({&c, 1});
  }
  return result;
}

std::string path_of(std::string_view index, std::string_view rest) {
  return std::string("/").append(escaped(index)).append(rest);
}

std::string digest_of(std::string_view text) { return to_hex(to_bytes(blake2b_256(text)).substr(0, 16)); }

Result<std::string> ask_text(const Side& side, const std::string& method, const std::string& path, std::string body) {
  return body_of(side, method, path, side.request(method, path, std::move(body)));
}

Result<std::string> body_of(const Side& side, const std::string& method, const std::string& path,
                            Result<es::RequestAnswer> outcome) {
  ESAAS_TRY(auto answer, std::move(outcome));
  if (answer.status / 100 == 2) return std::move(answer.body);
  const Json json = parse_json(answer.body).value_or(Json());
  const std::string type = text_at(json, {"error", "type"});
  ErrorCode code = answer.status == 404 ? ErrorCode::kNotFound : ErrorCode::kUnavailable;
  // An index may exist because the request was sent twice, and a snapshot ends by itself.
  if (answer.status == 400 && !type.contains("already_exists") && !type.contains("in_progress")) {
    code = ErrorCode::kInvalidArgument;
  }
  return fail(code, model::engine_title(side.version) + " answered " + std::to_string(answer.status) + " to " + method +
                        " " + path.substr(0, path.find('?')) + ": " +
                        to_valid_utf8(text_at(json, {"error", "reason"}).substr(0, 300)));
}

Result<Json> ask(const Side& side, const std::string& method, const std::string& path, const Json& body) {
  ESAAS_TRY(const auto text, ask_text(side, method, path, text_at(body)));
  ESAAS_TRY(Json json, parse_json(text));
  if (text_at(json, {"acknowledged"}) == "false" || number_at(json, {"_shards", "failed"}) > 0) {
    return fail(ErrorCode::kUnavailable, "not all nodes or shards answered " + method + " " + path);
  }
  return json;
}

Result<Json> ask_if_there(const Side& side, const std::string& method, const std::string& path, const Json& body) {
  auto answer = ask(side, method, path, body);
  if (failed_with(answer, ErrorCode::kNotFound)) return Json();
  return answer;
}

Result<void> check_whole(const Json& answer, const std::string& index) {
  const Json& shards = json_at(answer, {"_shards"});
  if (is_true(answer, {"timed_out"}) || number_at(shards, {"failed"}) > 0 ||
      number_at(shards, {"successful"}) < number_at(shards, {"total"}, 1)) {
    return fail(ErrorCode::kUnavailable, "not all shards of " + index + " answered");
  }
  return {};
}

std::unexpected<Error> refuse_index(const std::string& index, const std::string& why) {
  return fail(ErrorCode::kInvalidArgument, "index " + index + " cannot be copied: " + why, {}, "index_can_be_copied");
}

void back_off(int attempt) {
  std::this_thread::sleep_for(
      doubled(std::chrono::milliseconds{20}, static_cast<std::uint32_t>(attempt), std::chrono::milliseconds{640}));
}

}  // namespace esaas::copy
