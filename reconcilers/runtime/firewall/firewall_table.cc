#include "reconcilers/runtime/firewall/firewall_table.h"

#include <utility>

#include "core/model/address.h"
#include "core/state/fleet_state.h"
#include "core/state/isolation.h"
#include "core/state/network_trial.h"
#include "core/state/node_facts.h"

namespace esaas::reports {
namespace {

/// A busy log would have the fleet indexed for every request.
constexpr std::chrono::milliseconds kIndexedAtMostEvery{250};

using ClustersByName = std::map<std::string_view, const state::Cluster*>;

/// The cluster that leads those that follow each other.
const std::string& leader_of(const state::Cluster& cluster, const ClustersByName& all) {
  constexpr int kStepsMax = 64;
  const state::Cluster* leader = &cluster;
  for (int step = 0; step < kStepsMax; ++step) {
    const auto source =
        all.find((leader->has_following() ? leader->following() : leader->deleted().followed()).source());
    if (source == all.end() || source->second->tenant() != cluster.tenant()) break;
    leader = source->second;
  }
  return leader->name();
}

/// A Pod's place may have no address. Its machine's name, which an agent would fail to resolve, is none.
bool is_reachable(const model::Place& place) {
  return !model::platform_kind(place).isolates_tasks ||
         (!place.address().empty() && place.address() != state::kUnreachedAddress);
}

}  // namespace

struct FirewallTable::Index {
  struct Entry {
    std::uint32_t group = 0;
    std::string tenant;
    std::string leader;
    std::set<Door> guarded = {};
  };

  explicit Index(const loop::FleetView& fleet) : seq(fleet.seq) {
    ClustersByName all;
    for (const auto& cluster : fleet.clusters) all.emplace(cluster->name(), cluster.get());
    for (const auto& cluster : fleet.clusters) {
      clusters.emplace(cluster->name(),
                       Entry{state::network_group_of(*cluster), cluster->tenant(), leader_of(*cluster, all)});
      for (const state::Rehearsal& rehearsal : cluster->rehearsals()) {
        if (state::has_place(rehearsal.node())) add(*cluster, rehearsal.node().place(), true);
      }
      for (const state::Node& node : cluster->nodes()) {
        if (!state::has_place(node)) continue;
        const model::NodeGroup* group = state::find_group(cluster->spec(), node.group());
        const bool is_secured = cluster->spec().security() && (!state::may_run(node) || node.task().inputs().secure());
        add(*cluster, node.place(), !is_secured && (group == nullptr || !state::is_companion(*group)));
        if (group != nullptr && state::is_proxy(*group) && is_reachable(node.place()))
          proxies_by_tenant[cluster->tenant()].insert({model::address_of(node.place()), node.place().http_port()});
      }
    }
  }

  void add(const state::Cluster& cluster, const model::Place& place, bool is_guarded) {
    if (!is_reachable(place)) return;
    const std::string address = model::address_of(place);
    Entry& entry = clusters.at(cluster.name());
    names_by_address[address].insert(cluster.name());
    for (const std::uint32_t port : {place.http_port(), place.transport_port()}) {
      doors_by_leader[entry.leader].insert({address, port});
      if (is_guarded && !model::platform_kind(place).isolates_tasks) entry.guarded.insert({address, port});
    }
  }

  [[nodiscard]] ClusterDoors doors_of(const std::string& name, const std::string& address) const {
    const Entry& entry = clusters.at(name);
    ClusterDoors doors{.group = entry.group, .reachable = doors_by_leader.at(entry.leader), .guarded = entry.guarded};
    std::erase_if(doors.guarded, [&](const Door& door) { return !address.empty() && door.address != address; });
    for (const Door& door : doors.reachable) doors.peers.insert(door.address);
    if (const auto proxies = proxies_by_tenant.find(entry.tenant); proxies != proxies_by_tenant.end())
      doors.reachable.insert(proxies->second.begin(), proxies->second.end());
    return doors;
  }

  std::uint64_t seq;
  std::map<std::string, Entry> clusters;
  std::map<std::string, std::set<std::string>> names_by_address;
  std::map<std::string, std::set<Door>> doors_by_leader;
  std::map<std::string, std::set<Door>> proxies_by_tenant;
};

std::shared_ptr<const FirewallTable::Index> FirewallTable::index_of(const loop::Front& front) {
  const std::lock_guard lock(mutex_);
  const auto now = std::chrono::steady_clock::now();
  if (index_ == nullptr || (now > indexed_at_ + kIndexedAtMostEvery && index_->seq != front.status().durable_seq)) {
    index_ = std::make_shared<const Index>(front.fleet());
    indexed_at_ = now;
  }
  return index_;
}

std::map<std::string, ClusterDoors> FirewallTable::read(const loop::Front& front, const std::string& address,
                                                        std::optional<Time> asked_at) {
  const auto index = index_of(front);
  std::map<std::string, ClusterDoors> table;
  const auto first = address.empty() ? index->names_by_address.begin() : index->names_by_address.lower_bound(address);
  const auto last = address.empty() ? index->names_by_address.end() : index->names_by_address.upper_bound(address);
  for (auto agent = first; agent != last; ++agent) {
    for (const std::string& name : agent->second) {
      if (!table.contains(name)) table.emplace(name, index->doors_of(name, address));
    }
    const std::lock_guard lock(mutex_);
    if (asked_at) asked_at_[agent->first] = *asked_at;
  }
  return table;
}

bool FirewallTable::has_asked(const std::string& address, Time since) const {
  const std::lock_guard lock(mutex_);
  const auto asked = asked_at_.find(address);
  return asked != asked_at_.end() && asked->second >= since;
}

}  // namespace esaas::reports
