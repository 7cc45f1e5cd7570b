#include "reconcilers/engines/rest/observation_parser.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <ranges>

#include "core/model/index_origin.h"
#include "core/model/repository_settings.h"
#include "reconcilers/engines/rest/json_reading.h"
#include "reconcilers/engines/rest/write_block.h"
#include "reconcilers/plan/voter_id.h"

namespace esaas::es {
namespace {

namespace json = boost::json;
using reconcile::IndexInfo;
using reconcile::ShardCopy;
using reconcile::ShardState;

/// The id of Elasticsearch's global block "state not recovered / initialized".
constexpr std::string_view kStateNotRecovered = "1";

// Limits of what is logged, copied for each shard, or searched for each node. An answer beyond one is refused whole:
// from a part of it the controller could conclude that a repository, a vote or a setting is not there.
constexpr std::size_t kNameBytesMax = 512;
constexpr std::size_t kMembersMax = 2'000;
constexpr std::size_t kRepositoriesMax = 1'000;
constexpr std::size_t kRepositoriesBytesMax = 512U << 10U;
constexpr std::size_t kSettingsMax = 2'000;
constexpr std::size_t kSettingsBytesMax = 512U << 10U;
constexpr std::size_t kExcludedMax = 10'000;

Result<void> at_most(std::size_t limit, std::size_t count, std::string_view what) {
  if (count <= limit) return {};
  return fail(ErrorCode::kResourceExhausted, fmt::format("more than {} {}", limit, what));
}

Result<void> check_length(std::string_view name) {
  return at_most(kNameBytesMax, name.size(), "bytes in the name of a node, index, data stream or repository");
}

Result<model::HealthStatus> parse_status(std::string_view text) {
  if (text == "green") return model::HEALTH_STATUS_GREEN;
  if (text == "yellow") return model::HEALTH_STATUS_YELLOW;
  if (text == "red") return model::HEALTH_STATUS_RED;
  return bad("\"status\" is not green, yellow or red");
}

Result<ShardState> parse_shard_state(std::string_view text) {
  if (text == "STARTED") return ShardState::kStarted;
  if (text == "RELOCATING") return ShardState::kRelocating;
  if (text == "INITIALIZING") return ShardState::kInitializing;
  if (text == "UNASSIGNED") return ShardState::kUnassigned;
  return bad("a shard's state is not known");
}

/// Node names by Elasticsearch's own node ids.
using NodeNames = std::map<std::string_view, std::string_view>;

Result<std::string> name_of_node(const NodeNames& names, std::string_view id) {
  if (id.empty()) return std::string{};
  const auto found = names.find(id);
  if (found == names.end()) return bad("a shard is on a node that is not listed");
  return std::string(found->second);
}

Result<ShardCopy> parse_copy(const json::value& value, std::string_view index, const NodeNames& names) {
  const json::object* object = value.if_object();
  if (object == nullptr) return bad("a copy of a shard is not an object");
  ShardCopy copy;
  copy.index = index;
  ESAAS_TRY(copy.state, parse_shard_state(string_at(*object, {"state"})));
  ESAAS_TRY(copy.shard, number_in(*object, "shard"));
  const json::value* primary = object->if_contains("primary");
  if (primary == nullptr || !primary->is_bool()) return bad("\"primary\" is missing");
  copy.primary = primary->get_bool();
  ESAAS_TRY(copy.node, name_of_node(names, string_at(*object, {"node"})));
  // The target of a move that has just left the cluster is no reason to know nothing: the copy is
  // at its source.
  if (const auto target = names.find(string_at(*object, {"relocating_node"})); target != names.end()) {
    copy.relocating_to = target->second;
  }
  if (copy.node.empty() != (copy.state == ShardState::kUnassigned)) return bad("a shard's node and state disagree");
  const auto reason = string_at(*object, {"unassigned_info", "reason"});
  copy.is_new = reason == "INDEX_CREATED";
  if (reason == "ALLOCATION_FAILED")
    copy.failed_at_us = parse_rfc3339(string_at(*object, {"unassigned_info", "at"})).transform(to_us).value_or(0);
  return copy;
}

Result<void> parse_routing(const json::object& routing, const NodeNames& names, std::vector<ShardCopy>& copies) {
  const json::object* indices = json_at(routing, {"indices"}).if_object();
  if (indices == nullptr) return {};
  for (const auto& [index, table] : *indices) {
    ESAAS_CHECK(check_length(index));
    const json::object* shards = table.is_object() ? json_at(table.get_object(), {"shards"}).if_object() : nullptr;
    if (shards == nullptr) return bad("an index has no \"shards\"");
    for (const auto& [number, list] : *shards) {
      if (!list.is_array()) return bad("the copies of a shard are not a list");
      for (const json::value& value : list.get_array()) {
        ESAAS_TRY(ShardCopy copy, parse_copy(value, {index.data(), index.size()}, names));
        copies.push_back(std::move(copy));
      }
    }
  }
  return {};
}

Result<NodeNames> parse_nodes(const json::object& answer) {
  const json::object* nodes = json_at(answer, {"nodes"}).if_object();
  if (nodes == nullptr) return bad("\"nodes\" is missing");
  ESAAS_CHECK(at_most(kMembersMax, nodes->size(), "nodes"));
  NodeNames names;
  for (const auto& [id, node] : *nodes) {
    const std::string_view name = node.is_object() ? string_at(node.get_object(), {"name"}) : std::string_view{};
    if (name.empty()) return bad("a node has no name");
    ESAAS_CHECK(check_length(name));
    names.emplace(std::string_view(id.data(), id.size()), name);
  }
  return names;
}

/// A count that Elasticsearch writes as text in an index's settings; 0 when it says none.
Result<std::uint32_t> count_in(const json::object& settings, std::string_view key) {
  const std::string_view text = string_at(settings, {key});
  std::uint32_t count = 0;
  const auto end = std::from_chars(text.data(), text.data() + text.size(), count);
  if (!text.empty() && (end.ec != std::errc{} || end.ptr != text.data() + text.size())) {
    return bad(fmt::format("an index's \"{}\" is not a count", key));
  }
  return count;
}

/// An owner may have set any date; 0 when it is none.
std::int64_t date_from(std::string_view text) {
  std::int64_t ms = 0;
  std::from_chars(text.data(), text.data() + text.size(), ms);
  return ms > 0 && ms <= kLatestMs ? ms * 1000 : 0;
}

/// Its own limit of shards a node, and its filters.
Result<void> parse_allocation(const json::object& settings, IndexInfo& index) {
  const json::object* routing = json_at(settings, {"routing"}).if_object();
  const json::object* allocation = routing == nullptr ? nullptr : json_at(*routing, {"allocation"}).if_object();
  if (allocation == nullptr) return {};
  const std::string_view most = string_at(*allocation, {"total_shards_per_node"});
  if (!most.starts_with('-')) {  // -1: no limit
    ESAAS_TRY(index.shards_per_node_max, count_in(*allocation, "total_shards_per_node"));
  }
  for (const std::string_view kind : {"exclude", "include", "require"}) {
    const json::object* filters = json_at(*allocation, {kind}).if_object();
    if (filters == nullptr) continue;
    for (const auto& [key, value] : *filters) {
      if (!value.is_string() || value.get_string().empty()) continue;
      if (std::string_view(key) == model::kOriginAttribute) {
        index.origin_at_us = date_from(value.get_string());
        continue;
      }
      index.filters.push_back(fmt::format("{}.{}={}", kind, std::string_view(key.data(), key.size()),
                                          std::string_view(value.get_string().data(), value.get_string().size())));
    }
  }
  std::ranges::sort(index.filters);
  return {};
}

Result<IndexInfo> parse_index(std::string_view name, const json::object& object) {
  ESAAS_CHECK(check_length(name));
  IndexInfo index;
  index.name = name;
  const std::string_view state = string_at(object, {"state"});
  if (state != "open" && state != "close") return bad("an index is neither open nor closed");
  index.open = state == "open";
  const json::object* all = json_at(object, {"settings"}).if_object();
  const json::object* settings = all == nullptr ? nullptr : json_at(*all, {"index"}).if_object();
  if (settings == nullptr) return bad("an index has no settings");
  ESAAS_TRY(index.shards, count_in(*settings, "number_of_shards"));
  ESAAS_TRY(index.replicas, count_in(*settings, "number_of_replicas"));
  index.auto_expand_replicas = string_at(*settings, {"auto_expand_replicas"});
  index.refresh_interval = string_at(*settings, {"refresh_interval"});
  index.created_at_us = date_from(string_at(*settings, {"creation_date"}));
  index.has_engines_lifecycle = !string_at(*settings, {"lifecycle", "name"}).empty();
  if (const json::object* recovery = json_at(*settings, {"recovery"}).if_object()) {
    index.initial_shards = string_at(*recovery, {"initial_shards"});
  }
  if (const json::object* translog = json_at(*settings, {"translog"}).if_object()) {
    index.translog_durability = string_at(*translog, {"durability"});
  }
  if (const json::object* blocks = json_at(*settings, {"blocks"}).if_object()) {
    // Before 6.0 every other word means true.
    const auto is_set = [&](std::string_view key) {
      const auto value = string_at(*blocks, {key});
      return !value.empty() && value != "false" && value != "0" && value != "off" && value != "no";
    };
    index.blocks_writes = is_set("write");
    index.awaits_commit = string_at(*blocks, {"write"}) == kUntilCommitted;
    index.is_read_only = is_set("read_only") || is_set("read_only_allow_delete");
  }
  if (const json::object* version = json_at(*settings, {"version"}).if_object()) {
    ESAAS_TRY(index.created_version, count_in(*version, "created"));
  }
  ESAAS_CHECK(parse_allocation(*settings, index));
  if (const json::array* aliases = json_at(object, {"aliases"}).if_array()) {
    for (const json::value& alias : *aliases) {
      if (alias.is_string()) index.aliases.emplace_back(alias.get_string().data(), alias.get_string().size());
    }
  }
  return index;
}

/// A data stream is one more name of the indices behind it. They are sorted by name.
Result<void> add_data_streams(const json::object& metadata, std::vector<IndexInfo>& indices) {
  const json::object* custom = json_at(metadata, {"data_stream"}).if_object();
  const json::object* streams = custom == nullptr ? nullptr : json_at(*custom, {"data_stream"}).if_object();
  if (streams == nullptr) return {};
  for (const auto& [name, stream] : *streams) {
    ESAAS_CHECK(check_length(name));
    const json::array* behind = stream.is_object() ? json_at(stream.get_object(), {"indices"}).if_array() : nullptr;
    if (behind == nullptr) continue;
    for (const json::value& one : *behind) {
      const std::string index(one.is_object() ? string_at(one.get_object(), {"index_name"}) : std::string_view{});
      const auto found = std::ranges::lower_bound(indices, index, {}, &IndexInfo::name);
      if (found == indices.end() || found->name != index) continue;
      found->aliases.emplace_back(name.data(), name.size());
      found->data_stream = name;
      found->is_newest_in_stream = &one == &behind->back();
      found->has_engines_lifecycle |= is_true(stream, {"lifecycle", "enabled"});
    }
  }
  return {};
}

/// Sorted by name. An open index must have a routing, or the shards that were read are not all there are.
Result<std::vector<IndexInfo>> parse_indices(const json::object& metadata, const json::object* routed) {
  std::vector<IndexInfo> indices;
  const json::object* objects = json_at(metadata, {"indices"}).if_object();
  if (objects == nullptr) return indices;  // left out when there are none
  for (const auto& [name, value] : *objects) {
    if (!value.is_object()) return bad("an index is not an object");
    ESAAS_TRY(IndexInfo index, parse_index({name.data(), name.size()}, value.get_object()));
    if (index.open && (routed == nullptr || !routed->contains(name))) return bad("an open index has no shards");
    indices.push_back(std::move(index));
  }
  std::ranges::sort(indices, {}, &IndexInfo::name);
  ESAAS_CHECK(add_data_streams(metadata, indices));
  return indices;
}

/// Closed indices without a routing. From 7.2 on a closed index has one, and its shards move like those of others,
/// unless it was closed before.
std::vector<std::string> closed_without_routing(const std::vector<IndexInfo>& indices, const json::object* routed) {
  std::vector<std::string> closed;
  for (const IndexInfo& index : indices) {
    if (!index.open && (routed == nullptr || !routed->contains(index.name))) closed.push_back(index.name);
  }
  return closed;
}

/// What a new cluster has in place of the id of a first master that it knows by its name only.
constexpr std::string_view kPlaceholder = "{bootstrap-placeholder}-";

/// In place of the name of an exclusion that was made by the id of a node that is not there.
constexpr std::string_view kAbsent = "_absent_";

std::string by_id(std::string_view id) { return std::string(reconcile::kById).append(id); }

/// Who may vote, and who is kept from it, by name. A node that has gone is told by its id (reconcile::kById).
struct Voting {
  std::vector<std::string> configuration;
  std::vector<std::string> exclusions;
};
Result<std::optional<Voting>> parse_voting(const json::object& metadata, const NodeNames& names) {
  const json::object* coordination = json_at(metadata, {"cluster_coordination"}).if_object();
  if (coordination == nullptr) return std::nullopt;  // before 7
  const json::array* committed = json_at(*coordination, {"last_committed_config"}).if_array();
  if (committed == nullptr) return bad("\"last_committed_config\" is missing");
  Voting voting;
  for (const json::value& value : *committed) {
    if (!value.is_string()) return bad("a voter's id is not a string");
    const std::string_view voter(value.get_string().data(), value.get_string().size());
    if (const auto found = names.find(voter); found != names.end()) {
      voting.configuration.emplace_back(found->second);
    } else if (voter.starts_with(kPlaceholder)) {
      voting.configuration.emplace_back(voter.substr(kPlaceholder.size()));
    } else {
      voting.configuration.push_back(by_id(voter));
    }
  }
  if (const json::array* exclusions = json_at(*coordination, {"voting_config_exclusions"}).if_array()) {
    for (const json::value& value : *exclusions) {
      const std::string_view name =
          value.is_object() ? string_at(value.get_object(), {"node_name"}) : std::string_view{};
      if (name.empty()) return bad("a voting exclusion names no node");
      const std::string_view id = string_at(value.get_object(), {"node_id"});
      voting.exclusions.push_back(name == kAbsent ? by_id(id) : std::string(name));
    }
  }
  for (const auto* list : {&voting.configuration, &voting.exclusions}) {
    ESAAS_CHECK(at_most(kMembersMax, list->size(), "votes or voting exclusions"));
    for (const std::string& name : *list) ESAAS_CHECK(check_length(name));
  }
  std::ranges::sort(voting.configuration);
  std::ranges::sort(voting.exclusions);
  return voting;
}

/// An address may carry a user's password before its host, or a signature behind it. What is observed may be logged.
std::string without_credentials(std::string_view address) {
  const auto scheme = address.find("://");
  if (scheme == std::string_view::npos) return std::string(address);
  address = address.substr(0, address.find_first_of("?#", scheme));
  const auto host = scheme + 3;
  const auto authority = address.substr(host, address.find('/', host) - host);
  const auto user = authority.rfind('@');
  if (user == std::string_view::npos) return std::string(address);
  return std::string(address.substr(0, host)).append(address.substr(host + user + 1));
}

/// By which a repository's settings say where its snapshots are: all of its type.
std::string location_of(const json::object& settings) {
  std::string location;
  for (const std::string_view key : {"location", "url", "bucket", "container", "base_path"}) {
    const std::string part = without_credentials(string_at(settings, {key}));
    if (!part.empty()) location += (location.empty() ? "" : "/") + part;
  }
  return location;
}

/// Sorted by name.
Result<std::vector<model::Repository>> parse_repositories(const json::object& metadata) {
  std::vector<model::Repository> repositories;
  const json::object* objects = json_at(metadata, {"repositories"}).if_object();
  if (objects == nullptr) return repositories;
  ESAAS_CHECK(at_most(kRepositoriesMax, objects->size(), "repositories"));
  for (const auto& [name, value] : *objects) {
    ESAAS_CHECK(check_length(name));
    model::Repository& repository = repositories.emplace_back();
    repository.set_name(std::string(name.data(), name.size()));
    if (!value.is_object()) continue;
    repository.set_type(std::string(string_at(value.get_object(), {"type"})));
    const json::object* settings = json_at(value.get_object(), {"settings"}).if_object();
    if (settings == nullptr) continue;
    repository.set_location(location_of(*settings));
    if (const auto client = string_at(*settings, {"client"}); !client.empty())
      repository.set_client(std::string(client));
    for (const std::string_view key : model::kRepositorySettings) {
      const std::string text = without_credentials(string_at(*settings, {key}));
      if (text.empty() || text.contains('@') || repository.type() == "fs" || repository.type() == "url") continue;
      model::Setting& setting = *repository.add_settings();
      setting.set_key(std::string(key));
      setting.set_value(text);
    }
    repository.set_read_only(repository.type() == "url" || string_at(*settings, {"readonly"}) == "true");
  }
  std::size_t bytes = 0;
  for (const model::Repository& one : repositories) bytes += one.ByteSizeLong();
  ESAAS_CHECK(at_most(kRepositoriesBytesMax, bytes, "bytes in the names and locations of repositories"));
  std::ranges::sort(repositories, {}, &model::Repository::name);
  return repositories;
}

/// Before 5 a node's id is new with each start; later ones tell of that beside it.
std::map<std::string, std::string, std::less<>> parse_starts(const json::object& nodes) {
  std::map<std::string, std::string, std::less<>> starts;
  for (const auto& [id, node] : nodes) {
    const std::string_view told = string_at(node.get_object(), {"ephemeral_id"});
    starts.emplace(string_at(node.get_object(), {"name"}),
                   told.empty() ? std::string_view(id.data(), id.size()) : told);
  }
  return starts;
}

/// A setting's value as text; a list is joined by commas, as it may be given.
Result<std::string> value_text(const json::value& value) {
  if (const json::string* text = value.if_string()) return std::string(text->data(), text->size());
  const json::array* list = value.if_array();
  if (list == nullptr) return bad("a setting's value is not a string or a list of strings");
  std::string joined;
  for (const json::value& one : *list) {
    if (!one.is_string()) return bad("a setting's value is not a string or a list of strings");
    if (!joined.empty()) joined += ',';
    joined.append(one.get_string().data(), one.get_string().size());
  }
  return joined;
}

Result<std::vector<model::Setting>> flat_settings(const json::object& scope) {
  ESAAS_CHECK(at_most(kSettingsMax, scope.size(), "persistent or transient settings"));
  std::vector<model::Setting> settings;
  for (const auto& [key, value] : scope) {
    if (value.is_null()) continue;
    ESAAS_TRY(std::string text, value_text(value));
    model::Setting& setting = settings.emplace_back();
    setting.set_key(std::string(key.data(), key.size()));
    setting.set_value(std::move(text));
  }
  std::ranges::sort(settings, {}, [](const model::Setting& setting) -> const std::string& { return setting.key(); });
  return settings;
}

/// Transient settings win over persistent ones.
std::string_view setting(const json::object& answer, std::string_view key) {
  for (const std::string_view scope : {"transient", "persistent"}) {
    const json::object* settings = json_at(answer, {scope}).if_object();
    if (settings == nullptr || settings->if_contains({key.data(), key.size()}) == nullptr) continue;
    return string_at(*settings, {key});
  }
  return {};
}

bool is_not_recovered(const json::object& state) {
  return json_at(state, {"blocks", "global", kStateNotRecovered}).is_object();
}

}  // namespace

Result<model::Health> parse_health(std::string_view body, std::string_view cluster) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  const json::object& object = answer.get_object();
  ESAAS_CHECK(check_name(object, cluster));
  model::Health health;
  ESAAS_TRY(const auto status, parse_status(string_at(object, {"status"})));
  health.set_status(status);
  ESAAS_TRY(const auto nodes, number_in(object, "number_of_nodes"));
  ESAAS_TRY(const auto data_nodes, number_in(object, "number_of_data_nodes"));
  ESAAS_TRY(const auto active, number_in(object, "active_shards"));
  ESAAS_TRY(const auto relocating, number_in(object, "relocating_shards"));
  ESAAS_TRY(const auto initializing, number_in(object, "initializing_shards"));
  ESAAS_TRY(const auto unassigned, number_in(object, "unassigned_shards"));
  health.set_nodes(nodes);
  health.set_data_nodes(data_nodes);
  health.set_active_shards(active);
  health.set_relocating_shards(relocating);
  health.set_initializing_shards(initializing);
  health.set_unassigned_shards(unassigned);
  return health;
}

Result<bool> parse_has_no_master(std::string_view body, std::string_view cluster) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  const json::object& object = answer.get_object();
  ESAAS_CHECK(check_name(object, cluster));
  const json::value* master = object.if_contains("master_node");
  return master == nullptr || master->is_null();
}

std::optional<std::vector<std::string>> parse_unrecovered_members(std::string_view body, std::string_view cluster) {
  const auto answer = parse_object(body);
  if (!answer || !check_name(answer->get_object(), cluster) || !is_not_recovered(answer->get_object()))
    return std::nullopt;
  const auto names = parse_nodes(answer->get_object());
  if (!names) return std::nullopt;
  std::vector<std::string> members;
  for (const auto& [id, name] : *names) members.emplace_back(name);
  return members;
}

Result<void> parse_cluster_state(std::string_view body, std::string_view cluster, reconcile::Observation& observation) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  return read_cluster_state(answer.get_object(), cluster, observation);
}

Result<void> read_cluster_state(const json::object& object, std::string_view cluster,
                                reconcile::Observation& observation) {
  ESAAS_CHECK(check_name(object, cluster));
  if (is_not_recovered(object)) {
    return fail(ErrorCode::kUnavailable, "The cluster has not yet read its state from disk.");
  }
  ESAAS_TRY(const NodeNames names, parse_nodes(object));
  const auto master = names.find(string_at(object, {"master_node"}));
  if (master == names.end()) return fail(ErrorCode::kUnavailable, "The cluster has no elected master.");
  std::vector<ShardCopy> copies;
  const json::object* routing = json_at(object, {"routing_table"}).if_object();
  const json::object* routed = routing == nullptr ? nullptr : json_at(*routing, {"indices"}).if_object();
  const json::object nothing;
  const json::object* found = json_at(object, {"metadata"}).if_object();  // left out when all of it is
  const json::object& metadata = found == nullptr ? nothing : *found;
  if (routing != nullptr) ESAAS_CHECK(parse_routing(*routing, names, copies));
  ESAAS_TRY(auto indices, parse_indices(metadata, routed));
  ESAAS_TRY(auto voting, parse_voting(metadata, names));
  ESAAS_TRY(auto repositories, parse_repositories(metadata));
  observation.cluster_uuid = string_at(object, {"cluster_uuid"});
  observation.state_uuid = string_at(object, {"state_uuid"});
  observation.state_version = number_at(object, {"version"});
  observation.master = master->second;
  observation.nodes.clear();
  for (const auto& [id, name] : names) observation.nodes.emplace_back(name);
  std::ranges::sort(observation.nodes);
  observation.shards = std::move(copies);
  observation.closed_indices = closed_without_routing(indices, routed);
  observation.indices = std::move(indices);
  observation.repository_infos = std::move(repositories);
  observation.repositories.clear();
  for (const model::Repository& one : observation.repository_infos) observation.repositories.push_back(one.name());
  observation.starts = parse_starts(*json_at(object, {"nodes"}).if_object());
  observation.voting_configuration.reset();
  observation.voting_exclusions.reset();
  if (voting) {
    observation.voting_configuration = std::move(voting->configuration);
    observation.voting_exclusions = std::move(voting->exclusions);
  }
  return {};
}

Result<void> parse_settings(std::string_view body, reconcile::Observation& observation) {
  ESAAS_CHECK(at_most(kSettingsBytesMax, body.size(), "bytes of cluster settings"));
  ESAAS_TRY(const json::value answer, parse_object(body));
  const json::object& object = answer.get_object();
  const json::object* transient = json_at(object, {"transient"}).if_object();
  const json::object* persistent = json_at(object, {"persistent"}).if_object();
  if (transient == nullptr || persistent == nullptr) return bad("\"transient\" or \"persistent\" is missing");
  ESAAS_TRY(auto transient_settings, flat_settings(*transient));
  ESAAS_TRY(auto persistent_settings, flat_settings(*persistent));
  std::vector<std::string> excluded;
  for (const auto part : setting(object, "cluster.routing.allocation.exclude._name") | std::views::split(',')) {
    if (!part.empty()) excluded.emplace_back(part.begin(), part.end());
  }
  ESAAS_CHECK(at_most(kExcludedMax, excluded.size(), "names in cluster.routing.allocation.exclude._name"));
  std::ranges::sort(excluded);
  std::uint32_t quorum = 0;
  const std::string_view text = setting(object, "discovery.zen.minimum_master_nodes");
  if (const auto end = std::from_chars(text.data(), text.data() + text.size(), quorum);
      !text.empty() && (end.ec != std::errc{} || end.ptr != text.data() + text.size())) {
    return bad("minimum_master_nodes is not a count");
  }
  observation.excluded_nodes = std::move(excluded);
  observation.minimum_master_nodes = quorum;
  observation.allocation_enable = string_at(*transient, {"cluster.routing.allocation.enable"});
  observation.transient_settings = std::move(transient_settings);
  observation.persistent_settings = std::move(persistent_settings);
  return {};
}

Result<void> check_cluster_name(std::string_view body, std::string_view cluster) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  return check_name(answer.get_object(), cluster);
}

std::string reason_of_error(std::string_view body) {
  constexpr std::size_t kShown = 200;
  const auto answer = parse_object(body);
  if (answer) {
    if (const json::object* error = json_at(answer->get_object(), {"error"}).if_object()) {
      const std::string_view type = string_at(*error, {"type"});
      const std::string_view reason = string_at(*error, {"reason"});
      if (!type.empty()) return reason.empty() ? std::string(type) : fmt::format("{}: {}", type, reason);
    }
  }
  return std::string(body.substr(0, kShown));
}

}  // namespace esaas::es
