#include "reconcilers/nodes/volumes/ledger.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "core/model/ids.h"
#include "core/model/platforms.h"
#include "core/state/kept.h"
#include "core/state/node_facts.h"
#include "reconcilers/nodes/volumes/orphans.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// A reservation as the master's books show it.
struct Entry {
  const Offer* agent = nullptr;
  const ReservedPart* part = nullptr;
};
using Entries = std::map<std::string, std::vector<Entry>, std::less<>>;  // by place

Entries entries_of(const MasterBooks& books) {
  Entries entries;
  for (const Offer& agent : books.agents) {
    for (const ReservedPart& part : agent.reserved) entries[part.place].push_back({&agent, &part});
  }
  return entries;
}

std::size_t ports_of(const ReservedPart& part) {
  std::size_t count = 0;
  for (const PortRange& range : part.ports) count += range.end - range.begin + 1;
  return count;
}

bool is_as_asked(const Quantities& ours, const ReservedPart& part) {
  return ours.cpus_milli == part.quantities.cpus_milli && ours.mem_mib == part.quantities.mem_mib &&
         ours.disk_mib == part.quantities.disk_mib && ports_of(part) == 2;
}

/// What a place that grows may have: no less than before, no more than after.
bool is_between(const Node& node, const ReservedPart& part) {
  const model::Resources& before = node.place().resources();
  const model::Resources& after = node.growth().after();
  const auto in = [](std::int64_t shown, std::uint32_t least, std::uint32_t most) {
    return shown >= least && shown <= std::max(least, most);
  };
  return in(part.quantities.cpus_milli, before.cpus_milli(), after.cpus_milli()) &&
         in(part.quantities.mem_mib, before.mem_mib(), after.mem_mib()) &&
         in(part.quantities.disk_mib, before.disk_mib(), after.disk_mib()) && ports_of(part) == 2;
}

/// The registered agents. When a whole zone is away, thousands of places look for theirs.
class AgentIndex {
 public:
  explicit AgentIndex(const MasterBooks& books) {
    for (const Offer& agent : books.agents) {
      by_id_.try_emplace(agent.agent_id, &agent);
      if (agent.agent_port != 0) by_address_.try_emplace({agent.address, agent.agent_port}, &agent);
    }
  }

  /// The one with the place's id, or else the one that listens now where that one did; null: neither is there.
  [[nodiscard]] const Offer* find(const model::Place& place) const {
    if (const auto same = by_id_.find(place.agent_id()); same != by_id_.end()) return same->second;
    const auto renewed = by_address_.find({place.address(), place.agent_port()});
    return renewed == by_address_.end() ? nullptr : renewed->second;
  }

 private:
  std::map<std::string_view, const Offer*> by_id_;
  std::map<std::pair<std::string_view, std::uint32_t>, const Offer*> by_address_;
};

/// What the books say of a place that they do not show.
void judge_absent(const MasterBooks& books, const AgentIndex& agents, const model::Place& place, LedgerLine& line) {
  const std::string role = model::role_of_tenant(line.tenant);
  const Offer* agent = agents.find(place);
  const bool is_hidden = std::ranges::any_of(
      books.hidden_roles, [&](const std::string& hidden) { return model::tenant_of_role(hidden) == line.tenant; });
  if (is_hidden) {
    line.status = LedgerStatus::kHidden;
    line.why = "The master does not show what is reserved for role " + role +
               ": its access lists have to allow our principal to view that role (view_roles).";
  } else if (agent == nullptr) {
    line.status = LedgerStatus::kAgentAway;
    line.why = "Agent " + place.agent_id() + " is not registered with the master now.";
  } else {
    line.status = LedgerStatus::kMissing;
    line.is_renewed = agent->agent_id != place.agent_id();
    line.why = line.is_renewed ? "The machine is agent " + agent->agent_id + " now, and does not have the reservation."
                               : "Agent " + agent->agent_id + " is registered, but does not have the reservation.";
  }
}

/// What the books say of a place that was reserved all the while.
void judge(const MasterBooks& books, const AgentIndex& agents, const Node& node, LedgerLine& line, const Entry* entry) {
  if (entry == nullptr) {
    judge_absent(books, agents, node.place(), line);
  } else if (!entry->part->has_volume && node.release_failures() > 0) {
    // Taken for lost, it would be forgotten while Mesos keeps the reservation.
    line.status = LedgerStatus::kUnderWay;
    line.why = "It is being released: the volume is destroyed, but the reservation remains: " + node.release_refusal();
  } else if (!entry->part->has_volume) {
    line.status = LedgerStatus::kVolumeMissing;
    line.why = "The reservation exists, but its volume does not.";
  } else if (node.has_growth() && is_between(node, *entry->part)) {
    line.status = LedgerStatus::kUnderWay;
    line.why = "The reservation is being resized.";
  } else if (!is_as_asked(line.ours, *entry->part)) {
    line.status = LedgerStatus::kDiffers;
    line.why = "The reserved resources differ from the requested ones.";
  }
}

LedgerLine line_of(const state::Cluster& cluster, const Node& node) {
  LedgerLine line;
  line.tenant = cluster.tenant();
  line.cluster = cluster.name();
  line.node = node.name();
  line.place = node.place().volume_id();
  line.agent_id = node.place().agent_id();
  line.hostname = node.place().hostname();
  line.ours = to_quantities(node.place().resources());
  return line;
}

/// Takes the volume's entry out of `entries`.
LedgerLine line_of_kept(const MasterBooks& books, const AgentIndex& agents, const state::Cluster& cluster,
                        const model::Kept& kept, Entries& entries) {
  const model::Place& place = kept.volume();
  LedgerLine line{.tenant = cluster.tenant(),
                  .cluster = cluster.name(),
                  .node = model::parse_id(kept.name()).value_or(model::ParsedId{}).node,
                  .place = kept.name(),
                  .agent_id = place.agent_id(),
                  .hostname = place.hostname(),
                  .ours = to_quantities(place.resources()),
                  .status = LedgerStatus::kUnderWay};
  const auto found = entries.find(kept.name());
  if (found == entries.end() || found->second.empty()) {
    if (kept.since_at_us() < to_us(books.asked_at)) judge_absent(books, agents, place, line);
    return line;
  }
  const Entry entry = found->second.front();
  found->second.erase(found->second.begin());
  line.agent_id = entry.agent->agent_id;
  line.theirs = entry.part->quantities;
  line.wants_offer = kept.purge_seq() != 0 || has_more_than_its_volume(*entry.part);
  if (kept.purge_seq() == 0) line.status = LedgerStatus::kKept;
  line.why = kept.purge_seq() == 0 ? "It is kept until " + to_rfc3339(from_us(kept.until_at_us())) + "."
                                   : "It was kept, and is being destroyed.";
  return line;
}

LedgerLine line_without_owner(const state::FleetState& state, const Entry& entry, OrphanPolicy policy) {
  LedgerLine line;
  line.tenant = model::tenant_of_role(entry.part->role);
  line.cluster = entry.part->cluster;
  line.node = entry.part->node;
  line.place = entry.part->place;
  line.agent_id = entry.agent->agent_id;
  line.hostname = entry.agent->hostname;
  line.theirs = entry.part->quantities;
  const bool leaving = std::ranges::any_of(state.head.orphan_releases(), [&](const state::OrphanRelease& release) {
    return release.volume_id() == line.place;
  });
  line.status = leaving ? LedgerStatus::kUnderWay : LedgerStatus::kWithoutOwner;
  const auto id = model::parse_id(line.place);
  if (!leaving && id && origin_of(state.head, *id) == Origin::kForeign) {
    const std::string_view installation = model::installation_of(id->incarnation);
    line.installation = installation.empty() ? model::kUnnamedInstallation : installation;
    line.status = LedgerStatus::kForeign;
    line.why = "Installation " + line.installation + " created it: it is left alone.";
    return line;
  }
  line.why = "It has no owner: " + why_without_owner(state, *entry.part);
  if (leaving) {
    line.why += "; it is being released.";
  } else {
    line.why += policy == OrphanPolicy::kKeep ? "; it is kept by policy." : ".";
  }
  return line;
}

}  // namespace

std::set<std::string> reserved_places(const state::FleetState& state) {
  std::set<std::string> places;
  for (const auto& [name, cluster] : state.clusters) {
    for (const Node& node : cluster.nodes()) {
      // While an addition is given back, an answer may be of before or of after.
      if (node.growth().status() == state::GROWTH_STATUS_RELEASING) continue;
      if (is_reserved(node)) places.insert(node.place().volume_id());
    }
  }
  return places;
}

Ledger balance(const state::FleetState& state, const MasterBooks& books, const std::set<std::string>& asked_about,
               OrphanPolicy orphans) {
  Ledger ledger;
  ledger.asked_at = books.asked_at;
  ledger.seq = state.seq();
  Entries entries = entries_of(books);
  const AgentIndex agents(books);
  for (const auto& [name, cluster] : state.clusters) {
    for (const Node& node : cluster.nodes()) {
      // Of the latter two the books have nothing.
      if (!has_place(node) || is_transient(node) || !model::platform_kind(node.place()).makes_offers) continue;
      LedgerLine line = line_of(cluster, node);
      const auto found = entries.find(line.place);
      const Entry* entry = found == entries.end() ? nullptr : &found->second.front();
      if (entry != nullptr) line.theirs = entry->part->quantities;
      if (is_reserved(node) && asked_about.contains(line.place)) {
        judge(books, agents, node, line, entry);
      } else {
        line.status = LedgerStatus::kUnderWay;
      }
      if (found != entries.end()) {
        // A volume's id is unique for ever: a second one of it would be a machine's copy, and nobody's.
        found->second.erase(found->second.begin());
      }
      ledger.lines.push_back(std::move(line));
    }
    for (const model::Kept& kept : cluster.kept().items()) {
      const Node* node = state::node_assigned_to(cluster, kept.name());
      if (kept.has_volume() && model::platform_kind(kept.volume()).makes_offers &&
          (node == nullptr || node->place().volume_id() != kept.name()))
        ledger.lines.push_back(line_of_kept(books, agents, cluster, kept, entries));
    }
  }
  for (const auto& [place, rest] : entries) {
    for (const Entry& entry : rest) {
      ledger.lines.push_back(line_without_owner(state, entry, orphans));
      if (!books.known.contains(place)) continue;
      // The next comparison tells whether anything of it has stayed.
      ledger.lines.back().status = LedgerStatus::kUnderWay;
      ledger.lines.back().why = "It was given up after the master was asked.";
    }
  }
  std::ranges::stable_sort(ledger.lines, {},
                           [](const LedgerLine& line) { return std::tie(line.cluster, line.node, line.place); });
  for (const LedgerStatus status : kLedgerStatuses) ledger.by_status.emplace_back(status, 0);
  for (const LedgerLine& line : ledger.lines) {
    add(ledger.ours, line.ours);
    if (line.status != LedgerStatus::kForeign) add(ledger.theirs, line.theirs);
    if (is_imbalance(line.status)) ++ledger.imbalances;
    ++std::ranges::find(ledger.by_status, line.status, [](const auto& of) { return of.first; })->second;
  }
  return ledger;
}

std::string why_without_owner(const state::FleetState& state, const ReservedPart& part) {
  const state::Cluster* cluster = state.find_cluster(part.cluster);
  if (cluster == nullptr) return "there is no cluster " + part.cluster + " any more";
  const Node* node = state::find_node(*cluster, part.node);
  if (node == nullptr) return "cluster " + part.cluster + " has no node " + part.node + " any more";
  if (node->lost_volume_id() == part.place) return "a person declared node " + part.node + " lost";
  if (!has_place(*node) && node->ever_joined()) return "node " + part.node + " has given it up";
  if (!has_place(*node)) return "the reservation of node " + part.node + " was abandoned before it was confirmed";
  return "node " + part.node + " has another reservation, " + node->place().volume_id();
}

}  // namespace esaas::reconcile
