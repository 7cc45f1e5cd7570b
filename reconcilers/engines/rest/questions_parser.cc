#include "reconcilers/engines/rest/questions_parser.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <set>

#include "core/base/text.h"
#include "core/base/url.h"
#include "reconcilers/engines/rest/json_reading.h"

namespace esaas::es {
namespace {

namespace json = boost::json;
using reconcile::NodeInfo;
using reconcile::NodeStore;
using reconcile::SnapshotInfo;

constexpr std::int64_t kMib = 1024 * 1024;
constexpr std::size_t kExplanationMax = 600;

/// Each node of an answer that has a name.
template <typename Function>
Result<void> for_each_node(const json::object& answer, std::string_view cluster, Function&& function) {
  ESAAS_CHECK(check_name(answer, cluster));
  const json::object* nodes = json_at(answer, {"nodes"}).if_object();
  if (nodes == nullptr) return bad("\"nodes\" is missing");
  for (const auto& [id, value] : *nodes) {
    const std::string_view name = value.is_object() ? string_at(value.get_object(), {"name"}) : std::string_view{};
    if (name.empty()) return bad("a node has no name");
    ESAAS_CHECK(function(name, value.get_object()));
  }
  return {};
}

/// "10.0.0.1:9200", or "name/10.0.0.1:9200".
HostPort published_address(std::string_view text) {
  return parse_host_port(text.substr(text.find('/') + 1)).value_or(HostPort());
}

/// 2.x has no list of roles, and an attribute for each that a node lacks. The empty list of OpenSearch 2 is filtered
/// out, but its nodes have an attribute of their own.
void read_roles(const json::object& object, NodeInfo& info) {
  const json::array* roles = json_at(object, {"roles"}).if_array();
  if (roles == nullptr && info.version.starts_with("2.") &&
      !info.attributes.contains("shard_indexing_pressure_enabled")) {
    const auto says = [&](std::string_view key, std::string_view value) {
      const auto found = info.attributes.find(key);
      return found != info.attributes.end() && found->second == value;
    };
    info.is_master = !says("master", "false") && !says("client", "true");
    info.holds_data = !says("data", "false") && !says("client", "true");
  }
  if (roles == nullptr) return;
  const auto has = [&](const char* role) { return std::ranges::count(*roles, json::value(role)) > 0; };
  info.is_master = has("master") || has("cluster_manager");
  if (!has("data")) info.tier = has("data_hot") ? "hot" : has("data_warm") ? "warm" : has("data_cold") ? "cold" : "";
  info.holds_data = has("data") || has("data_content") || has("data_frozen") || !info.tier.empty();
}

Result<NodeInfo> parse_node_info(std::string_view name, const json::object& object) {
  NodeInfo info;
  info.name = name;
  info.version = string_at(object, {"version"});
  if (info.version.empty()) return bad("a node has no version");
  if (const json::object* attributes = json_at(object, {"attributes"}).if_object()) {
    for (const auto& [key, value] : *attributes) {
      if (const json::string* text = value.if_string()) {
        info.attributes.emplace(std::string(key.data(), key.size()), std::string(text->data(), text->size()));
      }
    }
  }
  if (const json::array* plugins = json_at(object, {"plugins"}).if_array()) {
    for (const json::value& plugin : *plugins) {
      const std::string_view plugin_name =
          plugin.is_object() ? string_at(plugin.get_object(), {"name"}) : std::string_view{};
      if (plugin_name.empty()) return bad("a plugin has no name");
      info.plugins.emplace_back(plugin_name);
    }
  }
  std::ranges::sort(info.plugins);
  read_roles(object, info);
  HostPort http = published_address(string_at(object, {"http", "publish_address"}));
  HostPort transport = published_address(string_at(object, {"transport_address"}));
  info.address = std::move(http.host);
  info.http_port = http.port;
  info.transport_address = std::move(transport.host);
  info.transport_port = transport.port;
  return info;
}

/// The reasons against single nodes, each once.
std::string reasons_of(const json::object& answer) {
  const json::array* nodes = json_at(answer, {"node_allocation_decisions"}).if_array();
  std::string text;
  if (nodes == nullptr) return text;
  std::set<std::string_view> told;
  for (const json::value& node : *nodes) {
    const json::array* deciders = node.is_object() ? json_at(node.get_object(), {"deciders"}).if_array() : nullptr;
    if (deciders == nullptr) continue;
    for (const json::value& decider : *deciders) {
      if (!decider.is_object() || string_at(decider.get_object(), {"decision"}) == "YES") continue;
      const std::string_view explanation = string_at(decider.get_object(), {"explanation"});
      if (explanation.empty() || !told.insert(string_at(decider.get_object(), {"decider"})).second) continue;
      text += fmt::format("; {}: {}", string_at(node.get_object(), {"node_name"}), explanation);
    }
  }
  return text;
}

/// 7.x answers 200 to a question for a repository that it does not have.
Result<void> check_repository(const json::object& answer, std::string_view repository) {
  const json::object* failures = json_at(answer, {"failures"}).if_object();
  const json::object* failure = failures == nullptr ? nullptr : json_at(*failures, {repository}).if_object();
  if (failure == nullptr) return {};
  return fail(ErrorCode::kNotFound, std::string(string_at(*failure, {"reason"})));
}

/// Why it is not whole: Elasticsearch's reason, or that of the first shard.
std::string reason_of(const json::object& snapshot) {
  if (const auto reason = string_at(snapshot, {"reason"}); !reason.empty()) return std::string(reason);
  const json::array* failures = json_at(snapshot, {"failures"}).if_array();
  if (failures == nullptr || failures->empty() || !failures->front().is_object()) return {};
  return std::string(string_at(failures->front().get_object(), {"reason"}));
}

/// Microseconds since the epoch; 0 when there is none.
std::int64_t moment_in(const json::object& object, std::string_view key) {
  return std::min(large_number_in(object, key, 0), kLatestMs) * 1000;
}

/// 0 when there is none.
std::uint32_t count_in(const json::object& object, std::string_view key) { return number_in(object, key).value_or(0U); }

}  // namespace

std::string snapshots_path(std::string_view repository, std::string_view snapshot) {
  return fmt::format("/_snapshot/{}/{}?master_timeout=2s", percent_encode(repository),
                     snapshot.empty() ? "_all" : percent_encode(snapshot));
}

Result<std::vector<NodeInfo>> parse_node_infos(std::string_view body, std::string_view cluster) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  std::vector<NodeInfo> infos;
  ESAAS_CHECK(for_each_node(answer.get_object(), cluster,
                            [&](std::string_view name, const json::object& object) -> Result<void> {
                              ESAAS_TRY(NodeInfo info, parse_node_info(name, object));
                              infos.push_back(std::move(info));
                              return {};
                            }));
  std::ranges::sort(infos, {}, &NodeInfo::name);
  return infos;
}

Result<void> parse_disks(std::string_view body, std::string_view cluster, std::vector<NodeInfo>& nodes) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  return for_each_node(answer.get_object(), cluster, [&](std::string_view name, const json::object& object) {
    const json::object* disks = json_at(object, {"fs"}).if_object();
    const json::object* total = disks == nullptr ? nullptr : json_at(*disks, {"total"}).if_object();
    const auto found = std::ranges::find(nodes, name, &NodeInfo::name);
    if (total == nullptr || found == nodes.end()) return Result<void>{};
    found->disk_total_mib = large_number_in(*total, "total_in_bytes", 0) / kMib;
    found->disk_available_mib = large_number_in(*total, "available_in_bytes", 0) / kMib;
    return Result<void>{};
  });
}

Result<std::vector<NodeStore>> parse_stores(std::string_view body, std::string_view cluster) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  std::vector<NodeStore> stores;
  const auto add = [&](std::string_view name, const json::object& object) -> Result<void> {
    NodeStore& store = stores.emplace_back();
    store.node = name;
    const json::object* all = json_at(object, {"indices"}).if_object();
    const json::object* indices = all == nullptr ? nullptr : json_at(*all, {"indices"}).if_object();
    if (indices == nullptr) return {};  // it holds none
    for (const auto& [index, value] : *indices) {
      const json::object* kept = value.is_object() ? json_at(value.get_object(), {"store"}).if_object() : nullptr;
      const std::int64_t bytes = kept == nullptr ? -1 : large_number_in(*kept, "size_in_bytes", -1);
      if (bytes < 0) return bad("an index on a node has no size");
      store.indices.emplace(std::string(index.data(), index.size()), static_cast<std::uint64_t>(bytes));
    }
    return {};
  };
  ESAAS_CHECK(for_each_node(answer.get_object(), cluster, add));
  std::ranges::sort(stores, {}, &NodeStore::node);
  return stores;
}

Result<std::vector<reconcile::ShardName>> parse_shards_without_files(std::string_view body) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  if (answer.get_object().contains("failures")) return fail(ErrorCode::kUnavailable, "A node could not be asked.");
  const json::object* indices = json_at(answer.get_object(), {"indices"}).if_object();
  if (indices == nullptr) return bad("\"indices\" is missing");
  std::vector<reconcile::ShardName> names;
  for (const auto& [index, entry] : *indices) {
    const json::object* shards = entry.is_object() ? json_at(entry.get_object(), {"shards"}).if_object() : nullptr;
    if (shards == nullptr) return bad("an index has no \"shards\"");
    for (const auto& [number, shard] : *shards) {
      const json::array* stores = shard.is_object() ? json_at(shard.get_object(), {"stores"}).if_array() : nullptr;
      std::uint32_t parsed = 0;
      if (stores == nullptr || std::from_chars(number.begin(), number.end(), parsed).ec != std::errc{})
        return bad("a shard has no number or no \"stores\"");
      if (stores->empty()) names.push_back({std::string(index), parsed});
    }
  }
  std::ranges::sort(names);
  return names;
}

Result<std::vector<SnapshotInfo>> parse_snapshots(std::string_view body, std::string_view repository,
                                                  bool with_indices) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  ESAAS_CHECK(check_repository(answer.get_object(), repository));
  const json::array* list = json_at(answer.get_object(), {"snapshots"}).if_array();
  if (list == nullptr) return bad("\"snapshots\" is missing");
  std::vector<SnapshotInfo> snapshots;
  for (const json::value& value : *list) {
    const json::object* object = value.if_object();
    if (object == nullptr) return bad("a snapshot is not an object");
    SnapshotInfo& snapshot = snapshots.emplace_back();
    snapshot.repository = repository;
    snapshot.name = string_at(*object, {"snapshot"});
    snapshot.state = string_at(*object, {"state"});
    if (snapshot.name.empty() || snapshot.state.empty()) return bad("a snapshot has no name or no state");
    snapshot.reason = reason_of(*object);
    snapshot.started_at_us = moment_in(*object, "start_time_in_millis");
    if (snapshot.state != "IN_PROGRESS") snapshot.ended_at_us = moment_in(*object, "end_time_in_millis");
    if (const json::object* shards = json_at(*object, {"shards"}).if_object()) {
      snapshot.shards = count_in(*shards, "total");
      // While it runs, 7.x counts every unfinished shard as failed.
      if (snapshot.state != "IN_PROGRESS") snapshot.failed = count_in(*shards, "failed");
    }
    const json::array* indices = with_indices ? json_at(*object, {"indices"}).if_array() : nullptr;
    if (indices == nullptr) continue;
    for (const json::value& index : *indices) {
      if (index.is_string()) snapshot.indices.emplace_back(index.get_string());
    }
  }
  return snapshots;
}

bool says_snapshot_is_missing(std::string_view body) {
  const auto answer = parse_object(body);
  const json::object* error = answer ? json_at(answer->get_object(), {"error"}).if_object() : nullptr;
  return error != nullptr && string_at(*error, {"type"}) == "snapshot_missing_exception";
}

Result<std::string> parse_explanation(std::string_view body) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  const json::object& object = answer.get_object();
  const std::string_view index = string_at(object, {"index"});
  if (index.empty()) return bad("\"index\" is missing");
  ESAAS_TRY(const std::uint32_t shard, number_in(object, "shard"));
  const json::value* primary = object.if_contains("primary");
  if (primary == nullptr || !primary->is_bool()) return bad("\"primary\" is missing");
  const std::string_view state = string_at(object, {"current_state"});
  std::string text = fmt::format("{} of shard {} of {} is {}", primary->get_bool() ? "The primary" : "A replica", shard,
                                 index, state.empty() ? "unassigned" : state);
  if (const json::object* unassigned = json_at(object, {"unassigned_info"}).if_object()) {
    if (const auto reason = string_at(*unassigned, {"reason"}); !reason.empty()) text += fmt::format(" ({})", reason);
  }
  if (const auto why = string_at(object, {"allocate_explanation"}); !why.empty()) text += fmt::format(": {}", why);
  return abridged(text + reasons_of(object), kExplanationMax);
}

}  // namespace esaas::es
