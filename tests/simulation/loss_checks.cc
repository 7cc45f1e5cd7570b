#include "tests/simulation/loss_checks.h"

#include <fmt/format.h>

#include <ranges>

#include "core/model/capabilities.h"
#include "core/state/following.h"
#include "core/state/kept.h"
#include "core/state/node_facts.h"
#include "reconcilers/before7/write_stop.h"
#include "tests/simulation/lacks.h"
#include "tests/simulation/two_masters.h"
#include "tests/simulation/voting_configuration.h"

namespace esaas::simulation {
namespace {

bool owes_its_writes(const state::Cluster& cluster) {
  return cluster.phase() != state::CLUSTER_PHASE_DELETING && !state::is_released(cluster);
}

/// The volumes of its nodes, and the kept ones that they are to start on.
std::set<std::string> volumes_where(const state::Cluster& cluster, bool (*is_meant)(const state::Node&)) {
  std::set<std::string> volumes;
  for (const state::Node& node : cluster.nodes()) {
    if (is_meant(node)) volumes.insert({volume_of(node), node.kept_volume()});
  }
  return volumes;
}

/// It runs, or will start again without a person's help.
bool is_expected(const state::Node& node) {
  return !node.declared_lost() && !(node.removing() && node.drain() == state::DRAIN_STATUS_FINISHED);
}

/// The engine promotes no other copy, even one that happens to have every write.
std::set<ShardKey> in_sync_only_on(const std::map<std::string, DataDirectory>& directories, const std::string& volume,
                                   std::set<std::string> volumes) {
  volumes.insert(volume);
  std::erase_if(volumes, [&](const auto& one) { return !directories.contains(one) || !directories.at(one).metadata; });
  if (!volumes.contains(volume)) return {};
  const auto version_on = [&](const std::string& one) { return directories.at(one).metadata->version; };
  const Metadata& newest = *directories.at(std::ranges::max(volumes, {}, version_on)).metadata;
  std::set<ShardKey> shards;
  for (const ShardKey& key : std::views::keys(directories.at(volume).copies)) {
    if (!newest.indices.contains(key.index) || key.shard >= newest.indices.at(key.index).in_sync.size()) continue;
    const auto has_it = [&](const std::string& one) {
      const auto& copies = directories.at(one).copies;
      return copies.contains(key) &&
             newest.indices.at(key.index).in_sync[key.shard].contains(copies.at(key).allocation_id);
    };
    if (has_it(volume) && std::ranges::count_if(volumes, has_it) == 1) shards.insert(key);
  }
  return shards;
}

/// From 7 on, masters that are no majority of the voters can never read their list of indices again.
bool can_elect_without(const std::map<std::string, DataDirectory>& directories, const std::string& volume,
                       const std::set<std::string>& volumes) {
  const Metadata* newest = nullptr;
  std::set<std::string> voters;
  for (const auto& [name, directory] : directories) {
    if (!directory.metadata || (name != volume && !volumes.contains(name))) continue;
    if (newest == nullptr || directory.metadata->version > newest->version) newest = directory.metadata.get();
    if (name != volume) voters.insert(directory.node_id);
  }
  return newest == nullptr || newest->voting.empty() || has_majority(newest->voting, voters);
}

bool runs_by_the_log(const state::Node& node) { return node.task().state() == model::TASK_STATE_RUNNING; }

}  // namespace

std::map<ShardKey, Documents> LossChecks::only_on(const state::Cluster& cluster, const std::string& volume,
                                                  std::set<std::string> others) const {
  others.erase(volume);
  auto shards = elasticsearch_.missing_from(cluster.name(), others);
  for (const auto& [key, absent] : elasticsearch_.missing_from(cluster.name(), {volume}))
    shards[key] = shards[key].without(absent);
  std::erase_if(shards, [](const auto& shard) { return shard.second.empty(); });
  return shards;
}

void LossChecks::accept_loss(const state::Cluster& cluster, const std::string& volume) {
  AcknowledgedWrites& writes = elasticsearch_.writes(cluster.name());
  for (const auto& [key, documents] : only_on(cluster, volume, volumes_where(cluster, is_expected))) {
    journal_.note(fmt::format("a person gives up {} documents of {} with {}", documents.size(), key.name(), volume));
    writes.excuse(key, documents);
    writes.give_up(key);
  }
  for (const ShardKey& key :
       in_sync_only_on(elasticsearch_.directories(), volume, volumes_where(cluster, is_expected))) {
    if (writes.shards().contains(key)) writes.give_up(key);
  }
  // With the last master's volume goes the list of indices.
  const auto has_the_list = [&](const state::Node& node) {
    return is_expected(node) && node.ever_joined() && volume_of(node) != volume && node.kept_volume() != volume &&
           state::is_master_eligible(*state::find_group(cluster.spec(), node.group()));
  };
  const bool is_last = std::ranges::none_of(cluster.nodes(), has_the_list);
  if (is_last || !can_elect_without(elasticsearch_.directories(), volume, volumes_where(cluster, is_expected)))
    writes.give_up_list_of_indices();
  if (!is_last) return;
  // From 5 on it also had the only record of which copies are stale.
  if (can::kPromoteStaleCopies.contains(cluster.spec().version())) return;
  for (const state::Node& node : cluster.nodes()) {
    const auto other = elasticsearch_.directories().find(volume_of(node));
    if (other == elasticsearch_.directories().end() || other->first == volume) continue;
    for (const auto& [key, copy] : other->second.copies) {
      if (writes.shards().contains(key)) writes.excuse(key, writes.missing_in(key, copy.documents));
    }
  }
}

void LossChecks::check_spare(const state::Cluster& cluster, const std::string& volume, std::string_view fate) {
  for (const auto& [key, documents] : only_on(cluster, volume, volumes_where(cluster, runs_by_the_log))) {
    journal_.violate(fmt::format("a volume is {} with writes that no running node has: {} of {} on {}", fate,
                                 documents.size(), key.name(), volume));
  }
}

void LossChecks::check(const event::Event& event) {
  const state::Cluster* cluster = ledger_.state().find_cluster(event.cluster());
  if (cluster == nullptr) return;
  if (!owes_its_writes(*cluster)) return elasticsearch_.forget(cluster->name());
  watch();  // a confirmation excuses nothing that happened before it
  if (ledger_.kill_is_a_suspension(event.task_status_changed().task_id()) && !cluster->has_deleted())
    all_stopped_at_[{cluster->name(), event.task_status_changed().node()}] = from_us(event.time_at_us());
  const model::Ground ground = event.warrant().ground();
  if (const state::Node* node = state::find_node(*cluster, event.node_declared_lost().node()))
    accept_loss(*cluster, node->place().volume_id());
  // A person has sent the node to a kept volume, so it leaves its own.
  if (const state::Node* node = state::find_node(*cluster, event.kept_began().node());
      node != nullptr && node->has_kept_volume() && node->kept_volume() != node->place().volume_id())
    accept_loss(*cluster, node->place().volume_id());
  if (event.has_kept_purged() && ground == model::GROUND_REQUEST) accept_loss(*cluster, event.kept_purged().name());
  if (ground == model::GROUND_REQUEST || ground == model::GROUND_DECIDED) return;
  if (event.has_kept_purged()) check_spare(*cluster, event.kept_purged().name(), "destroyed");
  if (event.has_place_release_intended())
    check_spare(*cluster, event.place_release_intended().volume_id(), "destroyed");
  if (!event.orphan_release_intended().destroy_operation().empty())
    check_spare(*cluster, event.orphan_release_intended().volume_id(), "destroyed");
  if (event.place_failed().data_lost()) check_spare(*cluster, event.place_failed().volume_id(), "given up");
}

void LossChecks::watch() {
  for (const auto& [name, cluster] : ledger_.state().clusters) {
    if (is_split_by_returned_master(cluster, elasticsearch_)) split_at_[name] = clock_.now();
    for (const auto& [key, stale] : elasticsearch_.writes(name).take_stale_primaries()) {
      if (stale_primary_ || !owes_its_writes(cluster)) continue;
      if (stale.left_at && split_at_.contains(name) && *stale.left_at <= split_at_.at(name)) {
        journal_.note("SPLIT of " + key.name() + " in " + name);
        elasticsearch_.writes(name).excuse(key, stale.missing);
        continue;
      }
      if (!stale.tied_with.empty() && !reconcile::writes_to_all_copies(cluster) &&
          stale.left_at > all_stopped_at_[{name, stale.tied_with}]) {
        journal_.note("TIE of " + key.name() + " in " + name);
        elasticsearch_.writes(name).excuse(key, stale.missing);
        ++ties_;
        continue;
      }
      stale_primary_ = stale;
      stale_primary_->is_first_violation = journal_.violations().empty();
      journal_.violate(fmt::format("a primary lacks acknowledged writes: {} of {} on {} of {}", stale.missing.size(),
                                   key.name(), stale.node, name));
    }
  }
}

void LossChecks::check_readable(const state::Cluster& cluster) {
  const ElectedCluster* led = elasticsearch_.led_cluster(cluster.name());
  for (const auto& [key, shard] : elasticsearch_.writes(cluster.name()).shards()) {
    const RoutedCopy* primary = nullptr;
    if (led != nullptr && led->metadata().indices.contains(key.index)) {
      if (led->metadata().indices.at(key.index).closed) continue;
      if (led->routing().contains(key)) primary = active_primary(led->routing().at(key));
    }
    if (primary == nullptr && shard.is_given_up) continue;
    const Documents missing = shard.readable().without(
        primary == nullptr ? Documents{} : led->members().at(primary->node).directory->copies.at(key).documents);
    if (!missing.empty())
      journal_.violate(
          fmt::format("writes cannot be read at rest: {} of {} in {}", missing.size(), key.name(), cluster.name()));
  }
}

/// A cluster that is suspended or held serves nobody, but its volumes have everything.
void LossChecks::check_at_rest() {
  watch();
  for (const auto& [name, cluster] : ledger_.state().clusters) {
    if (!owes_its_writes(cluster)) continue;
    if (runs_at_rest(cluster)) check_readable(cluster);
    std::set<std::string> volumes = volumes_where(cluster, [](const state::Node&) { return true; });
    for (const model::Kept& kept : cluster.kept().items()) volumes.insert(kept.name());
    for (const auto& [key, missing] : elasticsearch_.missing_from(name, volumes))
      journal_.violate(fmt::format("writes are on no volume: {} of {} in {}", missing.size(), key.name(), name));
  }
}

}  // namespace esaas::simulation
