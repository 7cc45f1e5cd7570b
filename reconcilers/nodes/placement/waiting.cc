#include "reconcilers/nodes/placement/waiting.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "reconcilers/nodes/placement/placement.h"
#include "reconcilers/nodes/placement/zone_spread.h"

namespace esaas::reconcile {
namespace {

using state::Cluster;
using state::Node;

/// The first of its nodes that waits and may be anywhere: which agents suit the others, only their offers tell.
const Node* node_to_claim_for(const Cluster& cluster) {
  if (!model::platform_kind(cluster.spec()).makes_offers) return nullptr;
  for (const Node& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    const bool is_free_to_go = group != nullptr && group->constraints().empty() && group->disk_type().empty();
    if (is_free_to_go && wants_place(cluster, node)) return &node;
  }
  return nullptr;
}

bool fits(const model::Resources& wanted, const Quantities& room) {
  return wanted.cpus_milli() <= room.cpus_milli && wanted.mem_mib() <= room.mem_mib &&
         wanted.disk_mib() <= room.disk_mib;
}

std::set<std::string_view> agents_of(const Cluster& cluster) {
  std::set<std::string_view> agents;
  for (const Node& node : cluster.nodes()) {
    if (node.has_place()) agents.insert(node.place().agent_id());
  }
  return agents;
}

/// Of the agents that could hold the node, the one with the most memory free: what is lacking there is the least.
const AgentRoom* best_agent(const Claims& claims, const Cluster& cluster, const Node& node,
                            std::span<const AgentRoom> agents, const std::string& in_vain) {
  const auto in_use = agents_of(cluster);
  const AgentRoom* best = nullptr;
  for (const AgentRoom& agent : agents) {
    if (agent.agent_id == in_vain || claims.contains(agent.agent_id) || !fits(node.resources(), agent.whole)) continue;
    // What has room for it now, and is not used, is refused for another reason, which a claim does not mend.
    if (in_use.contains(agent.agent_id) || fits(node.resources(), agent.free)) continue;
    if (best == nullptr || agent.free.mem_mib > best->free.mem_mib) best = &agent;
  }
  return best;
}

}  // namespace

std::optional<std::int64_t> waits_since_us(const Cluster& cluster) {
  std::optional<std::int64_t> since;
  for (const state::Timers::Running& one : cluster.timers().items()) {
    if (one.timer().kind() == event::Timer::OFFER && (!since || one.since_at_us() < *since)) since = one.since_at_us();
  }
  return since;
}

void settle_claims(Claims& claims, const state::FleetState& state, std::span<const std::string_view> wanting,
                   std::span<const AgentRoom> agents, Time now) {
  std::map<std::string, std::string> in_vain;  // by cluster: the agent that it has claimed for too long
  std::set<std::string> claiming;
  std::erase_if(claims, [&](const auto& item) {
    const auto& [agent_id, claim] = item;
    const Cluster* cluster = state.find_cluster(claim.cluster);
    if (cluster == nullptr || !waits_since_us(*cluster)) return true;
    if (now - claim.since >= kClaimLasts) {
      in_vain[claim.cluster] = agent_id;
      return true;
    }
    claiming.insert(claim.cluster);
    return false;
  });
  const std::size_t claims_max = std::max<std::size_t>(agents.size() / kAgentsPerClaim, 1);
  if (agents.empty() || claims.size() >= claims_max) return;
  std::vector<std::pair<std::int64_t, const Cluster*>> waiting;
  for (const std::string_view name : wanting) {
    const Cluster* cluster = state.find_cluster(name);
    const auto since = cluster == nullptr ? std::nullopt : waits_since_us(*cluster);
    if (since && now - from_us(*since) >= kClaimPatience && !claiming.contains(cluster->name())) {
      waiting.emplace_back(*since, cluster);
    }
  }
  std::ranges::sort(waiting, {}, [](const auto& one) { return std::tie(one.first, one.second->name()); });
  for (const auto& [since, cluster] : waiting) {
    if (claims.size() >= claims_max) return;
    const Node* node = node_to_claim_for(*cluster);
    if (node == nullptr) continue;
    const AgentRoom* agent = best_agent(claims, *cluster, *node, agents, in_vain[cluster->name()]);
    if (agent != nullptr) claims.emplace(agent->agent_id, Claim{cluster->name(), now});
  }
}

}  // namespace esaas::reconcile
