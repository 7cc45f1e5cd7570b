#include "reconcilers/engines/rest/request_answer.h"

#include <fmt/format.h>
#include <boost/json/parse.hpp>

#include <algorithm>
#include <array>

#include "core/base/json_reading.h"
#include "core/state/companions.h"
#include "core/state/contents.h"
#include "core/state/evolve_elasticsearch.h"
#include "core/state/node_files.h"
#include "reconcilers/engines/rest/errors.h"
#include "reconcilers/engines/rest/observation_parser.h"
#include "reconcilers/engines/rest/parcels.h"
#include "reconcilers/engines/rest/security.h"
#include "reconcilers/engines/rest/write_block.h"

namespace esaas::es {
namespace {

namespace json = boost::json;

/// They come with 500, and come again however often one asks.
constexpr std::array<std::string_view, 6> kRefusalsOf500 = {
    "repository_exception",        "repository_verification_exception", "snapshot_restore_exception",
    "snapshot_creation_exception", "invalid_snapshot_name_exception",   "settings_exception"};

std::optional<json::object> object_of(std::string_view body) {
  json::error_code error;
  json::value value = json::parse({body.data(), body.size()}, error);
  if (error || !value.is_object()) return std::nullopt;
  return std::move(value.get_object());
}

bool is_error_of_a_refusal(std::string_view body) {
  const auto answer = object_of(body);
  if (!answer) return false;
  const std::string_view reason = string_at(*answer, {"error", "reason"});
  return std::ranges::count(kRefusalsOf500, string_at(*answer, {"error", "type"})) > 0 ||
         reason.contains("more than one write index") || reason.contains("don't have primary shards");
}

/// They go into the log and stay in the state for as long as somebody needs them.
constexpr std::size_t kWordsBytesMax = 2000;

std::string shortened(std::string words) {
  if (words.size() <= kWordsBytesMax) return words;
  words.resize(kWordsBytesMax);
  return words + "...";
}

/// What Elasticsearch says was wrong, with the reason at the bottom of it: the one at the top is often only "failed".
std::string words_of(std::string_view body) {
  std::string words = reason_of_error(body);
  if (words.size() > kWordsBytesMax) return words;  // the rest would be cut off, and the search below is quadratic
  const auto answer = object_of(body);
  const json::object* deepest = answer ? json_at(*answer, {"error"}).if_object() : nullptr;
  for (const json::object* next = deepest; next != nullptr; next = json_at(*next, {"caused_by"}).if_object())
    deepest = next;
  const std::string_view text = deepest == nullptr ? "" : string_at(*deepest, {"reason"});
  if (words.find(text) == std::string::npos) words += ": " + std::string(text);
  return words;
}

bool is_refused(const RequestAnswer& answer) {
  if (answer.status >= 400 && answer.status < 500) return answer.status != 429 && answer.status != 408;
  return answer.status == 500 && is_error_of_a_refusal(answer.body);
}

/// Engines take a user's definition apart without checking its shape, so any Java exception may come with 500. The
/// errors that another try can cure are those between nodes.
bool is_refused_content(const RequestAnswer& answer) {
  constexpr std::array kPassing{"node_",   "master", "transport",   "connect",
                                "timeout", "commit", "interrupted", "memory"};
  const auto body = answer.status == 500 ? object_of(answer.body) : std::nullopt;
  const std::string_view type = body ? string_at(*body, {"error", "type"}) : "";
  return !type.empty() && std::ranges::none_of(kPassing, [&](const char* word) { return type.contains(word); });
}

bool is_unacknowledged(const json::object& answer) { return json_at(answer, {"acknowledged"}) == false; }

/// Whether `settings`, flat or nested, has the key.
bool has_setting(const json::object& settings, std::string_view key) {
  if (settings.contains({key.data(), key.size()})) return true;
  for (auto dot = key.find('.'); dot != std::string_view::npos; dot = key.find('.', dot + 1)) {
    const json::object* nested = json_at(settings, {key.substr(0, dot)}).if_object();
    if (nested != nullptr && has_setting(*nested, key.substr(dot + 1))) return true;
  }
  return false;
}

/// What became of the settings that were sent with a value.
struct Echo {
  std::string left_out;  ///< those that are not in the answer
  bool some_taken = false;
};

Echo echo_of(std::string_view request_body, const json::object& answer) {
  Echo echo;
  const auto sent = object_of(request_body);
  if (!sent) return echo;
  for (const std::string_view scope : {"persistent", "transient"}) {
    const json::object* settings = json_at(*sent, {scope}).if_object();
    if (settings == nullptr) continue;
    const json::object* taken = json_at(answer, {scope}).if_object();
    for (const auto& [key, value] : *settings) {
      const std::string_view name(key.data(), key.size());
      if (value.is_null()) continue;
      if (taken != nullptr && has_setting(*taken, name)) {
        echo.some_taken = true;
      } else {
        echo.left_out += (echo.left_out.empty() ? "" : ", ") + std::string(name);
      }
    }
  }
  return echo;
}

std::string why_ignored(const Echo& echo) {
  return "Elasticsearch answered 200 and ignored " + echo.left_out +
         ": no such setting can be changed while the cluster runs, or the value is not valid." +
         (echo.some_taken ? " The other settings were applied." : "");
}

/// Copies of shards that did not do what the rest did (a flush, a refresh); empty when all did, or none is told of.
std::string failed_copies(const json::object& answer) {
  const std::int64_t failed = number_at(answer, {"_shards", "failed"});
  return failed == 0 ? std::string() : fmt::format("{} shard copies failed.", failed);
}

}  // namespace

Result<std::string_view> body_of(const Result<RequestAnswer>& answer) {
  if (!answer) return std::unexpected(answer.error());
  if (answer->status == 200) return answer->body;
  return fail(ErrorCode::kUnavailable, fmt::format("status {}: {}", answer->status, reason_of_error(answer->body)));
}

std::optional<Verdict> judge(const RequestAnswer& answer, const state::ElasticsearchRequest& request) {
  if (request.purpose() == state::kReloadNodeFiles) return judge_reload(answer);
  const bool removes = request.purpose() == state::kTidyNodeFiles || request.purpose() == kRemoveUser ||
                       request.purpose() == kRemoveUserRole || request.purpose() == state::kRevokeCompanion ||
                       request.purpose() == state::kLifecycleDelete || request.purpose() == state::kRemoveContent;
  if (answer.status == 404 && (removes || is_index_block(request.path()))) return Verdict{true, {}};
  // The answer has a reason for each shard, and the one that matters could be cut off.
  if (answer.status == 409 && kind_of_error(answer.body) == ErrorKind::kWritesAreRunning)
    return Verdict{false, "ongoing operations on a shard"};
  if (is_refused(answer) || (request.purpose() == "put_content" && is_refused_content(answer)))
    return Verdict{false, shortened(words_of(answer.body))};
  if (answer.status < 200 || answer.status >= 300) return std::nullopt;
  const auto body = object_of(answer.body);
  if (!body) return Verdict{true, {}};
  if (is_unacknowledged(*body)) return std::nullopt;
  if (request.path().starts_with("/_cluster/settings")) {
    const Echo echo = echo_of(request.body(), *body);
    if (!echo.left_out.empty()) return Verdict{false, why_ignored(echo)};
  }
  return Verdict{true, failed_copies(*body)};
}

Result<void> check_put(const RequestAnswer& answer, std::string_view request_body) {
  if (answer.status >= 200 && answer.status < 300) {
    const auto body = object_of(answer.body);
    if (!body) return {};
    if (is_unacknowledged(*body)) {
      return fail(ErrorCode::kUnavailable, "Not all nodes have acknowledged the setting in time.");
    }
    const Echo echo = body->contains("persistent") ? echo_of(request_body, *body) : Echo{};
    if (echo.some_taken || echo.left_out.empty()) return {};
    return fail(ErrorCode::kInvalidArgument, why_ignored(echo));
  }
  return fail(is_refused(answer) ? ErrorCode::kInvalidArgument : ErrorCode::kUnavailable,
              fmt::format("Elasticsearch answered {}: {}", answer.status, shortened(words_of(answer.body))));
}

}  // namespace esaas::es
