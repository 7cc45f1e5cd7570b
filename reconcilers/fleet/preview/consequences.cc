#include "reconcilers/fleet/preview/consequences.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/commands/companions.h"
#include "core/commands/official_plugins.h"
#include "core/commands/second_chance.h"
#include "core/model/address.h"
#include "core/model/capabilities.h"
#include "core/model/index_changes.h"
#include "core/model/remote_cluster.h"
#include "core/model/request.h"
#include "core/model/upgrade_path.h"
#include "core/state/addresses.h"
#include "core/state/companions.h"
#include "core/state/fleet_state.h"
#include "core/state/following.h"
#include "core/state/kept.h"
#include "core/state/platforms.h"
#include "reconcilers/before7/warnings.h"
#include "reconcilers/clusters/following/write_blocks.h"
#include "reconcilers/fleet/preview/before_after.h"
#include "reconcilers/fleet/preview/fit_trial.h"
#include "reconcilers/fleet/preview/proxy_addresses.h"
#include "reconcilers/nodes/restarts/upgrade_obstacles.h"
#include "reconcilers/plan/offers/disks.h"
#include "reconcilers/plan/requests/index_replicas.h"

namespace esaas::reconcile {
namespace {

using Sentences = std::vector<std::string>;

/// Takes strings and views alike, which an initializer list would not.
template <typename... Texts>
Sentences told(const Texts&... texts) {
  Sentences sentences;
  sentences.reserve(sizeof...(texts));
  (sentences.emplace_back(std::string_view(texts)), ...);
  return sentences;
}

void add_sentence(Sentences& sentences, std::string_view text) { sentences.emplace_back(text); }

constexpr std::string_view kNoWayBack = "This cannot be undone.";
// What the rules of each step (reconcilers/nodes/rules) come to.
constexpr std::string_view kRestartWaits =
    "Each restart waits until all other nodes are in the cluster and all shards have recovered, and as long as it "
    "would stop the last copy of a shard or a master that the quorum needs.";
constexpr std::string_view kFullRestartWaits =
    "The restart waits while the cluster is red or silent, a snapshot is being taken, or another node is away.";
constexpr std::string_view kRemovalWaits =
    "Each removal waits while the cluster is red or silent, the other nodes cannot take the shards, or the quorum "
    "needs "
    "the node.";

std::string nodes(std::uint64_t count) { return count == 1 ? "1 node" : fmt::format("{} nodes", count); }
std::string all_stop(std::uint64_t count) { return count == 1 ? "The node stops" : "All " + nodes(count) + " stop"; }
std::string restart(std::uint64_t count) { return nodes(count) + (count == 1 ? " restarts" : " restart"); }

/// Without companions.
std::uint64_t nodes_of(const state::Cluster& cluster) {
  std::uint64_t count = 0;
  for (const model::NodeGroup& one : cluster.spec().node_groups()) count += state::is_companion(one) ? 0 : one.count();
  return count;
}

std::uint64_t data_nodes_of(const state::Cluster& cluster) {
  std::uint64_t count = 0;
  for (const model::NodeGroup& one : cluster.spec().node_groups()) count += state::holds_data(one) ? one.count() : 0;
  return count;
}

const model::NodeGroup& group_of(const state::Cluster& cluster, const std::string& name) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), name);
  return group == nullptr ? model::NodeGroup::default_instance() : *group;
}

/// They have no data, and wait for no shard.
Sentences of_companion_restarts(const JudgedChange& change) {
  const auto& restarted = change.course.restarted;
  if (restarted.empty()) return {};
  const auto proxy = std::ranges::find_if(restarted, [](const auto& one) { return state::is_proxy(*one.group); });
  Sentences sentences = told(restart(restarted.size()) + (restarted.size() == 1 ? "; " : ", one at a time; ") +
                             change.interruption.words);
  if (proxy != restarted.end()) add_sentence(sentences, requests_during_restart(change.cluster, *proxy->group));
  return sentences;
}

Sentences restart_sentences(const JudgedChange& change) {
  const std::uint64_t count = change.course.engine_restarts();
  if (count == 0) return of_companion_restarts(change);
  if (!change.course.all_at_once) {
    return told(restart(count) + (count == 1 ? " with its own data; " : ", one at a time, each with its own data; ") +
                    change.interruption.words,
                kRestartWaits);
  }
  return told(
      restart(count) + (count == 1 ? ": the cluster is unavailable until it is back."
                                   : ", all at once: the cluster is unavailable until enough of them are back."),
      kFullRestartWaits);
}

Sentences of_count(std::uint64_t before, std::uint64_t after) {
  if (after > before) {
    return told(nodes(after - before) + (after - before == 1 ? " is" : " are") +
                " added; no other node restarts, and shards are rebalanced.");
  }
  if (after == before) return {};
  return told(nodes(before - after) + (before - after == 1 ? " leaves" : " leave, one at a time") +
                  ": shards move to the remaining nodes first.",
              kRemovalWaits);
}

Sentences of(const JudgedChange& change, const model::ResizeNodeGroup& request) {
  const model::NodeGroup& group = group_of(change.cluster, request.group());
  const Course& course = change.course;
  Sentences sentences;
  if (!course.restarted.empty()) {
    add_sentence(sentences,
                 restart(course.restarted.size()) +
                     ", one at a time, each in place with its own data if its agent has room for it to grow. "
                     "Otherwise a new node replaces it, and its shards move there first.");
    add_sentence(sentences, kRestartWaits);
  }
  if (!course.replaced.empty()) {
    add_sentence(
        sentences,
        quorum_needs_each_node(change.cluster, group) && !request.has_placement()
            ? "The quorum needs every master, so each node is replaced by a new one, and its shards move there first."
            : fmt::format("Nodes that are replaced, one at a time: {}. A new node joins first, and takes the shards.",
                          course.replaced.size()));
  } else if (request.has_placement()) {
    add_sentence(sentences, "All nodes fit the new placement already, so none is replaced.");
  }
  if (request.count() != 0) std::ranges::move(of_count(group.count(), request.count()), std::back_inserter(sentences));
  return sentences;
}

Sentences of(const JudgedChange& change, const model::RestartCluster& request) {
  Sentences sentences = restart_sentences(change);
  if (!request.has_authority()) return sentences;
  add_sentence(
      sentences,
      request.authority() == model::AUTHORITY_STEP_ADD
          ? "A new certificate authority is trusted beside the old one. Give both to all clients before the next step."
      : request.authority() == model::AUTHORITY_STEP_USE
          ? "Nodes and proxies get certificates of the new authority. Clients that do not trust it are cut off."
          : "The old certificate authority is no longer trusted, and its key is erased.");
  return sentences;
}

/// What the upgrade would fail with, or that it is looked at first.
Sentences obstacles(const state::Cluster& cluster, const model::UpgradeCluster& request, const Observation* seen) {
  if (seen == nullptr || seen->health.status() == model::HEALTH_STATUS_UNKNOWN) {
    return told("All indices are checked first: the upgrade is refused if the new version cannot open one.");
  }
  Sentences found = upgrade_obstacles(cluster, *seen, request.version());
  if (!found.empty()) found.insert(found.begin(), "In the cluster's current state it would be refused:");
  return found;
}

Sentences of(const JudgedChange& change, const model::UpgradeCluster& request) {
  const state::Cluster& cluster = change.cluster;
  const model::UpgradePath path = model::upgrade_path(cluster.spec().version(), request.version());
  Sentences sentences = restart_sentences(change);
  if (path.kind == model::UpgradeKind::kRefused) return sentences;  // the way back from one that has not begun
  sentences.insert(sentences.begin(), fmt::format("{} becomes {}: {}.", model::engine_title(cluster.spec().version()),
                                                  request.version(), path.why));
  for (const model::Plugin& plugin : cluster.spec().plugins()) {
    if (!command::is_included(plugin.name(), request.version())) continue;
    sentences.push_back(fmt::format("Plugin {} is part of Elasticsearch {} and is no longer installed.", plugin.name(),
                                    request.version()));
  }
  for (std::string& sentence : obstacles(cluster, request, change.seen)) sentences.push_back(std::move(sentence));
  if (request.repository().empty()) {
    add_sentence(sentences, "No snapshot is taken: specify a repository to take one.");
  } else {
    add_sentence(sentences, "Then a snapshot of all indices is taken to the repository " + request.repository() +
                                "; if it fails, nothing restarts.");
  }
  add_sentence(sentences, kNoWayBack);
  add_sentence(
      sentences,
      "An older version cannot read data written by a newer one: the only way back is to restore a snapshot into a "
      "cluster of the old version.");
  return sentences;
}

/// For fewer than one, and for more than there are nodes for.
Sentences of(const state::Cluster& cluster, const model::SetReplicas& request) {
  const std::string whose = request.indices().empty() ? "Every index" : "Each index named";
  Sentences sentences = told(fmt::format("{} gets {} replica{}; nothing restarts.", whose, request.replicas(),
                                         request.replicas() == 1 ? "" : "s"));
  const std::uint64_t data = data_nodes_of(cluster);
  if (request.replicas() < 1) {
    add_sentence(
        sentences,
        "Without replicas each shard is on one node only: it is unavailable while that node restarts, and if the node "
        "is lost the data is lost.");
  } else if (request.replicas() + 1 > data) {
    add_sentence(sentences, data == 1 ? "A single node can hold no replica, so the cluster stays yellow."
                                      : fmt::format("{} can hold {} of them only, so the cluster stays yellow.",
                                                    nodes(data), data - 1));
  }
  if (request.replicas() > 0) add_sentence(sentences, "New replicas are copied over the network.");
  return sentences;
}

std::string becomes(const std::string& what, const std::string& value) {
  return what + (value.empty() ? " is removed." : " becomes \"" + value + "\".");
}

Sentences of_index_settings(const model::Request& request) {
  const auto& indices = request.index_settings().indices();
  const std::string names = listed({indices.begin(), indices.end()});
  Sentences sentences;
  for (const auto& [key, value] : model::index_values_of(request))
    add_sentence(sentences, becomes(fmt::format("{} of {}", key, names), value));
  add_sentence(sentences, "Nothing restarts. The previous values are kept in the log, so that it can be undone.");
  return sentences;
}

Sentences of(const state::Cluster&, const model::PutClusterSettings& request) {
  const int count = request.persistent_size() + request.transient_size();
  Sentences sentences = told(fmt::format(
      "{} setting{} at once; nothing restarts. The previous values are kept in the log, so that it can be undone.",
      count, count == 1 ? " changes" : "s change"));
  if (request.transient_size() > 0) add_sentence(sentences, "Transient settings are lost when all nodes stop.");
  for (const auto* settings : {&request.persistent(), &request.transient()}) {
    for (const model::Setting& one : *settings) add_sentence(sentences, becomes(one.key(), one.value()));
  }
  return sentences;
}

Sentences of(const state::Cluster& cluster, const model::CloseIndices&) {
  Sentences sentences =
      told("Closed indices are unavailable until they are opened again; their data is kept.",
           "Before Elasticsearch 7.2 their shards do not move, so any operation that drains a node waits until they "
           "are opened.");
  if (!can::kCloseAfterWrites.contains(cluster.spec().version()))
    add_sentence(sentences, "Writes are blocked for some seconds first, so that none that is under way is lost.");
  if (cluster.has_followers())
    add_sentence(sentences, "A follower does not copy closed indices, and they block a planned switch to it.");
  return sentences;
}

Sentences of(const JudgedChange& change, const model::SetProxies& request) {
  const state::Cluster& cluster = change.cluster;
  if (request.count() == 0)
    return told("The cluster has no stable address any more: clients must connect to its nodes directly.");
  Sentences sentences = told(fmt::format("The cluster is reached through {} prox{}; no Elasticsearch node restarts.",
                                         request.count(), request.count() == 1 ? "y" : "ies"));
  if (request.count() == 1) add_sentence(sentences, "With a single proxy, clients lose access when its agent is lost.");
  std::ranges::move(of_companion_restarts(change), std::back_inserter(sentences));
  if (change.course.grows)
    add_sentence(sentences, "A proxy whose agent has no room for it to grow is replaced, and its address ends.");
  model::ProxyAccess access = request.has_access() ? request.access() : cluster.spec().access();
  if (!access.has_address()) *access.mutable_address() = cluster.spec().access().address();
  if (access.address().transport())
    add_sentence(sentences, "The port for transport clients bypasses passwords and limits.");
  for (const std::string& one : access_changes(cluster.spec().access(), access)) add_sentence(sentences, one);
  if (access.users().empty() && !cluster.spec().security()) add_sentence(sentences, "No password is required.");
  if (access.allowed().empty()) add_sentence(sentences, "Every network may reach it.");
  if (!request.limits().users().empty()) add_sentence(sentences, "Each proxy answers 429 to a user beyond its limit.");
  return sentences;
}

/// The addresses of its proxies, for a sentence; empty without any.
std::string addresses_of(const state::Cluster& cluster) {
  std::vector<std::string> addresses;
  for (const state::Node& node : cluster.nodes()) {
    if (node.has_place() && state::is_proxy(group_of(cluster, node.group())))
      addresses.push_back(fmt::format("{}:{}", model::address_of(node.place()), node.place().http_port()));
  }
  return addresses.empty() ? "" : listed(addresses);
}

void add_address(Sentences& sentences, const state::Cluster& cluster, bool stops) {
  const std::string addresses = addresses_of(cluster);
  if (addresses.empty()) return;
  const std::string leads =
      state::leads_to_source(cluster) ? ", which leads to " + cluster.following().source() + "," : "";
  add_sentence(sentences, "Its address " + addresses + leads + (stops ? " stops answering." : " keeps answering."));
}

/// What only this cluster has.
void add_kept(Sentences& sentences, const state::Cluster& cluster) {
  std::vector<std::string> names;
  for (const model::Kept& kept : cluster.kept().items()) names.push_back(kept.name());
  if (cluster.following().stage() == model::COPY_STAGE_RESCUING)
    add_sentence(sentences,
                 "The writes that it took just before the switch are not rescued yet, and are nowhere else. They are "
                 "rescued first, unless the cluster is red, silent or suspended.");
  if (!names.empty() && !cluster.has_deleted())
    add_sentence(sentences, "What it keeps for a second chance goes with it: " + listed(names) + ".");
}

void add_rescue(Sentences& sentences, const state::Cluster& cluster) {
  if (cluster.following().stage() != model::COPY_STAGE_RESCUING) return;
  add_sentence(sentences,
               "Writes that its rescue has not saved yet are lost if the cluster is red, silent or suspended.");
}

Sentences of(const state::Cluster& cluster, const model::DeleteCluster& request) {
  const std::string all = all_stop(nodes_of(cluster));
  Sentences sentences = request.keep_s() == 0
                            ? told(fmt::format("{}, and the volumes are destroyed with all data.", all), kNoWayBack)
                            : told(fmt::format("{}. The volumes are kept and billed for {}, and then destroyed.", all,
                                               to_text(std::chrono::seconds{request.keep_s()})),
                                   "Until then `esaas cluster undelete " + cluster.name() +
                                       "` brings the cluster back, perhaps on other ports.");
  add_address(sentences, cluster, true);
  if (const std::string_view heir = state::heir_name(cluster); cluster.has_addresses()) {
    add_sentence(
        sentences,
        heir.empty()
            ? "Its URL at the gateways stops answering."
            : fmt::format("Its URL at the gateways passes to {}, whose proxies then check the passwords.", heir));
  }
  add_kept(sentences, cluster);
  add_rescue(sentences, cluster);
  return sentences;
}

Sentences of(const state::Cluster& cluster, const model::UndeleteCluster& request) {
  Sentences sentences = told("The nodes start again on their kept volumes, and are billed in full.");
  if (!cluster.deleted().has_followed()) return sentences;
  const std::string& source = cluster.deleted().followed().source();
  if (request.detach() || state::following_to_resume(cluster) == nullptr) {
    add_sentence(sentences, "It no longer follows " + source + ": clients of its proxies reach its own old data.");
  } else {
    add_sentence(sentences,
                 "It follows " + source + (model::is_url(source) ? " again." : " again, and its proxies lead there."));
    add_sentence(sentences, "What " + source +
                                " has changed or deleted since is changed or deleted here too; `--detach` keeps it.");
  }
  return sentences;
}

Sentences of(const state::Cluster& cluster, const model::RestoreKept& request) {
  const model::Kept* kept = state::find_kept(cluster, request.name());
  if (kept == nullptr) return {};
  if (!kept->has_volume()) {
    return told(
        fmt::format("The documents of {} that {} lacks are copied there.", kept->name(), cluster.following().source()));
  }
  if (const state::Node* master = state::master_that_lost(cluster, *kept))
    return told(master->name() + " restarts on this volume, which may have the vote that the cluster lacks.");
  if (const state::Node* master = command::node_that_swaps(cluster, *kept)) {
    return told(master->name() + ", the only master, restarts on this volume: the cluster is unavailable meanwhile.",
                "What was written since the volume was given up stays on the present volume, which is kept in turn.");
  }
  return told(
      "A node starts on this volume, on " + kept->volume().hostname() +
      "; the group grows by one unless one of its nodes has no place. Elasticsearch uses the shards that it lacks.");
}

Sentences of(const state::Cluster& cluster, const model::SuspendCluster&, const Observation* seen) {
  Sentences sentences =
      told(fmt::format("{}; the cluster is unavailable until it is resumed.", all_stop(nodes_of(cluster))),
           "Reservations and data are kept. Disks and the cluster fee are still billed; CPU and memory are not.");
  add_address(sentences, cluster, !state::leads_to_source(cluster));
  if (seen != nullptr && !seen->repositories.empty())
    add_sentence(sentences, "A snapshot that is being taken is discarded.");
  if (cluster.has_following()) add_sentence(sentences, "It copies nothing meanwhile, and cannot take over.");
  return sentences;
}

Sentences of(const state::Cluster& cluster, const model::MoveCluster& request) {
  if (request.platform() == model::kOutside) {
    return told("For each old node that you start, one node of ESaaS leaves when its shards have moved. Writes go on.",
                "The proxies and other companions stay, and are still billed.");
  }
  Sentences sentences;
  if (cluster.spec().outside() && !request.platform().empty()) {
    sentences = told("One node at a time, a new one joins, and the shards of an old one move. The votes move last.",
                     "ESaaS stops no old node: `esaas cluster old-node wait` says when you can.");
    add_sentence(sentences, "Obstacles that the adoption has listed do not stop the move. Remove them first.");
    if (request.platform() == model::platform_of(cluster.spec())) return sentences;
  }
  if (!request.platform().empty() && request.platform() != model::platform_of(cluster.spec())) {
    add_sentence(sentences, "One node at a time, a new one joins on platform " + request.platform() +
                                ", and the old one leaves when its shards have moved. Writes go on.");
    add_sentence(sentences, "Only a rehearsal tests whether the two networks reach each other.");
    for (const model::NodeGroup& group : cluster.spec().node_groups()) {
      const std::string& type = group.disk_type();
      if (!names_disk_class(type) || group.count() == 0) continue;
      add_sentence(sentences, fmt::format("Group {} waits unless that platform has a {} called {}.", group.name(),
                                          model::platform_kind(request.platform()).disk_class, type));
    }
  }
  const auto has_proxies = [](const model::NodeGroup& group) { return state::is_proxy(group) && group.count() > 0; };
  if (std::ranges::none_of(cluster.spec().node_groups(), has_proxies)) {
    add_sentence(sentences, "The cluster has no proxies, so every address that its clients know ends.");
    return sentences;
  }
  if (const std::string url = url_stays(cluster); !url.empty()) add_sentence(sentences, url);
  if (request.release_proxies()) {
    add_sentence(sentences, "The old proxies stop, and their addresses end.");
  } else {
    add_sentence(sentences, "New proxies start there. The old ones serve, and are billed, until they are released.");
  }
  return sentences;
}

Sentences of(const JudgedChange& change, const model::SetSecurity& request) {
  Sentences sentences = restart_sentences(change);
  add_sentence(sentences, request.enabled() ? "Afterwards clients need https, the cluster's CA certificate and a user."
                                            : "Afterwards the nodes answer anyone who reaches them, over plain HTTP.");
  return sentences;
}

/// ESaaS changes nothing in the source, so its owner has to stop the writes.
Sentences of_url(const state::Cluster& cluster, const model::Request& request, const std::string& url) {
  if (request.has_release() || request.switch_over().force())
    return told("It keeps what it has, and no longer copies " + url + ". Writes since the last pass stay there only.");
  Sentences sentences;
  if (request.has_copy()) {
    add_sentence(sentences, "The indices of " + url + " are copied while it takes writes. The copy fails if " +
                                cluster.name() + " has an index.");
    add_sentence(sentences, "The source is only read. Its users, roles and write blocks are not copied.");
  }
  if (request.copy().standby())
    add_sentence(sentences, "It keeps following until `esaas cluster follower switch " + cluster.name() + "`.");
  add_sentence(sentences, "ESaaS cannot stop the writers of the source. The last pass waits until you have:");
  add_sentence(sentences,
               "1. stopped every program that writes there, since a write block does not cover new indices;");
  add_sentence(sentences, "2. blocked writes: " + command_that_blocks_writes(url));
  add_sentence(sentences,
               "Then the clusters are compared, the copy ends, and you point the clients to " + cluster.name() + ".");
  return sentences;
}

Sentences of_following(const state::Cluster& cluster, const model::Request& request) {
  const std::string& source = request.has_copy() ? request.copy().source() : cluster.following().source();
  if (model::is_url(source)) return of_url(cluster, request, source);
  if (request.release().detach())
    return told("It keeps its data, and its address no longer leads to " + source + ".",
                "It lacks the writes since the last complete pass.");
  if (request.has_release()) {
    Sentences sentences =
        told("Its nodes and their data are deleted; its proxies stay as an address of " + source + ".", kNoWayBack);
    add_kept(sentences, cluster);
    add_rescue(sentences, cluster);
    const auto& differences = cluster.following().left_behind().items();
    if (!differences.empty()) add_sentence(sentences, "At the switch, " + source + " differed from it:");
    sentences.insert(sentences.end(), differences.begin(), differences.end());
    return sentences;
  }
  if (request.has_copy() && cluster.has_following())
    return told("It catches up with " + source + " when no client uses its nodes directly.");
  Sentences sentences;
  if (request.has_copy())
    add_sentence(sentences, "The indices of " + source + " are copied while it takes writes. The copy fails if " +
                                cluster.name() + " has an index.");
  add_sentence(
      sentences,
      "Only clients of proxies are moved by a switch: writes that reach a follower's nodes directly are overwritten.");
  if (request.copy().failover())
    add_sentence(sentences,
                 "The follower takes over by itself when its source loses all data nodes, unless it lags too far.");
  if (request.copy().standby()) return sentences;
  add_sentence(sentences,
               request.switch_over().force()
                   ? "Writes since the last pass are lost; they are counted when " + source + " answers again."
                   : "Definitions, users and the answers to queries are compared; then " + source +
                         " refuses writes during the last pass.");
  add_sentence(sentences, fmt::format("The address of {0} then leads to {1}, and {0} follows it as the way back.",
                                      source, cluster.name()));
  return sentences;
}

Sentences of_companion(const model::NodeGroup& before, const model::Request& request) {
  model::NodeGroup after =
      request.has_set_companion() ? command::companion_group(&before, request.set_companion()) : before;
  if (request.has_scale()) after.set_count(request.scale().count());
  if (request.has_remove_companion()) after.set_count(0);
  Sentences sentences;
  if (before.count() != after.count()) {
    add_sentence(sentences, fmt::format("Companion {} goes from {} to {} instances.", after.name(), before.count(),
                                        after.count()));
  }
  const bool is_changed = !state::is_same_definition(before, after) || !equal(before.resources(), after.resources());
  if (before.count() != 0 && (is_changed || request.has_restart())) {
    add_sentence(sentences,
                 "The instances of " + after.name() + " are replaced one at a time; each must pass its health check.");
  }
  add_sentence(sentences, "No Elasticsearch node restarts.");
  return sentences;
}

Sentences of_active(model::ActiveKind kind, const JudgedChange& change) {
  const auto& [cluster, request, course, interruption, seen] = change;
  using Kind = model::ActiveKind;
  if (const auto* group = state::companion_of(cluster, request)) return of_companion(*group, request);
  switch (kind) {
    case Kind::kSetCompanion: return of_companion({}, request);
    case Kind::kScale: return of_count(group_of(cluster, request.scale().group()).count(), request.scale().count());
    case Kind::kResize: return of(change, request.resize());
    case Kind::kRestart: return of(change, request.restart());
    case Kind::kUpgrade: return of(change, request.upgrade());
    case Kind::kConfigure:
    case Kind::kInstallPlugin:
    case Kind::kRemovePlugin: return restart_sentences(change);
    case Kind::kKeystore:
      if (!course.restarted.empty()) return restart_sentences(change);
      return told("The nodes reload their keystores; none restarts.");
    case Kind::kProxies: return of(change, request.proxies());
    case Kind::kInstallKibana: return told("1 node of Kibana starts; no Elasticsearch node restarts.");
    case Kind::kSecurity: return of(change, request.security());
    case Kind::kMove: return of(cluster, request.move());
    case Kind::kSuspend: return of(cluster, request.suspend(), seen);
    case Kind::kDelete: return of(cluster, request.delete_());
    case Kind::kRestoreVolume: return of(cluster, request.restore_kept());
    case Kind::kUndelete: return of(cluster, request.undelete());
    case Kind::kCreate:
      if (request.create().has_origin())
        return told("The cluster is only watched: no node starts, and nothing in it is changed.",
                    "Its nodes are billed only once they have moved.");
      return told(nodes(course.added) + (course.added == 1 ? " is placed and started." : " are placed and started."));
    case Kind::kResume:
    case Kind::kLabel:
    case Kind::kRemoveCompanion:
    case Kind::kRemoveKibana: break;
  }
  return {};
}

}  // namespace

std::vector<std::string> consequences(const JudgedChange& change) {
  const state::Cluster& cluster = change.cluster;
  const model::Request& request = change.request;
  if (const auto kind = model::active_kind_of(request)) {
    Sentences sentences = of_active(*kind, change);
    const auto more = std::back_inserter(sentences);
    std::ranges::move(memory_warnings(request.has_create() ? nullptr : &cluster, request), more);
    if (!request.has_create() && !state::restarts_companions(cluster, request))
      std::ranges::move(loss_warnings(cluster, request, change.seen), more);
    return sentences;
  }
  if (model::is_about_following(request)) return of_following(cluster, request);
  if (request.has_settings()) return of(cluster, request.settings());
  if (request.has_replicas()) return of(cluster, request.replicas());
  if (request.has_index_settings()) return of_index_settings(request);
  if (request.has_close_indices()) return of(cluster, request.close_indices());
  if (request.has_restore_kept()) return of(cluster, request.restore_kept());
  if (request.has_purge_kept()) return told("Data that exists only there is lost.", kNoWayBack);
  if (request.has_delete_snapshot())
    return told("Data that exists only in this snapshot is lost.", std::string(kNoWayBack));
  if (request.restore_snapshot().global_state()) {
    return told("Indices with the same names must be closed or absent: Elasticsearch does not overwrite open indices.",
                "The cluster's templates, pipelines and persistent settings are replaced by those of the snapshot.");
  }
  if (request.has_restore_snapshot()) {
    return told("Indices with the same names must be closed or absent: Elasticsearch does not overwrite open indices.");
  }
  return restart_sentences(change);
}

}  // namespace esaas::reconcile
