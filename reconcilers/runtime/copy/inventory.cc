#include "reconcilers/runtime/copy/inventory.h"

#include <algorithm>

#include "core/model/capabilities.h"
#include "reconcilers/engines/copy/translation.h"
#include "reconcilers/runtime/copy/parts.h"

namespace esaas::copy {
namespace {

constexpr char kNotRecoveredBlock[] = "1";
constexpr char kClosedBlock[] = "4";
constexpr char kWriteBlock[] = "8";
constexpr char kMetadataBlock[] = "9";
constexpr std::size_t kDefinitionsInOnePart = 100;
constexpr std::size_t kPartBytes = 16 << 20;
constexpr std::size_t kStatisticsInOnePart = 2000;
constexpr char kStatistics[] =
    "/_stats/docs,store,indexing?level=shards&filter_path=_shards.total,**.docs.count,**.size_in_bytes,**.index_total,"
    "**.delete_total,**.index_current,**.delete_current,**.routing,**.commit.id,**.history_uuid,**.seq_no";

Index index_from(const Side& side, const std::string& name, const Json& json) {
  Object types = object_at(json, {"mappings"});
  types.erase("_default_");
  const bool is_optional = can::kOptionalTypes.contains(side.version);
  const bool has_one = (is_optional || can::kMappingTypes.contains(side.version)) && types.size() == 1;
  const std::string type = has_one ? std::string(types.begin()->key()) : "";
  return {.name = name,
          .uuid = text_at(json, {"settings", "index", "uuid"}),
          .settings = flat_settings(json_at(json, {"settings"})),
          .mappings = mappings_by_type(is_optional ? json_at(json, {"mappings", type}) : json_at(json, {"mappings"}),
                                       side.version),
          .aliases = object_at(json, {"aliases"}),
          .data_stream = text_at(json, {"data_stream"}),
          .type_name = type == "_doc" ? "" : type};
}

/// The parameter that has an answer name the type, after `separator`.
std::string with_types(const Side& side, const std::string& separator) {
  return can::kOptionalTypes.contains(side.version) ? separator + "include_type_name=true" : "";
}

std::string all_open(const Side& side) {
  return can::kHiddenIndices.contains(side.version) ? "expand_wildcards=open,hidden" : "expand_wildcards=open";
}

Activity activity_from(const Side& side, const Json& shard) {
  Activity activity{.node = text_at(shard, {"routing", "node"}),
                    .history = text_at(shard, {"commit", "id"}),
                    .deletes = number_at(shard, {"indexing", "delete_total"})};
  activity.operations = activity.deletes + number_at(shard, {"indexing", "index_total"});
  if (can::kSequenceNumbers.contains(side.version)) {
    activity.history = text_at(shard, {"commit", "user_data", "history_uuid"});
    activity.operations = number_at(shard, {"seq_no", "max_seq_no"}) + 1;
    activity.checkpoint = number_at(shard, {"seq_no", "global_checkpoint"}, -1);
  }
  return activity;
}

void add_activities(const Side& side, const Json& json, Activities& all) {
  for (const auto& entry : object_at(json, {"indices"})) {
    IndexActivity& index = all[std::string(entry.key())];
    const Json& sums = json_at(entry.value(), {"primaries"});
    const std::int64_t bytes = number_at(sums, {"store", "size_in_bytes"});
    index.bytes = static_cast<std::uint64_t>(bytes);
    index.documents = number_at(sums, {"docs", "count"});
    index.bytes_per_document = bytes / std::max<std::int64_t>(1, index.documents);
    index.in_flight = number_at(sums, {"indexing", "index_current"}) + number_at(sums, {"indexing", "delete_current"});
    for (const auto& shard : object_at(entry.value(), {"shards"})) {
      for (const Json& one : array_at(shard.value())) {
        if (is_true(one, {"routing", "primary"}) &&
            is_one_of(text_at(one, {"routing", "state"}), {"STARTED", "RELOCATING"})) {
          index.shards[std::string(shard.key())] = activity_from(side, one);
        }
      }
    }
  }
}

/// `bytes_per_index` is what an earlier read has measured, or 0.
Result<void> add_indices(const Side& side, std::size_t bytes_per_index, Inventory& inventory) {
  const std::string all = inventory.sealed.empty() ? "/*" : inventory.readable();
  ESAAS_TRY(const Json listed, ask(side, "GET", all + "/_settings/index.number_of_shards?" + all_open(side)));
  std::vector<std::string> names;
  for (const auto& entry : object_at(listed)) names.emplace_back(entry.key());
  const auto add = [&](const Json& indices) {
    for (const auto& entry : object_at(indices)) {
      const std::string name(entry.key());
      inventory.indices[name] = index_from(side, name, entry.value());
    }
  };
  const PartsRead read{
      .side = side,
      .whole = all + "?" + all_open(side) + with_types(side, "&"),
      .endpoint = "?ignore_unavailable=true" + with_types(side, "&"),
      .part_max = std::clamp<std::size_t>(kPartBytes / (bytes_per_index + 1), 1, kDefinitionsInOnePart),
      .visit = add};
  ESAAS_TRY(const std::size_t bytes, read_in_parts(read, names));
  inventory.bytes_per_index = bytes / std::max<std::size_t>(1, names.size());
  return {};
}

Stream stream_from(const Json& json) {
  Stream stream{.indices = {}, .options = json};
  for (const Json& one : array_at(json, {"indices"}))
    stream.indices.push_back({text_at(one, {"index_name"}), text_at(one, {"index_uuid"})});
  return stream;
}

Result<Streams> read_streams(const Side& side) {
  // The data stream API leaves hidden ones out, and engines differ in how to ask for them.
  ESAAS_TRY(const Json state, ask(side, "GET", "/_cluster/state/metadata?filter_path=metadata.data_stream"));
  const Json& listed = json_at(state, {"metadata", "data_stream"});
  Streams streams;
  for (const auto& entry : object_at(listed, {"data_stream"})) {
    Stream stream = stream_from(entry.value());
    if (!stream.indices.empty()) streams[std::string(entry.key())] = std::move(stream);
  }
  if (object_at(listed, {"data_stream_aliases"}).empty()) return streams;
  ESAAS_TRY(const Json aliases, ask(side, "GET", "/_alias"));
  for (auto& [name, stream] : streams) stream.aliases = object_at(aliases, {name, "aliases"});
  return streams;
}

/// Only a cluster that has a stream is asked for them. Its write index cannot be closed.
Result<void> add_streams(const Side& side, const Object& blocks, Inventory& inventory) {
  const auto is_plain = [](const auto& entry) { return entry.second.data_stream.empty(); };
  if (std::ranges::all_of(inventory.indices, is_plain)) return {};
  ESAAS_TRY(inventory.streams, read_streams(side));
  for (auto& [name, index] : inventory.indices) {
    if (index.data_stream.empty()) continue;
    const auto stream = inventory.streams.find(index.data_stream);
    // As from a master that has just restarted. It must not be taken for the stream's deletion.
    if (stream == inventory.streams.end())
      return fail(ErrorCode::kConflict, "data stream " + index.data_stream + " changed during the pass");
    // The indices of a failure store name their stream too.
    if (!stream->second.has(index.uuid)) index.data_stream.clear();
  }
  for (const auto& [name, stream] : inventory.streams) {
    for (const Stream::Member& member : stream.indices) {
      if (!is_system_name(name) && !inventory.indices.contains(member.name) && blocks.contains(member.name))
        inventory.closed.insert(member.name);
    }
  }
  return {};
}

}  // namespace

bool Stream::has(std::string_view uuid) const { return std::ranges::count(indices, uuid, &Member::uuid) != 0; }

std::string Index::sole_type() const {
  const Object& types = object_at(mappings);
  return types.size() == 1 ? std::string(types.begin()->key()) : "";
}

std::string Inventory::readable() const {
  std::string path;
  for (const std::string& name : sealed) path += (path.empty() ? "/*,-" : ",-") + escaped(name);
  return path;
}

Result<void> update_inventory(const Side& side, Inventory& inventory) {
  ESAAS_TRY(const Json state, ask(side, "GET", "/_cluster/state/version,blocks"));
  Inventory fresh;
  fresh.state = text_at(state, {"state_uuid"});
  // Such a cluster lists no indices, which must not be taken for their deletion.
  if (fresh.state.empty() || object_at(state, {"blocks", "global"}).contains(kNotRecoveredBlock)) {
    return fail(ErrorCode::kUnavailable, "a cluster has not recovered its state yet");
  }
  if (fresh.state == inventory.state) return {};
  for (const auto& entry : object_at(state, {"blocks", "indices"})) {
    const bool is_closed = object_at(entry.value()).contains(kClosedBlock);
    const bool is_sealed = !is_closed && object_at(entry.value()).contains(kMetadataBlock);
    if (is_closed && !object_at(entry.value()).contains(kWriteBlock)) fresh.closed_unblocked.emplace(entry.key());
    if (is_sealed) fresh.sealed.emplace(entry.key());
    if ((is_closed || is_sealed) && !is_system_name(entry.key())) fresh.closed.emplace(entry.key());
  }
  ESAAS_CHECK(add_indices(side, inventory.bytes_per_index, fresh));
  ESAAS_CHECK(add_streams(side, object_at(state, {"blocks", "indices"}), fresh));
  inventory = std::move(fresh);
  return {};
}

Result<Index> read_index(const Side& side, const std::string& name) {
  ESAAS_TRY(const Json json, ask(side, "GET", path_of(name) + with_types(side, "?")));
  if (!object_at(json).contains(name)) return fail(ErrorCode::kNotFound, name + " is an alias, not an index");
  return index_from(side, name, json_at(json, {name}));
}

Result<std::optional<Stream>> read_stream(const Side& side, const std::string& name) {
  ESAAS_TRY(const Json json, ask_if_there(side, "GET", "/_data_stream" + path_of(name)));
  if (json.is_null()) return std::nullopt;
  for (const Json& one : array_at(json, {"data_streams"})) {
    if (text_at(one, {"name"}) == name && !array_at(one, {"indices"}).empty()) return stream_from(one);
  }
  return fail(ErrorCode::kConflict, "data stream " + name + " changed during the pass");
}

bool IndexActivity::has_all_primaries(const Index& index) const {
  return std::to_string(shards.size()) == text_at(index.settings, {"number_of_shards"});
}

std::int64_t IndexActivity::operations() const {
  std::int64_t sum = 0;
  for (const auto& [number, shard] : shards) sum += shard.operations;
  return sum;
}

Result<Activities> read_activity(const Side& side, const std::string& path) {
  const std::string query = path.empty() || path.starts_with("/*,-") ? "&" + all_open(side) : "";
  ESAAS_TRY(const auto text, ask_text(side, "GET", path + kStatistics + query, ""));
  ESAAS_TRY(const Json json, parse_json(text));
  Activities all;
  add_activities(side, json, all);
  return all;
}

Result<Activities> read_activity(const Side& side, const Inventory& inventory) {
  std::vector<std::string> names;
  for (const auto& [name, index] : inventory.indices) names.push_back(name);
  Activities all;
  const PartsRead read{.side = side,
                       .whole = inventory.readable() + kStatistics + "&" + all_open(side),
                       .endpoint = std::string(kStatistics) + "&ignore_unavailable=true",
                       .part_max = kStatisticsInOnePart,
                       .visit = [&](const Json& json) { add_activities(side, json, all); }};
  ESAAS_CHECK(read_in_parts(read, names));
  return all;
}

}  // namespace esaas::copy
