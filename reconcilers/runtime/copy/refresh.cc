#include "reconcilers/runtime/copy/refresh.h"

#include <fmt/format.h>

#include <set>

#include "core/base/text.h"

namespace esaas::copy {
namespace {

/// Routings that are tried, for each shard. One shard is missed by all of them with a chance of about e^-30.
constexpr std::size_t kRoutingsPerShard = 30;

Result<void> refresh_copy(const Place& place, const std::string& routing, const std::string& node) {
  const std::string query = fmt::format("/doc/none?refresh=true&realtime=false&_source=false&routing={}&preference={}",
                                        routing, escaped("_only_nodes:" + node));
  ESAAS_TRY(const auto answer, place.side.request("GET", path_of(place.index, query), ""));
  if (json_at(parse_json(answer.body).value_or(Json()), {"found"}).is_bool()) return {};
  return fail(ErrorCode::kUnavailable, "index " + place.index + " is read-only, and a shard did not answer a get");
}

/// Old engines refuse a refresh under a read-only block, but a get still refreshes the copy that answers it. A get
/// finds its shard only by a routing.
Result<void> refresh_by_gets(const Place& place) {
  ESAAS_TRY(const Json all, ask(place.side, "GET", path_of(place.index, "/_search_shards")));
  const std::size_t shards = array_at(all, {"shards"}).size();
  std::set<std::int64_t> refreshed;
  for (std::size_t tried = 0; tried < shards * kRoutingsPerShard; ++tried) {
    const std::string routing = std::to_string(tried);
    ESAAS_TRY(const Json routed, ask(place.side, "GET", path_of(place.index, "/_search_shards?routing=" + routing)));
    for (const Json& copies : array_at(routed, {"shards"})) {
      if (array_at(copies).empty() || refreshed.contains(number_at(array_at(copies)[0], {"shard"}))) continue;
      for (const Json& copy : array_at(copies)) {
        if (!is_one_of(text_at(copy, {"state"}), {"STARTED", "RELOCATING"})) continue;
        ESAAS_CHECK(refresh_copy(place, routing, text_at(copy, {"node"})));
        refreshed.insert(number_at(copy, {"shard"}));
      }
    }
    if (refreshed.size() == shards) return {};
  }
  return fail(ErrorCode::kUnavailable, "index " + place.index + " is read-only, and not all its shards are started");
}

}  // namespace

Result<void> refresh(const Place& place) {
  ESAAS_TRY(const auto answer, place.side.request("POST", path_of(place.index, "/_refresh"), ""));
  const Json json = parse_json(answer.body).value_or(Json());
  if (number_at(json, {"_shards", "failed"}, 1) == 0) return {};
  if (answer.body.contains("read-only")) return refresh_by_gets(place);
  const Array& failures = array_at(json, {"_shards", "failures"});
  const std::string reason =
      failures.empty() ? text_at(json, {"error", "reason"}) : text_at(failures[0], {"reason", "reason"});
  return fail(answer.status == 404 ? ErrorCode::kNotFound : ErrorCode::kUnavailable,
              "index " + place.index + " could not be refreshed" +
                  (reason.empty() ? "" : ": " + to_valid_utf8(reason.substr(0, 300))));
}

}  // namespace esaas::copy
