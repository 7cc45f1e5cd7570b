// How operations on the nodes of Elasticsearch begin: scale, resize, restart, upgrade, configure, plugins.

#include <algorithm>

#include "core/commands/begin.h"
#include "core/commands/checks.h"
#include "core/commands/cluster_security.h"
#include "core/commands/companions.h"
#include "core/commands/groups.h"
#include "core/commands/placement.h"
#include "core/commands/validate.h"
#include "core/commands/validate_group.h"
#include "core/commands/validate_settings.h"
#include "core/events/event.pb.h"
#include "core/gate/warrants.h"
#include "core/model/task_state.h"
#include "core/model/upgrade_path.h"
#include "core/state/removals.h"

namespace esaas::command {
namespace {

Result<void> check_count(const state::Cluster& cluster, const std::string& group, std::uint32_t count) {
  model::ClusterSpec after = cluster.spec();
  for (auto& changed : *after.mutable_node_groups()) {
    if (changed.name() == group) changed.set_count(count);
  }
  return validate_shape(after, "count");
}

event::Event full_restart_began(std::string why) {
  event::Event event;
  event.mutable_full_restart_began()->set_why(std::move(why));
  return event;
}

event::Event plugins_changed(const state::Cluster& cluster, Plugins after) {
  std::ranges::sort(after, {}, [](const model::Plugin& plugin) { return plugin.name(); });
  event::Event event;
  auto& payload = *event.mutable_plugins_changed();
  *payload.mutable_before() = cluster.spec().plugins();
  *payload.mutable_after() = std::move(after);
  return event;
}

bool is_of_elasticsearch(const state::Cluster& cluster, const state::Node& node) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  return group != nullptr && !state::is_companion(*group);
}

/// Elasticsearch looks at its plugins and settings before it writes to its data. A node that got further, although it
/// joined nobody, leaves files that the major version before refuses to read (seen with 5.6, 6.8 and 7.17).
bool has_left_its_data_alone(const state::Node& node) {
  const bool is_explained = node.failure().task_id() == node.task().task_id();
  return model::is_terminal(node.task().state()) && is_explained && node.failure().is_before_data();
}

/// Why the version can not go back to this older one; empty: it can.
std::string obstacle_to_go_back(const state::Cluster& cluster, const std::string& version) {
  const std::string& joined = cluster.version_joined();
  if (joined.empty() || model::is_older(version, joined)) {
    return model::upgrade_path(cluster.spec().version(), version).why;
  }
  if (version != joined && model::upgrade_path(joined, version).kind != model::UpgradeKind::kRolling) {
    return "the data was written by " + joined + ": a rollback is possible only to that version";
  }
  for (const state::Node& node : cluster.nodes()) {
    if (!node.has_task() || !is_of_elasticsearch(cluster, node)) continue;
    const std::string& runs = node.task().inputs().version();
    if (!model::is_older(version, runs) || has_left_its_data_alone(node)) continue;
    return node.name() + " was started with " + runs + " and may have changed its data: " + version +
           " could not read it; fix what keeps the node from starting instead";
  }
  return {};
}

bool is_same_plugin(const model::Plugin& left, const model::Plugin& right) {
  return left.name() == right.name() && left.uri() == right.uri() && left.sha256() == right.sha256();
}

}  // namespace

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::ScaleNodeGroup& request) {
  ESAAS_CHECK(must_run(cluster));
  if (request.has_add()) return begin_addition(cluster, id, request);
  if (request.remove()) return begin_removal(cluster, id, request);
  ESAAS_TRY(const model::NodeGroup* group, group_of(cluster, request.group()));
  if (group->has_companion()) {
    ESAAS_CHECK(installed_companion(cluster, request.group()));
    ESAAS_CHECK(in_range(request.count(), 1, kInstancesMax, "count"));
  } else {
    ESAAS_CHECK(elasticsearch_group_of(cluster, request.group()));
    ESAAS_CHECK(validate_count(group, request.count()));
  }
  if (group->count() == request.count()) {
    return refuse("count", "group " + group->name() + " has " + std::to_string(group->count()) + " nodes already",
                  "changes_something");
  }
  if (!group->has_companion()) ESAAS_CHECK(check_count(cluster, request.group(), request.count()));
  return Events{started(id), scaled(request.group(), group->count(), request.count())};
}

/// Size, placement and count are one change, so that no node is made twice.
Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::ResizeNodeGroup& request) {
  ESAAS_CHECK(must_run(cluster));
  ESAAS_TRY(const model::NodeGroup* group, elasticsearch_group_of(cluster, request.group()));
  const model::Resources after = with(group->resources(), request.resources());
  const std::uint32_t count = request.count() == 0 ? group->count() : request.count();
  Events events{started(id)};
  if (request.has_placement()) {
    model::NodeGroup placed = *group;
    placed.set_disk_type(request.placement().disk_type());
    ESAAS_CHECK(validate_place(placed, "placement"));
    change_placement(cluster, *group, request.placement(), events);
  }
  if (!same(after, group->resources())) events.push_back(resized(request.group(), group->resources(), after));
  if (count != group->count()) {
    ESAAS_CHECK(check_count(cluster, request.group(), count));
    events.push_back(scaled(request.group(), group->count(), count));
  }
  if (events.size() > 1) return events;
  return refuse("resources", "group " + group->name() + " already has these values", "changes_something");
}

/// Companions go on unless they are named: a restart of the proxies cuts connections for nothing.
Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::RestartCluster& request) {
  ESAAS_CHECK(must_run(cluster));
  if (request.full()) {
    ESAAS_CHECK(
        validate_confirm(request.confirm(), cluster.name(), "the cluster is unavailable during a full restart"));
  }
  event::Event event;
  auto& payload = *event.mutable_restart_requested();
  if (request.has_authority()) {
    ESAAS_CHECK(check_authority_step(cluster, request.authority()));
    payload.set_authority(request.authority());
    if (request.authority() != model::AUTHORITY_STEP_ADD)
      *event.mutable_warrant() = gate::by_request(0, "A person replaces the certificate authority.");
  }
  if (request.has_node()) {
    const auto node = std::ranges::find(cluster.nodes(), request.node(), &state::Node::name);
    if (node == cluster.nodes().end()) return refuse("node", "is not a node of this cluster", "known");
    if (node->removing() && !node->task().has_left_at_us())
      return refuse("node", "is leaving the cluster", "node_stays");
    if (!is_of_elasticsearch(cluster, *node))
      return refuse("node", "is not an Elasticsearch node: restart its group", "elasticsearch_node");
    payload.set_node(node->name());
  } else if (request.group().empty()) {
    for (const model::NodeGroup& group : cluster.spec().node_groups()) {
      if (!state::is_companion(group) && state::is_in_use(cluster, group)) payload.add_groups(group.name());
    }
  } else {
    ESAAS_TRY(const model::NodeGroup* group, group_of(cluster, request.group()));
    payload.add_groups(group->name());
  }
  Events events{started(id), std::move(event)};
  if (request.full()) events.push_back(full_restart_began("A full restart was requested."));
  return events;
}

bool is_stopping_all(const state::Cluster& cluster) {
  if (!cluster.has_full_restart()) return false;
  if (cluster.full_restart().stopped()) return true;
  // An earlier kill is another operation's.
  return std::ranges::any_of(cluster.nodes(), [&](const state::Node& node) {
    return is_of_elasticsearch(cluster, node) && node.task().kill_intended() &&
           node.task().launch_seq() < cluster.full_restart().seq() &&
           (cluster.full_restart().prepared() ||
            node.task().kill_intended_at_us() >= cluster.full_restart().since_at_us());
  });
}

Result<Events> go_back_to(const state::Cluster& cluster, const std::string& version) {
  if (std::string obstacle = obstacle_to_go_back(cluster, version); !obstacle.empty()) {
    return refuse("version", obstacle, "no_downgrade");
  }
  Events events(1);
  event::ClusterVersionChanged& payload = *events.front().mutable_cluster_version_changed();
  payload.set_before(cluster.spec().version());
  payload.set_after(version);
  // Where none was told to stop yet, all run with the older version still.
  if (cluster.has_full_restart() && !is_stopping_all(cluster)) {
    events.emplace_back().mutable_full_restart_ended()->set_why("Version " + version + " is the target version again.");
  }
  return events;
}

/// What is wanted changes when the indices have been looked at and the snapshot is there: that is a reconciler's. The
/// way back, while there is one, needs neither. A target above the data's version that was asked for with a snapshot is
/// reached from that version, as by any upgrade.
Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::UpgradeCluster& request) {
  ESAAS_CHECK(must_run(cluster));
  if (model::is_older(request.version(), cluster.spec().version())) {
    ESAAS_TRY(Events events, go_back_to(cluster, request.version()));
    if (!request.repository().empty() && request.version() != cluster.version_joined()) {
      ESAAS_TRY(events, go_back_to(cluster, cluster.version_joined()));
    }
    events.insert(events.begin(), started(id));
    return events;
  }
  const std::string& joined = cluster.version_joined();
  // Data is of the version that ran last, and not of the one that never did.
  const bool is_data_older = model::is_older(joined, cluster.spec().version());
  model::UpgradePath path = model::upgrade_path(cluster.spec().version(), request.version());
  if (is_data_older && path.kind != model::UpgradeKind::kRefused) {
    path = model::upgrade_path(joined, request.version());
  }
  if (path.kind == model::UpgradeKind::kRefused) return refuse("version", path.why, path.rule);
  if (path.kind == model::UpgradeKind::kFullRestart) {
    ESAAS_CHECK(validate_confirm(
        request.confirm(), cluster.name(),
        path.why + ", so all nodes stop and the cluster is unavailable meanwhile; this cannot be undone"));
  }
  return Events{started(id)};
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::ConfigureNodeGroup& request) {
  ESAAS_CHECK(must_run(cluster));
  ESAAS_TRY(const model::NodeGroup* group, elasticsearch_group_of(cluster, request.group()));
  const Settings after = merged(group->settings(), request.settings());
  if (after.size() > kSettingsMax) {
    return refuse("settings", "the group would have more than " + std::to_string(kSettingsMax), "settings_max");
  }
  const auto equal = [](const model::Setting& left, const model::Setting& right) {
    return left.key() == right.key() && left.value() == right.value();
  };
  if (std::ranges::equal(group->settings(), after, equal)) {
    return refuse("settings", "group " + group->name() + " already has these values", "changes_something");
  }
  event::Event event;
  auto& payload = *event.mutable_node_group_configured();
  payload.set_group(request.group());
  *payload.mutable_before() = group->settings();
  *payload.mutable_after() = after;
  return Events{started(id), std::move(event)};
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::InstallPlugin& request) {
  ESAAS_CHECK(must_run(cluster));
  Plugins after = cluster.spec().plugins();
  const auto found = std::ranges::find(after, request.plugin().name(), &model::Plugin::name);
  if (found == after.end()) {
    *after.Add() = request.plugin();
  } else if (is_same_plugin(*found, request.plugin())) {
    return refuse("plugin", request.plugin().name() + " is already installed", "changes_something");
  } else {
    *found = request.plugin();
  }
  if (after.size() > kPluginsMax) {
    return refuse("plugin", "the cluster would have more than " + std::to_string(kPluginsMax), "plugins_max");
  }
  return Events{started(id), plugins_changed(cluster, std::move(after))};
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::RemovePlugin& request) {
  ESAAS_CHECK(must_run(cluster));
  Plugins after = cluster.spec().plugins();
  const auto found = std::ranges::find(after, request.name(), &model::Plugin::name);
  if (found == after.end()) {
    std::string known;
    for (const model::Plugin& plugin : after) known += (known.empty() ? "" : ", ") + plugin.name();
    return refuse(
        "name",
        "cluster " + cluster.name() + " has " + (known.empty() ? "no plugin" : known) + ", not " + request.name(),
        "known_plugin");
  }
  after.erase(found);
  return Events{started(id), plugins_changed(cluster, std::move(after))};
}

}  // namespace esaas::command
