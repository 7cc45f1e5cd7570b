// The routes of ContentRoutes that read and write documents.

#include <algorithm>
#include <ranges>

#include "core/model/capabilities.h"
#include "tests/simulation/copies/content_routes.h"
#include "tests/simulation/copies/searches.h"

namespace esaas::simulation {
namespace {

using copy::Array;
using copy::Json;
using copy::Object;

/// The one that the preference of a search names.
std::optional<std::uint32_t> preferred_shard(std::string_view target) {
  constexpr std::string_view kPreference = "preference=_shards%3a";
  const std::size_t at = target.find(kPreference);
  if (at == std::string_view::npos) return std::nullopt;
  return static_cast<std::uint32_t>(std::stoul(std::string(target.substr(at + kPreference.size()))));
}

Object shards_asked(const ElectedCluster& cluster, const StoredIndex& index, std::optional<std::uint32_t> only) {
  int total = 0;
  int failed = 0;
  for (std::uint32_t shard = 0; shard < index.shards.size(); ++shard) {
    if (only && *only != shard) continue;
    ++total;
    if (primary_of(cluster, index.name, shard).empty()) ++failed;
  }
  return Object{{"total", total}, {"successful", total - failed}, {"failed", failed}};
}

Object document_json(const StoredIndex& index, const std::string& id, const StoredDocument& document,
                     const std::string& version, bool with_source) {
  Object json{{"_id", id}, {"_type", index.type}, {"_version", document.version}};
  if (can::kSequenceNumbers.contains(version)) json["_seq_no"] = document.sequence;
  if (with_source) json["_source"] = document.source;
  return json;
}

Array take_page(std::vector<Json>& hits, std::size_t size) {
  Array page;
  for (; page.size() < size && !hits.empty(); hits.pop_back()) page.push_back(std::move(hits.back()));
  return page;
}

Object statistics_of(const StoredShard& shard, const std::string& node) {
  return Object{
      {"routing", Object{{"primary", true}, {"state", "STARTED"}, {"node", node}}},
      {"indexing", Object{{"index_total", shard.operations - shard.deletes}, {"delete_total", shard.deletes}}},
      {"seq_no", Object{{"max_seq_no", shard.operations - 1}, {"global_checkpoint", shard.operations - 1}}}};
}

}  // namespace

HttpAnswer ContentRoutes::about_documents(const Call& call, StoredIndex& index) {
  const std::string& verb = call.path[1];
  if (verb == "_bulk") return bulk(call, index);
  if (index.is_closed)
    return error_answer(can::kMappingTypes.contains(call.version) ? 403 : 400, "index_closed_exception");
  if (verb == "_stats") return statistics(call);
  if (verb == "_mget") return look_up(call, index);
  if (verb == "_search") return search(call, index);
  // As for a user without that privilege: a search of this model can prefer only one shard.
  if (verb == "_search_shards") return error_answer(403, "security_exception");
  const auto shard = preferred_shard(call.request.target);
  Object answer{{"_shards", shards_asked(call.cluster, index, shard)}};
  if (verb == "_count") answer["count"] = find_hits(index, shard, json_at(call.body, {"query"})).size();
  return verb == "_count" || verb == "_refresh" ? json_answer(answer) : unknown(call);
}

HttpAnswer ContentRoutes::statistics(const Call& call) {
  Object indices;
  for (const auto& [name, index] : call.stored.indices) {
    if (index.is_closed || !call.names(name)) continue;
    Object shards;
    for (std::uint32_t shard = 0; shard < index.shards.size(); ++shard) {
      const std::string node = primary_of(call.cluster, name, shard);
      if (!node.empty())
        shards[std::to_string(shard)].emplace_array().push_back(statistics_of(index.shards[shard], node));
    }
    indices[name].emplace_object()["shards"] = std::move(shards);
  }
  Object answer;
  answer["indices"] = std::move(indices);
  return json_answer(answer);
}

HttpAnswer ContentRoutes::search(const Call& call, const StoredIndex& index) {
  const auto shard = preferred_shard(call.request.target);
  const std::vector<Hit> found = find_hits(index, shard, json_at(call.body, {"query"}));
  Scroll rest{index.name, {}, static_cast<std::size_t>(number_at(call.body, {"size"}))};
  const bool with_source = is_true(call.body, {"_source"});
  for (const Hit hit : found | std::views::reverse) {
    if (rest.page > 0) rest.hits.emplace_back(document_json(index, hit->first, hit->second, call.version, with_source));
  }
  Object answer{{"_shards", shards_asked(call.cluster, index, shard)},
                {"aggregations", aggregate(found, object_at(call.body, {"aggs"}))}};
  Object& hits = answer["hits"].emplace_object();
  hits["total"] = found.size();
  hits["hits"] = take_page(rest.hits, rest.page);
  if (call.request.target.contains("scroll=")) {
    const std::string id = std::to_string(++scrolls_made_);
    answer["_scroll_id"] = id;
    scrolls_[id] = std::move(rest);
  }
  return json_answer(answer);
}

HttpAnswer ContentRoutes::scroll(const Call& call) {
  if (call.request.method == "DELETE") {
    for (const Json& id : array_at(call.body, {"scroll_id"})) scrolls_.erase(text_at(id));
    return json_answer({});
  }
  const auto open = scrolls_.find(text_at(call.body, {"scroll_id"}));
  if (open == scrolls_.end() || !call.stored.indices.contains(open->second.index))
    return error_answer(404, "search_context_missing_exception");
  Object answer{{"_scroll_id", open->first},
                {"_shards", shards_asked(call.cluster, call.stored.indices.at(open->second.index), {})}};
  answer["hits"].emplace_object()["hits"] = take_page(open->second.hits, open->second.page);
  return json_answer(answer);
}

HttpAnswer ContentRoutes::look_up(const Call& call, const StoredIndex& index) {
  Object answer;
  Array& items = answer["docs"].emplace_array();
  for (const Json& address : array_at(call.body, {"docs"})) {
    const std::string id = text_at(address, {"_id"});
    Object& item = items.emplace_back(Object()).get_object();
    if (primary_of(call.cluster, index.name, index.shard_of(id)).empty()) continue;  // an error: neither found nor not
    const StoredDocument* document = index.find(id);
    if (document != nullptr)
      item = document_json(index, id, *document, call.version, call.request.target.contains("_source=true"));
    item["found"] = document != nullptr;
  }
  return json_answer(answer);
}

HttpAnswer ContentRoutes::bulk(const Call& call, StoredIndex& index) {
  std::string_view rest = call.request.body;
  const auto next_line = [&] {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(line.size() + 1);
    return copy::parse_json(line).value();
  };
  Object answer;
  Array& items = answer["items"].emplace_array();
  while (!rest.empty()) {
    const Json action = next_line();
    const std::string_view kind = action.as_object().begin()->key();
    std::optional<Json> source;
    if (kind == "index") source.emplace(next_line());
    const int status = contents_.write(call.cluster, index, text_at(action, {kind, "_id"}), source,
                                       number_at(action, {kind, "version"}));
    if (status == 200) contents_.note_copy(index.name);
    items.push_back(Object{{kind, Object{{"status", status}}}});
  }
  return json_answer(answer);
}

}  // namespace esaas::simulation
