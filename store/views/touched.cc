#include "store/views/touched.h"

#include <algorithm>
#include <map>

#include "core/events/event.pb.h"
#include "core/model/request.h"
#include "core/state/fleet_state.h"

namespace esaas::store {
namespace {

constexpr std::string_view kReplicasKey = "index.number_of_replicas";

using Settings = google::protobuf::RepeatedPtrField<model::Setting>;
using Plugins = google::protobuf::RepeatedPtrField<model::Plugin>;

void add_settings(const event::NodeGroupConfigured& payload, std::vector<Change>& changes) {
  std::map<std::string, std::pair<std::optional<std::string>, std::optional<std::string>>> values;
  for (const model::Setting& one : payload.before()) values[one.key()].first = one.value();
  for (const model::Setting& one : payload.after()) values[one.key()].second = one.value();
  for (const auto& [key, value] : values) {
    if (value.first == value.second) continue;
    Change change;
    change.thing = model::node_setting(payload.group(), key);
    change.before = value.first ? "=" + *value.first : "";
    change.after = value.second ? "=" + *value.second : "";
    change.group = payload.group();
    change.key = key;
    change.value_before = value.first;
    changes.push_back(std::move(change));
  }
}

void add_plugins(const event::PluginsChanged& payload, std::vector<Change>& changes) {
  std::map<std::string, std::pair<const model::Plugin*, const model::Plugin*>> plugins;
  for (const model::Plugin& one : payload.before()) plugins[one.name()].first = &one;
  for (const model::Plugin& one : payload.after()) plugins[one.name()].second = &one;
  for (const auto& [name, both] : plugins) {
    Change change;
    change.thing = model::plugin_named(name);
    change.before = both.first == nullptr ? "" : both.first->SerializeAsString();
    change.after = both.second == nullptr ? "" : both.second->SerializeAsString();
    if (change.before == change.after) continue;
    change.key = name;
    if (both.first != nullptr) change.plugin_before = *both.first;
    changes.push_back(std::move(change));
  }
}

void add_requested(const event::ElasticsearchRequestIntended& payload, std::vector<Change>& changes) {
  for (const event::SettingChange& one : payload.changes()) {
    Change change;
    const bool is_of_the_cluster = one.scope() == "persistent" || one.scope() == "transient";
    change.thing = is_of_the_cluster           ? model::cluster_setting(one.scope(), one.key())
                   : one.key() == kReplicasKey ? std::string(model::kReplicasOf) + one.scope()
                                               : one.key() + " of index " + one.scope();
    change.before = one.unset_before() ? "" : "=" + one.before();
    change.after = one.unset_after() ? "" : "=" + one.after();
    change.scope = one.scope();
    change.key = one.key();
    if (!one.unset_before()) change.value_before = one.before();
    changes.push_back(std::move(change));
  }
}

void add_labels(const event::OperationRequested& payload, std::vector<Change>& changes) {
  if (!payload.has_fulfilment()) return;
  for (const model::Label& one : payload.request().label().labels()) {
    Change change;
    change.thing = "label " + one.key();
    change.after = one.value().empty() ? "" : "=" + one.value();
    change.key = one.key();
    for (const model::Label& before : payload.fulfilment().labels_before()) {
      if (before.key() != one.key()) continue;
      change.before = "=" + before.value();
      change.value_before = before.value();
    }
    changes.push_back(std::move(change));
  }
}

Change of_count(const std::string& group, std::uint32_t before, std::uint32_t after) {
  Change change;
  change.thing = model::count_of(group);
  change.before = std::to_string(before);
  change.after = std::to_string(after);
  change.group = group;
  change.count_before = before;
  return change;
}

Change of_size(const event::NodeGroupResized& payload) {
  Change change;
  change.thing = model::size_of(payload.group());
  change.before = payload.before().SerializeAsString();
  change.after = payload.after().SerializeAsString();
  change.group = payload.group();
  change.size_before = payload.before();
  return change;
}

Change of_definition(const event::CompanionChanged& payload) {
  Change change;
  change.thing = model::definition_of(payload.group());
  change.before = payload.before().SerializeAsString();
  change.after = payload.after().SerializeAsString();
  change.group = payload.group();
  change.definition_before = payload.before();
  return change;
}

/// Of something that is replaced as a whole: `before` is all that an undo needs.
Change of_whole(std::string thing, const auto& payload) {
  Change change;
  change.thing = std::move(thing);
  change.before = payload.before().SerializeAsString();
  change.after = payload.after().SerializeAsString();
  return change;
}

Change of_placement(const event::NodeGroupResized& payload) {
  Change change = of_whole(model::placement_of_group(payload.group()), payload.placement());
  change.group = payload.group();
  change.placement_before = payload.placement().before();
  return change;
}

Change of_policies(const event::PoliciesChanged& payload) {
  Change change = of_whole("policies", payload);
  change.policies_before = payload.before();
  change.had_policies = payload.has_before();
  return change;
}

Change of_access(const event::ProxyAccessChanged& payload) {
  Change change = of_whole("access", payload);
  change.access_before = payload.before();
  return change;
}

Change of_name(std::string_view thing, const auto& payload) {
  Change change;
  change.thing = thing;
  change.before = payload.before();
  change.after = payload.after();
  change.value_before = payload.before();
  return change;
}

Change of_suspension(bool is_suspended) {
  Change change;
  change.thing = model::kSuspension;
  change.before = is_suspended ? "" : "suspended";
  change.after = is_suspended ? "suspended" : "";
  return change;
}

}  // namespace

std::vector<Change> changes_of(const event::Event& event) {
  std::vector<Change> changes;
  switch (event.payload_case()) {
    case event::Event::kOperationRequested: add_labels(event.operation_requested(), changes); break;
    case event::Event::kNodeGroupScaled: {
      const auto& scaled = event.node_group_scaled();
      changes.push_back(of_count(scaled.group(), scaled.count_before(), scaled.count_after()));
      break;
    }
    case event::Event::kNodeGroupAdded: {
      const auto& group = event.node_group_added().group();
      changes.push_back(of_count(group.name(), 0, group.count()));
      break;
    }
    case event::Event::kCompanionChanged: changes.push_back(of_definition(event.companion_changed())); break;
    case event::Event::kNodeGroupResized: {
      const auto& resized = event.node_group_resized();
      changes.push_back(resized.has_placement() ? of_placement(resized) : of_size(resized));
      break;
    }
    case event::Event::kNodeGroupConfigured: add_settings(event.node_group_configured(), changes); break;
    case event::Event::kClusterVersionChanged:
      changes.push_back(of_name(model::kVersion, event.cluster_version_changed()));
      break;
    case event::Event::kClusterPlatformChanged:
      if (const auto& moved = event.cluster_platform_changed(); moved.before() != moved.after())
        changes.push_back(of_name("platform", moved));
      break;
    case event::Event::kClusterSuspended: changes.push_back(of_suspension(true)); break;
    case event::Event::kClusterResumed: changes.push_back(of_suspension(false)); break;
    case event::Event::kPluginsChanged: add_plugins(event.plugins_changed(), changes); break;
    case event::Event::kPoliciesChanged: changes.push_back(of_policies(event.policies_changed())); break;
    case event::Event::kLifecycleChanged: changes.push_back(of_whole("lifecycle", event.lifecycle_changed())); break;
    case event::Event::kContentChanged:
      if (!event.content_changed().adopts()) changes.push_back(of_whole("content", event.content_changed()));
      break;
    case event::Event::kProxyAccessChanged: changes.push_back(of_access(event.proxy_access_changed())); break;
    case event::Event::kElasticsearchRequestIntended:
      add_requested(event.elasticsearch_request_intended(), changes);
      break;
    default: break;
  }
  return changes;
}

}  // namespace esaas::store
