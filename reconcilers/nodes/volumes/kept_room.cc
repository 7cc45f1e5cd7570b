#include "reconcilers/nodes/volumes/kept_room.h"

#include <algorithm>
#include <map>
#include <vector>

#include "core/commands/admission.h"
#include "core/model/rule_ids.h"
#include "core/state/kept.h"
#include "core/state/node_facts.h"
#include "core/state/timers.h"
#include "reconcilers/nodes/placement/zone_spread.h"
#include "reconcilers/plan/offers/disks.h"

namespace esaas::reconcile {
namespace {

/// All agents have been offered several times by then.
constexpr Duration kHealingPatience = std::chrono::minutes{1};

struct Candidate {
  LedgerLine* line;
  const state::Cluster* cluster;
  const model::Kept* kept;
  const Offer* agent;
};

std::vector<Candidate> candidates_of(const state::FleetState& state, const MasterBooks& books, Ledger& ledger) {
  std::vector<Candidate> found;
  std::map<std::string_view, const Offer*> agents;
  for (LedgerLine& line : ledger.lines) {
    if (line.status != LedgerStatus::kKept) continue;
    const state::Cluster& cluster = *state.find_cluster(line.cluster);
    // What a deleted cluster keeps is paid for.
    if (cluster.has_deleted() || state::node_assigned_to(cluster, line.place) != nullptr) continue;
    if (agents.empty()) {
      for (const Offer& agent : books.agents) agents.emplace(agent.agent_id, &agent);
    }
    found.push_back({&line, &cluster, state::find_kept(cluster, line.place), agents.at(line.agent_id)});
  }
  std::ranges::stable_sort(found, {}, [](const Candidate& one) { return one.kept->since_at_us(); });
  return found;
}

bool makes_room(const Candidate& candidate, const state::Cluster& cluster, const state::Node& node) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  const Offer& agent = *candidate.agent;
  const model::Resources& wanted = node.resources();
  if (group == nullptr || agent.unreserved.cpus_milli < wanted.cpus_milli() ||
      agent.unreserved.mem_mib < wanted.mem_mib())
    return false;
  // Only of its own group's volumes is it known that the agent meets the group's constraints.
  const bool is_its_own =
      candidate.cluster == &cluster && state::group_of_volume(cluster, candidate.kept->name()) == group;
  if (!is_its_own && (!group->constraints().empty() || !group->disk_type().empty())) return false;
  const auto is_there = [&](const state::Node& other) {
    return state::has_place(other) && other.place().agent_id() == agent.agent_id &&
           state::may_hold_data(cluster, other);
  };
  if (std::ranges::any_of(cluster.nodes(), is_there) || choose_disk(agent, group->disk_type(), wanted.disk_mib()))
    return false;
  if (candidate.kept->volume().has_disk_source()) return is_its_own;
  return agent.unreserved.disk_mib + candidate.line->theirs.disk_mib >= wanted.disk_mib();
}

/// Mesos counts kept volumes against the tenant's limit.
bool exceeds_quota(const state::FleetState& state, const std::string& name, const std::vector<Candidate>& candidates) {
  const state::Tenant* tenant = state.find_tenant(name);
  if (tenant == nullptr || !tenant->quota().limit().has_disk_mib()) return false;
  std::uint64_t disk_mib = command::wanted_by_tenant(state, name).disk_mib;
  for (const Candidate& one : candidates) {
    if (one.line->tenant == name && one.line->in_the_way_of.empty())
      disk_mib += static_cast<std::uint64_t>(one.line->theirs.disk_mib);
  }
  return disk_mib > tenant->quota().limit().disk_mib();
}

}  // namespace

bool waits_to_heal(const state::Cluster& cluster, const state::Hold& hold) {
  if (hold.rule() != rule::kWaitsForOffer) return false;
  const state::Node* node = state::find_node(cluster, hold.node());
  return node != nullptr && node->ever_joined();
}

void mark_kept_in_the_way(const state::FleetState& state, const MasterBooks& books, Ledger& ledger) {
  const std::vector<Candidate> candidates = candidates_of(state, books, ledger);
  if (candidates.empty()) return;
  for (const auto& [name, cluster] : state.clusters) {
    for (const state::Hold& hold : cluster.holds()) {
      const auto since = state::timer_since(cluster, event::Timer::OFFER, hold.node());
      if (!since || books.asked_at < *since + kHealingPatience || !waits_to_heal(cluster, hold)) continue;
      const state::Node& node = *state::find_node(cluster, hold.node());
      const bool lacks_quota = exceeds_quota(state, cluster.tenant(), candidates);
      const state::Cluster& waiting = cluster;
      const auto found = std::ranges::find_if(candidates, [&](const Candidate& one) {
        return one.line->in_the_way_of.empty() &&
               (lacks_quota ? one.line->tenant == waiting.tenant() : makes_room(one, waiting, node));
      });
      if (found != candidates.end()) found->line->in_the_way_of = name;
    }
  }
}

}  // namespace esaas::reconcile
