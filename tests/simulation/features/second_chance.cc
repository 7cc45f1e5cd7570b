#include "tests/simulation/features/second_chance.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/model/rule_ids.h"
#include "core/state/following.h"
#include "core/state/kept.h"

namespace esaas::simulation {

using std::chrono::seconds;

/// Without constraints, so that a lost node finds another place.
void SecondChance::shape(Appetite& appetite) const {
  appetite.clusters_max = 2;
  appetite.says_where = false;
}

void SecondChance::begin() {
  repeat(seconds{5}, seconds{40}, [this] { act(); });
  repeat(seconds{30}, seconds{120}, [this] {
    if (const state::Cluster* cluster = some_cluster()) lose_a_node(*cluster);
  });
  watch();
}

void SecondChance::end() {
  for (const std::string& agent : installation_.mesos.agent_names()) installation_.mesos.reactivate_agent(agent);
}

// ---- What people ask for ----

void SecondChance::act() {
  const state::Cluster* cluster = some_cluster();
  if (cluster == nullptr) return;
  if (!cluster->kept().items().empty() && prng_.chance(2, 3)) return use_kept(*cluster);
  model::Request request;
  const auto keep_s = static_cast<std::uint32_t>(prng_.between(20, 200));
  if (cluster->has_deleted() && prng_.chance(3, 4)) {
    request.mutable_undelete();
  } else if (prng_.chance(1, 4)) {
    installation_.workload.ask(command::SetTenantRetention{cluster->tenant(), prng_.chance(1, 4) ? 0 : keep_s, {}});
    return;
  } else if (prng_.chance(1, 2)) {
    return protect(cluster->name(), !cluster->is_protected());
  } else {
    request.mutable_delete_()->set_confirm(cluster->name());
    request.mutable_delete_()->set_keep_s(cluster->has_deleted() ? 0 : keep_s);
  }
  installation_.workload.ask(cluster->name(), std::move(request));
}

void SecondChance::use_kept(const state::Cluster& cluster) {
  const auto& items = cluster.kept().items();
  const std::string& name = items[static_cast<int>(prng_.below(static_cast<std::uint64_t>(items.size())))].name();
  model::Request request;
  if (prng_.chance(3, 4)) {
    request.mutable_restore_kept()->set_name(name);
  } else {
    request.mutable_purge_kept()->set_name(name);
    request.mutable_purge_kept()->set_confirm(cluster.name());
  }
  installation_.workload.ask(cluster.name(), std::move(request));
}

/// A drain is the quickest way to an agent that is away and comes back with its volumes.
void SecondChance::lose_a_node(const state::Cluster& cluster) {
  MesosSide& mesos = installation_.mesos;
  if (cluster.nodes().empty() || !mesos.master_up()) return;
  const state::Node& node =
      cluster.nodes(static_cast<int>(prng_.below(static_cast<std::uint64_t>(cluster.nodes_size()))));
  for (const std::string& agent : mesos.agent_names()) {
    if (!mesos.volumes_on(agent).contains(node.place().volume_id())) continue;
    if (mesos.is_drained(agent) || mesos.agents_away().contains(agent)) return;
    happen("node_lost " + cluster.name() + " " + node.name() + " on " + agent);
    const command::DeclareLost lost{
        .agent = {}, .cluster = cluster.name(), .node = node.name(), .reason = "a broken disk"};
    clock_.after(prng_.between(seconds{3}, seconds{10}), [this, lost] { installation_.workload.ask(lost); });
    clock_.after(prng_.between(seconds{10}, seconds{40}), [&mesos, agent] { mesos.reactivate_agent(agent); });
    return mesos.drain_agent(agent);
  }
}

void SecondChance::protect(const std::string& cluster, bool enabled) {
  model::Request request;
  request.mutable_protect()->set_enabled(enabled);
  installation_.workload.ask(cluster, std::move(request));
}

void SecondChance::allow_deletes() {
  for (const auto& [name, cluster] : fleet().clusters) {
    if (cluster.is_protected()) protect(name, false);
  }
}

// ---- What must hold ----

bool SecondChance::is_settled() const {
  return std::ranges::all_of(fleet().clusters, [](const auto& entry) {
    return !entry.second.has_deleted() && entry.second.kept().items().empty();
  });
}

void SecondChance::guard(const state::Cluster& cluster, const std::string& volume) {
  const auto directory = installation_.elasticsearch.directories().find(volume);
  if (cluster.phase() == state::CLUSTER_PHASE_DELETING || state::is_released(cluster)) return;
  if (directory != installation_.elasticsearch.directories().end() && !directory->second.copies.empty())
    guarded_[volume] = cluster.name();
}

void SecondChance::watch() {
  std::erase_if(guarded_, [&](const auto& entry) {
    const state::Cluster* cluster = fleet().find_cluster(entry.second);
    if (cluster == nullptr || cluster->phase() == state::CLUSTER_PHASE_DELETING || state::is_released(*cluster))
      return true;
    const auto has_it = [&](const state::Node& node) { return node.place().volume_id() == entry.first; };
    return std::ranges::any_of(cluster->nodes(), has_it);
  });
  for (const auto& [volume, cluster] : guarded_) {
    if (!installation_.elasticsearch.directories().contains(volume))
      journal_.violate("volume " + volume + " had shards, and is destroyed without a second chance");
  }
  clock_.after(seconds{1}, [this] { watch(); });
}

void SecondChance::check(const event::Event& event) {
  const state::Cluster* cluster = fleet().find_cluster(event.cluster());
  if (cluster == nullptr) return;
  if (event.has_cluster_deletion_began() || event.has_cluster_deletion_deferred()) check_deletion(*cluster, event);
  if (event.has_kept_purged()) check_purge(*cluster, event);
  if (event.place_failed().data_lost()) guard(*cluster, event.place_failed().volume_id());
  if (event.has_kept_began()) guard(*cluster, event.kept_began().kept().name());
}

void SecondChance::check_deletion(const state::Cluster& cluster, const event::Event& event) {
  const std::string what = "cluster " + cluster.name();
  if (cluster.is_protected()) journal_.violate(what + " is deleted while it is protected");
  if (event.has_cluster_deletion_deferred()) return;
  if (cluster.has_deleted() && event.time_at_us() >= cluster.deleted().until_at_us()) {
    ++counts_["deleted_cluster_expired"];
    return;
  }
  const state::Operation* operation = fleet().find_operation(event.operation_id());
  if (operation == nullptr || !operation->request().has_delete_() || operation->request().delete_().keep_s() > 0)
    return journal_.violate(what + " is destroyed before its time");
  const bool is_retained = fleet().find_tenant(cluster.tenant())->keep_deleted_s() > 0 && !state::is_released(cluster);
  if (is_retained && !operation->request().delete_().has_keep_s())
    journal_.violate(what + " is destroyed at once, although its tenant keeps deleted clusters");
}

void SecondChance::check_purge(const state::Cluster& cluster, const event::Event& event) {
  const model::Kept* kept = state::find_kept(cluster, event.kept_purged().name());
  if (kept == nullptr) return journal_.violate(event.kept_purged().name() + " is purged, and was not kept");
  guarded_.erase(kept->name());
  if (cluster.phase() == state::CLUSTER_PHASE_DELETING || state::is_released(cluster)) return;
  const state::Operation* operation = fleet().find_operation(event.operation_id());
  if (operation != nullptr && operation->request().purge_kept().name() == kept->name()) return;
  ++counts_["kept_expired"];
  if (event.time_at_us() < kept->until_at_us())
    journal_.violate(fmt::format("{} is purged before its time", kept->name()));
}

}  // namespace esaas::simulation
