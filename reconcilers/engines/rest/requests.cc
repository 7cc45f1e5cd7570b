#include "reconcilers/engines/rest/requests.h"

#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

#include <algorithm>
#include <string_view>
#include <utility>

#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "reconcilers/engines/rest/observation_parser.h"
#include "reconcilers/plan/voter_id.h"

namespace esaas::es {
namespace {

/// A version that nobody knows is taken for the newest.
bool has(const model::Engines& capability, std::string_view version) {
  return !model::parse_engine(version) || capability.contains(version);
}

std::string joined_ids(const google::protobuf::RepeatedPtrField<std::string>& names) {
  std::string text;
  for (const std::string_view name : names) {
    text.append(text.empty() ? "" : ",").append(name.substr(reconcile::kById.size()));
  }
  return text;
}

SettingRequest voting_exclusions_request(const event::VotingExclusionsIntended& intent, std::string_view version) {
  const std::string path = "/_cluster/voting_config_exclusions";
  if (intent.nodes().empty()) return {"DELETE", path + "?wait_for_removal=false", {}};
  // By name only what is there can be excluded so that its vote goes; ids are taken from 7.8 on, and never with names.
  if (std::ranges::all_of(intent.nodes(), [](std::string_view name) { return name.starts_with(reconcile::kById); })) {
    return {"POST", path + "?timeout=2s&node_ids=" + joined_ids(intent.nodes()), {}};
  }
  const std::string names = joined(intent.nodes());
  // Until 7.7 the names are a part of the path.
  const bool in_query = has(can::kExcludeVotersById, version);
  return {"POST", path + (in_query ? "?timeout=2s&node_names=" + names : "/" + names + "?timeout=2s"), {}};
}

}  // namespace

std::string with_timeouts(std::string_view path) {
  return std::string(path) + (path.contains('?') ? "&" : "?") +
         "master_timeout=" + std::to_string(kMasterTimeout.count()) + "s&timeout=30s";
}

std::string joined(const Names& names) {
  std::string text;
  for (const std::string& name : names) text += (text.empty() ? "" : ",") + name;
  return text;
}

std::string mark_of(const event::ExclusionsIntended& intent) {
  return intent.has_owners() ? std::string(3 - intent.owners().turn() % 2, ',') : std::string();
}

std::string excluded_names(const event::ExclusionsIntended& intent) {
  if (intent.nodes().empty()) return joined(intent.owners().nodes());
  Names names = intent.nodes();
  for (const std::string& name : intent.owners().nodes()) {
    if (std::ranges::find(intent.nodes(), name) == intent.nodes().end()) *names.Add() = name;
  }
  return joined(names) + mark_of(intent);
}

std::string excluded_outside_nodes(const event::ExclusionsIntended& intent) {
  return intent.outside_nodes().empty() ? std::string() : intent.outside_nodes() + mark_of(intent);
}

std::string exclusions_body(const event::ExclusionsIntended& intent, std::string_view version) {
  const event::OwnersExclusions& owners = intent.owners();
  const bool can_unset = !version.empty() && has(can::kUnsetSettings, version);
  const bool is_ours = !intent.nodes().empty();
  boost::json::object settings;
  boost::json::value& names = settings["cluster.routing.allocation.exclude._name"];
  if (is_ours || owners.transient() || !can_unset) names = excluded_names(intent);
  for (const model::Setting& filter : owners.filters()) {
    boost::json::value& value = settings[filter.key()];
    if (filter.value().empty() || (!is_ours && filter.unset())) continue;  // null
    value = filter.value() + (is_ours ? mark_of(intent) : "");
  }
  boost::json::object body{{"transient", std::move(settings)}};
  if (intent.has_outside_nodes()) {
    boost::json::value& outside = body["persistent"].emplace_object()[kExcludedOutsideNodes];
    if (!intent.outside_nodes().empty() || !can_unset) outside = excluded_outside_nodes(intent);
  }
  return boost::json::serialize(body);
}

std::string minimum_master_nodes_body(const event::MinimumMasterNodesIntended& intent) {
  return boost::json::serialize(
      boost::json::value{{"persistent", {{"discovery.zen.minimum_master_nodes", intent.value()}}}});
}

std::string allocation_body(const event::AllocationIntended& intent, std::string_view version) {
  boost::json::value value = nullptr;
  if (!intent.enable().empty()) {
    value = intent.enable();
  } else if (!intent.owners().empty()) {
    value = intent.owners();
  } else if (!has(can::kUnsetSettings, version)) {
    value = "all";
  }
  return boost::json::serialize(boost::json::value{{"transient", {{"cluster.routing.allocation.enable", value}}}});
}

std::string settings_body(const std::vector<model::Setting>& persistent, const std::vector<model::Setting>& transient) {
  const auto scope = [](const std::vector<model::Setting>& settings) {
    boost::json::object object;
    for (const model::Setting& setting : settings) {
      object[setting.key()] = setting.unset() ? boost::json::value(nullptr) : boost::json::value(setting.value());
    }
    return object;
  };
  boost::json::object body;
  if (!persistent.empty()) body["persistent"] = scope(persistent);
  if (!transient.empty()) body["transient"] = scope(transient);
  return boost::json::serialize(body);
}

std::string replicas_body(std::uint32_t replicas) {
  return boost::json::serialize(boost::json::value{{"index", {{"number_of_replicas", replicas}}}});
}

std::string empty_primaries_body(const std::vector<reconcile::ShardName>& shards, std::vector<std::string> nodes) {
  boost::json::array commands;
  for (const reconcile::ShardName& one : shards) {
    for (const std::string& node : nodes) {
      commands.push_back(boost::json::object{
          {"allocate", {{"index", one.index}, {"shard", one.shard}, {"node", node}, {"allow_primary", true}}}});
    }
    // So that the shards spread.
    if (!nodes.empty()) std::ranges::rotate(nodes, nodes.begin() + 1);
  }
  return boost::json::serialize(boost::json::object{{"commands", std::move(commands)}});
}

std::string durability_body(std::string_view value) {
  return boost::json::serialize(boost::json::object{{"index.translog.durability", value}});
}

std::string initial_shards_body(std::string_view value) {
  return boost::json::serialize(boost::json::value{{"index", {{"recovery", {{"initial_shards", value}}}}}});
}

std::string repository_body(const std::string& location, bool read_only, const std::string& type,
                            const std::string& client,
                            const google::protobuf::RepeatedPtrField<model::Setting>& further) {
  boost::json::object settings;
  if (type.empty() || type == "fs") {
    settings["location"] = location;
  } else {
    const std::size_t slash = location.find('/');
    settings[type == "azure" ? "container" : "bucket"] = location.substr(0, slash);
    if (slash != std::string::npos) settings["base_path"] = location.substr(slash + 1);
    if (!client.empty()) settings["client"] = client;
    for (const model::Setting& setting : further) settings[setting.key()] = setting.value();
  }
  if (read_only) settings["readonly"] = true;
  return boost::json::serialize(
      boost::json::object{{"type", type.empty() ? "fs" : type}, {"settings", std::move(settings)}});
}

std::string snapshot_body(const std::vector<std::string>& indices, bool include_global_state) {
  boost::json::object body;
  std::string names;
  for (const std::string& index : indices) names += (names.empty() ? "" : ",") + index;
  if (!names.empty()) body["indices"] = names;
  body["include_global_state"] = include_global_state;
  return boost::json::serialize(body);
}

SettingRequest setting_request(const event::Event& intent, std::string_view version) {
  const auto settings = [](std::string body) {
    return SettingRequest{"PUT", with_timeouts("/_cluster/settings"), std::move(body)};
  };
  switch (intent.payload_case()) {
    case event::Event::kVotingExclusionsIntended:
      return voting_exclusions_request(intent.voting_exclusions_intended(), version);
    case event::Event::kAllocationIntended: return settings(allocation_body(intent.allocation_intended(), version));
    case event::Event::kExclusionsIntended: return settings(exclusions_body(intent.exclusions_intended(), version));
    default: return settings(minimum_master_nodes_body(intent.minimum_master_nodes_intended()));
  }
}

}  // namespace esaas::es
