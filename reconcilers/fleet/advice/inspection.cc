#include "reconcilers/fleet/advice/inspection.h"

#include <boost/json/parse.hpp>

#include <algorithm>
#include <array>
#include <optional>

#include "core/base/json_reading.h"
#include "core/model/capabilities.h"
#include "core/model/index_origin.h"
#include "reconcilers/fleet/advice/amounts.h"

namespace esaas::advice {
namespace {

using Json = boost::json::value;

/// Flat keys of real answers are shorter than the answer.
constexpr std::size_t kKeyBytesPerByte = 8;

struct Reading {
  Inspection inspection;
  std::map<std::string, NodeFacts, std::less<>> nodes = {};
  std::map<std::string, IndexFacts, std::less<>> indices = {};
  /// What the flat keys of one answer may still have. Each repeats the names of all objects around its value.
  std::size_t key_bytes_left = 0;

  /// Null for one that was created between two answers.
  IndexFacts* index(std::string_view name) {
    const auto found = indices.find(name);
    return found == indices.end() ? nullptr : &found->second;
  }
};

/// Lists become texts with commas. False: the keys are too long, and `flat` is incomplete.
[[nodiscard]] bool flatten(const Json& value, const std::string& key, Texts& flat, Reading& reading) {
  if (key.size() > reading.key_bytes_left) return false;
  reading.key_bytes_left -= key.size();
  for (const auto& member : object_at(value)) {
    const std::string inner = (key.empty() ? key : key + ".") + std::string(member.key());
    if (!flatten(member.value(), inner, flat, reading)) return false;
  }
  if (value.is_string()) flat[key] = string_at(value);
  if (array_at(value).empty()) return true;
  std::string& list = flat[key];
  for (const Json& item : array_at(value)) list.append(list.empty() ? "" : ",").append(string_at(item));
  return true;
}

bool read_nodes(const Json& answer, Reading& reading) {
  for (const auto& member : object_at(answer, {"nodes"})) {
    const Json& from = member.value();
    const std::string name(string_at(from, {"name"}));
    NodeFacts& node = reading.nodes[name];
    node.name = name;
    const std::string host(string_at(from, {"host"}));
    node.attributes = {{"_name", name}, {"_id", std::string(member.key())}, {"_ip", host}, {"_host", host}};
    if (!flatten(json_at(from, {"attributes"}), "", node.attributes, reading)) {
      reading.nodes.clear();
      return false;
    }
    node.uptime_ms = amount_at(from, {"jvm", "uptime_in_millis"});
    node.cpu_ms = amount_at(from, {"process", "cpu", "total_in_millis"});
    node.old_gc_ms = amount_at(from, {"jvm", "gc", "collectors", "old", "collection_time_in_millis"});
    node.disk_bytes = amount_at(from, {"fs", "total", "total_in_bytes"});
    node.disk_free_bytes = amount_at(from, {"fs", "total", "available_in_bytes"});
    node.store_bytes = amount_at(from, {"indices", "store", "size_in_bytes"});
    node.translog_bytes = amount_at(from, {"indices", "translog", "size_in_bytes"});
    node.heap_bytes = amount_at(from, {"jvm", "mem", "heap_max_in_bytes"});
    node.fielddata_bytes = amount_at(from, {"indices", "fielddata", "memory_size_in_bytes"});
    node.segment_bytes = amount_at(from, {"indices", "segments", "memory_in_bytes"});
    for (const auto& one : object_at(from, {"breakers"})) node.breaker_trips += amount_at(one.value(), {"tripped"});
    node.files = amount_at(from, {"process", "open_file_descriptors"});
    node.files_max = amount_at(from, {"process", "max_file_descriptors"});
    node.scrolls = amount_at(from, {"indices", "search", "scroll_current"});
    node.queries = amount_at(from, {"indices", "search", "query_total"});
    node.writes = amount_at(from, {"indices", "indexing", "index_total"});
    for (const auto& pool : object_at(from, {"thread_pool"})) {
      (pool.key() == "search" ? node.searches_rejected : node.writes_rejected) += amount_at(pool.value(), {"rejected"});
    }
  }
  return !reading.nodes.empty();
}

bool is_read_of_indices(std::string_view key) {
  constexpr std::array kPrefixes{"routing.allocation.",
                                 "blocks.",
                                 "mapping.",
                                 "refresh_interval",
                                 "max_result_window",
                                 "auto_expand_replicas",
                                 "translog.durability",
                                 "unassigned.node_left.",
                                 "lifecycle.name"};
  return !key.contains("._tier") && !key.ends_with(model::kOriginAttribute) &&
         std::ranges::any_of(kPrefixes, [&](const char* one) { return key.starts_with(one); });
}

void note_removed_analysis(const std::string& key, const std::string& value, IndexFacts& index) {
  const bool is_chain = key.ends_with(".filter");
  if (!key.starts_with("analysis.") || !(is_chain || key.ends_with(".type") || key.ends_with(".tokenizer"))) return;
  constexpr std::array<std::string_view, 4> kRemoved{"nGram", "edgeNGram", "delimited_payload_filter",
                                                     "standard_html_strip"};
  for (const std::string_view name : split_list(value)) {
    if (std::ranges::contains(kRemoved, name) || (is_chain && name == "standard"))
      index.traits.emplace("removed_analysis", name);
  }
}

bool read_indices(const Json& answer, Reading& reading) {
  if (string_at(answer, {"cluster_name"}).empty()) return false;
  for (const auto& member : object_at(answer, {"metadata", "indices"})) {
    IndexFacts& index = reading.indices[std::string(member.key())];
    index.name = member.key();
    if (string_at(member.value(), {"state"}) == "close") index.traits.emplace("closed", "");
    Texts flat;
    if (!flatten(json_at(member.value(), {"settings", "index"}), "", flat, reading)) {
      reading.indices.clear();
      return false;
    }
    index.shards = number_in(flat["number_of_shards"]);
    index.replicas = number_in(flat["number_of_replicas"]);
    index.created_ms = number_in(flat["creation_date"]);
    index.created_version = number_in(flat["version.created"]);
    for (const auto& [key, value] : flat) {
      if (is_read_of_indices(key) && !value.empty()) index.settings.emplace(key, value);
      note_removed_analysis(key, value, index);
    }
  }
  return true;
}

/// Counts as index.mapping.total_fields.limit does: objects and multi-fields too.
/// `path` is that of `parent` with a dot, and is the same afterwards.
void read_fields(const Json& parent, std::string& path, double depth, IndexFacts& index) {
  const std::size_t size = path.size();
  for (const std::string_view list : {"properties", "fields", "runtime"}) {
    for (const auto& field : object_at(parent, {list})) {
      path += field.key();
      ++index.fields;
      if (list == "properties") index.depth = std::max(index.depth, depth);
      if (string_at(field.value(), {"type"}) == "nested") ++index.nested;
      if (json_at(field.value(), {"fielddata"}) == true) index.traits.try_emplace("fielddata", path);
      if (!json_at(field.value(), {"boost"}).is_null() && !index.traits.contains("removed_mapping"))
        index.traits.emplace("removed_mapping", "boost on " + path);
      path += '.';
      read_fields(field.value(), path, depth + 1, index);
      path.resize(size);
    }
  }
}

bool read_mappings(const Json& answer, Reading& reading) {
  for (const auto& member : object_at(answer, {"metadata", "indices"})) {
    IndexFacts* index = reading.index(member.key());
    if (index == nullptr) continue;
    for (const auto& type : object_at(member.value(), {"mappings"})) {
      if (type.key() == "_default_") continue;
      const Json& mapping = type.value();
      ++index->types;
      std::string path;
      read_fields(mapping, path, 1, *index);
      if (json_at(mapping, {"_source", "enabled"}) == false) index->traits.emplace("no_source", "");
      if (json_at(mapping, {"_parent"}).is_object()) index->traits.emplace("removed_mapping", "_parent");
      for (const std::string name : {"_ttl", "_timestamp", "_all"}) {
        if (json_at(mapping, {name, "enabled"}) == true) index->traits.emplace("removed_mapping", name);
      }
    }
  }
  return !string_at(answer, {"cluster_name"}).empty();
}

bool read_shards(const Json& answer, Reading& reading) {
  for (const Json& copy : array_at(answer)) {
    IndexFacts* index = reading.index(string_at(copy, {"index"}));
    if (index == nullptr) continue;
    const bool is_primary = string_at(copy, {"prirep"}) == "p";
    if (string_at(copy, {"state"}) == "UNASSIGNED") {
      ++(is_primary ? index->primaries_unassigned : index->replicas_unassigned);
      const Time since = parse_rfc3339(string_at(copy, {"unassigned.at"})).value_or(reading.inspection.at);
      index->unassigned_ms = std::max(index->unassigned_ms, milliseconds_of(reading.inspection.at - since));
      index->traits.emplace("unassigned", string_at(copy, {"unassigned.reason"}));
      continue;
    }
    const std::string place(string_at(copy, {"node"}));  // "a -> ADDRESS ID b" while it moves
    const std::string name = place.substr(0, place.find(' '));
    if (const auto node = reading.nodes.find(name); node != reading.nodes.end()) ++node->second.shards;
    if (!is_primary) continue;
    index->primary_bytes += amount_at(copy, {"store"});
    index->shard_bytes_max = std::max(index->shard_bytes_max, amount_at(copy, {"store"}));
    index->shard_documents_max = std::max(index->shard_documents_max, amount_at(copy, {"docs"}));
  }
  return answer.is_array();
}

bool read_stats(const Json& answer, Reading& reading) {
  // With shards missing, a busy index could look idle.
  if (json_at(answer, {"_shards", "failed"}) != 0) return false;
  for (const auto& member : object_at(answer, {"indices"})) {
    IndexFacts* index = reading.index(member.key());
    if (index == nullptr) continue;
    index->documents = amount_at(member.value(), {"primaries", "docs", "count"});
    index->deleted = amount_at(member.value(), {"primaries", "docs", "deleted"});
    const Json& total = json_at(member.value(), {"total"});
    index->segments = amount_at(total, {"segments", "count"});
    index->queries = amount_at(total, {"search", "query_total"});
    index->query_ms = amount_at(total, {"search", "query_time_in_millis"});
    index->fetches = amount_at(total, {"search", "fetch_total"});
    index->fetch_ms = amount_at(total, {"search", "fetch_time_in_millis"});
    index->writes = amount_at(total, {"indexing", "index_total"});
    index->write_ms = amount_at(total, {"indexing", "index_time_in_millis"});
    index->throttle_ms = amount_at(total, {"indexing", "throttle_time_in_millis"});
    index->refresh_ms = amount_at(total, {"refresh", "total_time_in_millis"});
  }
  return true;
}

std::optional<Texts> cluster_settings_in(const Json& scope, Reading& reading) {
  Texts flat;
  if (!flatten(scope, "", flat, reading)) return std::nullopt;
  for (auto& [key, value] : flat) {
    if (!key.starts_with("cluster.routing.") && !key.starts_with("cluster.max_") && !key.starts_with("indices.") &&
        !key.starts_with("search.max_"))
      value.clear();
  }
  return flat;
}

bool read_settings(const Json& answer, Reading& reading) {
  auto persistent = cluster_settings_in(json_at(answer, {"persistent"}), reading);
  auto transient = cluster_settings_in(json_at(answer, {"transient"}), reading);
  if (!persistent || !transient) return false;
  reading.inspection.persistent = std::move(*persistent);
  reading.inspection.transient = std::move(*transient);
  return json_at(answer, {"persistent"}).is_object();
}

bool read_tasks(const Json& answer, Reading& reading) {
  reading.inspection.pending_tasks = amount_at(answer, {"number_of_pending_tasks"});
  reading.inspection.pending_ms = amount_at(answer, {"task_max_waiting_in_queue_millis"});
  return json_at(answer, {"number_of_pending_tasks"}).is_number();
}

/// Null if it is no JSON.
Json parse_answer(std::string_view text) {
  boost::json::parse_options options;
  options.max_depth = 256;  // two levels for each level of a mapping
  boost::json::error_code error;
  return boost::json::parse(text, error, {}, options);
}

bool add_summary(std::string_view summary, Reading& reading) {
  auto part = decode_inspection({}, summary);
  if (!part) return false;
  for (IndexFacts& mapped : part->indices) {
    IndexFacts* index = reading.index(mapped.name);
    if (index == nullptr) continue;
    index->types = mapped.types;
    index->fields = mapped.fields;
    index->nested = mapped.nested;
    index->depth = mapped.depth;
    index->traits.merge(mapped.traits);
  }
  return true;
}

}  // namespace

std::vector<std::string> index_names_in(std::string_view indices_answer) {
  const Json answer = parse_answer(indices_answer);
  std::vector<std::string> names;
  for (const auto& member : object_at(answer, {"metadata", "indices"})) names.emplace_back(member.key());
  return names;
}

std::string mappings_path(const std::string& indices) {
  return "/_cluster/state/metadata" + (indices.empty() ? "" : "/" + indices) +
         "?filter_path=cluster_name,metadata.indices.*.mappings";
}

std::string summarise_mappings(std::string_view answer) {
  const Json json = parse_answer(answer);
  Reading reading{.inspection = {.at = {}, .parts = kMappings}};
  for (const auto& member : object_at(json, {"metadata", "indices"}))
    reading.indices[std::string(member.key())].name = member.key();
  if (!read_mappings(json, reading)) return {};
  for (auto& [name, index] : reading.indices) reading.inspection.indices.push_back(std::move(index));
  return encode(reading.inspection);
}

std::vector<std::string> inspection_paths(std::string_view version) {
  const std::string hidden = can::kHiddenIndices.contains(version) ? "&expand_wildcards=open,hidden" : "";
  // The cluster state has closed and hidden indices, and names the type of a mapping, in every version.
  return {
      "/_nodes/stats/indices,jvm,fs,process,thread_pool,breaker?filter_path=nodes.*.name,nodes.*.host,"
      "nodes.*.attributes,nodes.*.fs.total,nodes.*.jvm.uptime_in_millis,nodes.*.jvm.mem.heap_max_in_bytes,"
      "nodes.*.jvm.gc.collectors.old,nodes.*.process.*_file_descriptors,nodes.*.process.cpu.total_in_millis,"
      "nodes.*.breakers.*.tripped,nodes.*.thread_pool.search,nodes.*.thread_pool.write,nodes.*.thread_pool.bulk,"
      "nodes.*.thread_pool.index,nodes.*.indices.store.size_in_bytes,nodes.*.indices.translog.size_in_bytes,"
      "nodes.*.indices.fielddata.memory_size_in_bytes,nodes.*.indices.segments.memory_in_bytes,"
      "nodes.*.indices.search.scroll_current,nodes.*.indices.search.query_total,"
      "nodes.*.indices.indexing.index_total",
      "/_cluster/state/metadata?filter_path=cluster_name,metadata.indices.*.state,metadata.indices.*.settings",
      mappings_path(""),
      "/_cat/shards?format=json&bytes=b&h=index,prirep,state,docs,store,node,unassigned.reason,unassigned.at",
      "/_stats/docs,search,indexing,refresh,segments?filter_path=_shards.failed,indices.*.primaries.docs,"
      "indices.*.total.search.query_t*,indices.*.total.search.fetch_t*,indices.*.total.indexing.index_t*,"
      "indices.*.total.indexing.throttle_time_in_millis,indices.*.total.refresh.total_time_in_millis,"
      "indices.*.total.segments.count" +
          hidden,
      "/_cluster/settings?flat_settings=true",
      "/_cluster/health?filter_path=number_of_pending_tasks,task_max_waiting_in_queue_millis"};
}

Result<Inspection> read_inspection(Time at, std::span<const std::string> answers) {
  constexpr std::array kReaders{read_nodes, read_indices,  read_mappings, read_shards,
                                read_stats, read_settings, read_tasks};
  if (answers.size() < kReaders.size())
    return fail(ErrorCode::kInvalidArgument, "an inspection needs one answer for each path");
  Reading reading{.inspection = {.at = at}};
  Inspection& inspection = reading.inspection;
  for (std::size_t i = 0; i < kReaders.size(); ++i) {
    reading.key_bytes_left = kKeyBytesPerByte * answers[i].size();
    if (kReaders[i](parse_answer(answers[i]), reading)) inspection.parts |= 1U << i;
  }
  const auto summaries = answers.subspan(kReaders.size());
  if (!summaries.empty() && std::ranges::all_of(summaries, [&](const auto& one) { return add_summary(one, reading); }))
    inspection.parts |= kMappings;
  if ((inspection.parts & kIndices) == 0) inspection.parts &= ~(kMappings | kShards | kStats);
  if (inspection.parts == 0) return fail(ErrorCode::kUnavailable, "the cluster answered no request of the inspection");
  for (auto& [name, node] : reading.nodes) inspection.nodes.push_back(std::move(node));
  for (auto& [name, index] : reading.indices) inspection.indices.push_back(std::move(index));
  return std::move(inspection);
}

}  // namespace esaas::advice
