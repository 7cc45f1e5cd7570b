#include "reconcilers/engines/rest/state_parts.h"

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/url.h"
#include "reconcilers/engines/rest/json_reading.h"
#include "reconcilers/engines/rest/observation_parser.h"

namespace esaas::es {
namespace {

namespace json = boost::json;

/// The id of the block "index closed".
constexpr std::string_view kClosedBlock = "4";
/// A request line has at most 4,096 bytes.
constexpr std::size_t kNamesBytesMax = 2'000;

Result<json::object> object_in(const Result<RequestAnswer>& answer) {
  ESAAS_TRY(const auto body, body_of(answer));
  ESAAS_TRY(json::value value, parse_object(body));
  return std::move(value.get_object());
}

std::string in_path(const std::vector<std::string>& names) {
  std::string text;
  for (const std::string& name : names) text += (text.empty() ? "" : ",") + percent_encode(name);
  return text;
}

}  // namespace

Result<StateVersion> parse_state_version(std::string_view body, std::string_view cluster) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  ESAAS_CHECK(check_name(answer.get_object(), cluster));
  const std::string_view master = string_at(answer, {"master_node"});
  if (master.empty()) return fail(ErrorCode::kUnavailable, "The cluster has no elected master.");
  return StateVersion{std::string(string_at(answer, {"state_uuid"})), std::string(master),
                      std::string(string_at(answer, {"nodes", master, "name"}))};
}

Result<StateParts> StateParts::join(const AnswerTo& answer_to) {
  for (const std::string_view path : kStateParts) {
    if (const auto& answer = *answer_to(path); !answer) return std::unexpected(answer.error());
  }
  StateParts parts;
  ESAAS_TRY(parts.state_, object_in(*answer_to(kRoutingPath)));
  const auto votes = object_in(*answer_to(kVotesPath));
  const auto settings = object_in(*answer_to(kIndexSettingsPath));
  const auto aliases = object_in(*answer_to(kAllAliasesPath));
  auto repositories = object_in(*answer_to(kRepositoriesPath));
  // Votes are ids, which only the members of the same state explain.
  parts.needs_whole_ =
      !votes || !settings || !aliases || !repositories ||
      (votes->contains("metadata") && object_at(*votes, {"nodes"}) != object_at(parts.state_, {"nodes"}));
  if (parts.needs_whole_) return parts;
  parts.state_["metadata"] = object_at(*votes, {"metadata"});
  parts.metadata("repositories") = std::move(*repositories);
  parts.add_indices(*settings, *aliases);
  return parts;
}

json::object& StateParts::metadata(std::string_view member) {
  json::value& value = state_["metadata"].get_object()[member];
  return value.is_object() ? value.get_object() : value.emplace_object();
}

/// The routing table and the blocks decide which indices exist, since they are of one version with the members.
void StateParts::add_indices(const json::object& settings, const json::object& aliases) {
  json::object& indices = metadata("indices");
  const json::object& blocks = object_at(state_, {"blocks", "indices"});
  std::set<std::string_view> names;
  for (const auto& routed : object_at(state_, {"routing_table", "indices"})) names.insert(routed.key());
  for (const auto& blocked : blocks) {
    if (object_at(blocked.value()).contains(kClosedBlock)) names.insert(blocked.key());
  }
  for (const std::string_view name : names) {
    // An alias that was migrated to a data stream leaves hidden indices with their former names.
    const bool is_hidden = string_at(settings, {name, "settings", "index", "hidden"}) == "true";
    if (name.contains(".ds-") || (is_hidden && !name.starts_with('.'))) backing_.emplace_back(name);
    // An index that is still being closed has a block of the same id.
    const std::string_view block = string_at(blocks, {name, kClosedBlock, "description"});
    if (!settings.contains(name) || (!block.empty() && block != "index closed")) {
      missing_.emplace_back(name);
      continue;
    }
    json::object& index = indices[name].emplace_object();
    index["state"] = block.empty() ? "open" : "close";
    index["settings"] = json_at(settings, {name, "settings"});
    json::array& own = index["aliases"].emplace_array();
    for (const auto& alias : object_at(aliases, {name, "aliases"})) own.emplace_back(alias.key());
  }
  asks_for_hidden_ = std::ranges::any_of(backing_, [](const std::string& name) {
    return name.starts_with(".ds-.") || name.starts_with(".ds-ilm-history-");
  });
  // An index without routing or block is rare, and must not look like one that does not exist.
  for (const auto& index : settings) {
    if (!names.contains(index.key())) needs_whole_ = true;
  }
  if (in_path(missing_).size() > kNamesBytesMax) needs_whole_ = true;
}

std::optional<std::string> StateParts::path_of_missing() const {
  if (needs_whole_) return std::string(kStatePath);
  if (!missing_.empty())
    return "/_cluster/state/metadata/" + in_path(missing_) + std::string(kStatePath.substr(kStatePath.find('?')));
  if (!backing_.empty()) return std::string(kDataStreamsPath) + (asks_for_hidden_ ? "&expand_wildcards=all" : "");
  return std::nullopt;
}

Result<void> StateParts::add_missing(const Result<RequestAnswer>& answer) {
  auto object = object_in(answer);
  if (!answer || (needs_whole_ && !object)) return std::unexpected(object.error());
  if (needs_whole_) {
    *this = {};
    state_ = std::move(*object);
  } else if (!object) {
    needs_whole_ = true;
  } else if (!missing_.empty()) {
    add_named_indices(*object);
  } else {
    add_data_streams(*object);
  }
  return {};
}

void StateParts::add_named_indices(const json::object& answer) {
  for (const std::string& name : std::exchange(missing_, {})) {
    const json::value& index = json_at(answer, {"metadata", "indices", name});
    metadata("indices")[name] = index;
    if (index.is_null()) needs_whole_ = true;
  }
}

void StateParts::add_data_streams(const json::object& answer) {
  json::object& streams = metadata("data_stream")["data_stream"].emplace_object();
  std::set<std::string_view> explained;
  for (const json::value& stream : array_at(answer, {"data_streams"})) {
    streams[string_at(stream, {"name"})] = stream;
    for (const json::value& index : array_at(stream, {"indices"})) explained.insert(string_at(index, {"index_name"}));
  }
  for (const std::string& name : std::exchange(backing_, {})) {
    if (name.contains(".ds-") && !explained.contains(name)) needs_whole_ = true;
  }
}

}  // namespace esaas::es
