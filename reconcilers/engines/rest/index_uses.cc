#include "reconcilers/engines/rest/index_uses.h"

#include <algorithm>

#include "core/model/capabilities.h"
#include "reconcilers/engines/rest/json_reading.h"

namespace esaas::es {
namespace {

namespace json = boost::json;

std::uint64_t amount_at(const json::value& from, JsonPath path) {
  // No sum of such figures overflows.
  return static_cast<std::uint64_t>(std::clamp<std::int64_t>(number_at(from, path), 0, std::int64_t{1} << 48));
}

}  // namespace

std::string index_stats_path(std::string_view version) {
  return std::string(
             "/_stats/docs,store,segments,indexing,merge?filter_path=indices.*.primaries.docs.count,"
             "indices.*.primaries.store.size_in_bytes,indices.*.primaries.segments.count,"
             "indices.*.primaries.indexing.index_total,indices.*.primaries.indexing.delete_total,"
             "indices.*.primaries.merges.current") +
         (can::kHiddenIndices.contains(version) ? "&expand_wildcards=open,hidden" : "");
}

std::string managed_indices_path(std::string_view version) {
  return std::string(can::kSecurityPlugin.contains(version) ? "/_plugins" : "/_opendistro") +
         "/_ism/explain?size=10000&filter_path=total_managed_indices,*.policy_id";
}

Result<IndexUses> parse_index_stats(std::string_view body) {
  // 2.x leaves out even the braces when the filter leaves nothing.
  ESAAS_TRY(const json::value answer, parse_object(body.empty() ? "{}" : body));
  IndexUses uses;
  for (const auto& [name, value] : object_at(answer, {"indices"})) {
    const json::value& sums = json_at(value, {"primaries"});
    uses[std::string(name)] = {
        .bytes = amount_at(sums, {"store", "size_in_bytes"}),
        .documents = amount_at(sums, {"docs", "count"}),
        .segments = amount_at(sums, {"segments", "count"}),
        .writes = amount_at(sums, {"indexing", "index_total"}) + amount_at(sums, {"indexing", "delete_total"}),
        .is_merging = amount_at(sums, {"merges", "current"}) > 0};
  }
  return uses;
}

Result<void> add_write_aliases(std::string_view body, IndexUses& uses) {
  ESAAS_TRY(const json::value answer, parse_object(body.empty() ? "{}" : body));
  for (const auto& [index, value] : answer.get_object()) {
    for (const auto& [alias, properties] : object_at(value, {"aliases"})) {
      if (is_true(properties, {"is_write_index"})) uses[std::string(index)].write_aliases.emplace_back(alias);
    }
  }
  return {};
}

Result<void> add_managed_indices(std::string_view body, IndexUses& uses) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  std::int64_t listed = 0;
  for (const auto& [index, value] : answer.get_object()) {
    if (!value.is_object()) continue;
    uses[std::string(index)].is_managed = true;
    ++listed;
  }
  if (listed < number_at(answer, {"total_managed_indices"}, INT64_MAX))
    return bad("not all managed indices are listed");
  return {};
}

Result<Time> parse_engine_time(std::string_view body) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  const json::object& nodes = object_at(answer, {"nodes"});
  const std::int64_t ms = nodes.empty() ? 0 : number_at(nodes.begin()->value(), {"timestamp"});
  if (ms <= 0 || ms > kLatestMs) return bad("\"timestamp\" is missing");
  return from_us(ms * 1000);
}

}  // namespace esaas::es
