#include "reconcilers/nodes/restarts/upgrade_obstacles.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "core/model/capabilities.h"
#include "core/model/upgrade_path.h"
#include "core/state/fleet_state.h"
#include "reconcilers/before7/recovery_guard.h"
#include "reconcilers/plan/cluster_settings.h"
#include "reconcilers/plan/requests/index_replicas.h"

namespace esaas::reconcile {
namespace {

/// From 7.0 on a cluster takes no more shards a node, unless cluster.max_shards_per_node says otherwise.
constexpr std::uint64_t kShardsPerNode = 1000;
constexpr std::string_view kShardsPerNodeSetting = "cluster.max_shards_per_node";
constexpr std::size_t kIndicesShown = 100;

bool is_too_old(const IndexInfo& index, const std::string& target) {
  return index.created_version != 0 && !model::can_open(target, index.created_version);
}

bool is_engines_own(const IndexInfo& index) { return index.name.starts_with('.') && !index.name.starts_with(".ds-"); }

void add_old_system_indices(const state::Cluster& cluster, const Observation& seen, const std::string& target,
                            std::vector<std::string>& obstacles) {
  std::vector<std::string> names;
  for (const IndexInfo& index : seen.indices) {
    if (is_too_old(index, target) && is_engines_own(index)) names.push_back(index.name);
  }
  if (names.empty()) return;
  obstacles.push_back(fmt::format(
      "{} cannot read these system indices: {}. They may hold users or dashboards, so do not delete them. {}", target,
      listed(names, kIndicesShown),
      can::kMigrateSystemIndices.contains(cluster.spec().version())
          ? "Migrate them with POST /_migration/system_features, and reindex those that it leaves."
          : "Reindex each into a new index, and give that its name as an alias."));
}

/// The upgrade removes their guard, and 5.x opens an index of 2.x from whichever copies it finds.
void add_closed_under_guard(const state::Cluster& cluster, const Observation& seen, const std::string& target,
                            std::vector<std::string>& obstacles) {
  if (!can::kPromoteStaleCopies.contains(cluster.spec().version()) || can::kPromoteStaleCopies.contains(target)) return;
  std::vector<std::string> names;
  for (const IndexInfo& index : seen.indices) {
    if (!index.open && (index.initial_shards == kAllNodes || index.initial_shards == kAllCopies))
      names.push_back(index.name);
  }
  if (names.empty()) return;
  obstacles.push_back(
      fmt::format("These closed indices may have a stale shard copy: {}. Open them until they are green.",
                  listed(names, kIndicesShown)));
}

/// Named by the version that created them, the oldest first.
void add_old_indices(const Observation& seen, const std::string& target, std::vector<std::string>& obstacles) {
  std::map<std::uint32_t, std::vector<std::string>> old;
  bool is_one_closed = false;
  for (const IndexInfo& index : seen.indices) {
    if (!is_too_old(index, target) || is_engines_own(index)) continue;
    old[index.created_version].push_back(index.open ? index.name : index.name + " (closed)");
    is_one_closed = is_one_closed || !index.open;
  }
  if (old.empty()) return;
  std::string text;
  for (const auto& [version, names] : old) {
    text += fmt::format("{}{} {} created by {}", text.empty() ? "" : "; ",
                        names.size() == 1 ? "Index " + names.front() : "Indices " + listed(names, kIndicesShown),
                        names.size() == 1 ? "was" : "were", model::creator_of(version));
  }
  obstacles.push_back(fmt::format(
      "{}: {} cannot read {}. Reindex each into a new index, or delete it{}. `esaas cluster follower create` "
      "reindexes a whole cluster.",
      text, target, old.size() == 1 && old.begin()->second.size() == 1 ? "it" : "them",
      is_one_closed ? "; a closed one must be opened first" : ""));
}

std::uint64_t shards_per_node(const Observation& seen) {
  return count_in_force(seen, kShardsPerNodeSetting).value_or(kShardsPerNode);
}

void add_too_many_shards(const Observation& seen, const std::string& target, std::vector<std::string>& obstacles) {
  if (!can::kLimitShardsPerNode.contains(target) || seen.health.data_nodes() == 0) return;
  std::uint64_t shards = 0;
  for (const IndexInfo& index : seen.indices) {
    if (index.open) shards += std::uint64_t{index.shards} * (index.replicas + 1);
  }
  const std::uint64_t most = shards_per_node(seen) * seen.health.data_nodes();
  if (shards <= most) return;
  obstacles.push_back(fmt::format(
      "The cluster has {} open shards, and {} creates no index beyond {} on {} data node{}. Delete or close "
      "indices, lower their replicas, add data nodes, or raise {}.",
      shards, target, most, seen.health.data_nodes(), seen.health.data_nodes() == 1 ? "" : "s", kShardsPerNodeSetting));
}

}  // namespace

std::string index_without_version(const Observation& seen) {
  for (const IndexInfo& index : seen.indices) {
    if (index.created_version == 0) return index.name;
  }
  // Every shard belongs to an index, so an answer that lists shards of others is incomplete.
  for (const ShardCopy& copy : seen.shards) {
    if (!std::ranges::binary_search(seen.indices, copy.index, {}, &IndexInfo::name)) return copy.index;
  }
  return {};
}

std::vector<std::string> upgrade_obstacles(const state::Cluster& cluster, const Observation& seen,
                                           const std::string& target) {
  std::vector<std::string> obstacles;
  add_old_indices(seen, target, obstacles);
  add_old_system_indices(cluster, seen, target, obstacles);
  add_too_many_shards(seen, target, obstacles);
  add_closed_under_guard(cluster, seen, target, obstacles);
  if (cluster.name() == "nodes" && can::kRefuseClusterNamedNodes.contains(target)) {
    obstacles.emplace_back(
        "Elasticsearch 6.x does not start in a cluster named \"nodes\". Restore a snapshot into a cluster of another "
        "name.");
  }
  const auto has_x_pack = [](const NodeInfo& node) { return node.attributes.contains("xpack.installed"); };
  if (!can::kFollowXPack.contains(target) && std::ranges::any_of(seen.node_infos, has_x_pack)) {
    obstacles.emplace_back(
        "OpenSearch succeeds only the OSS build of Elasticsearch, and this one has X-Pack. Use `esaas cluster follower "
        "create`.");
  }
  return obstacles;
}

}  // namespace esaas::reconcile
