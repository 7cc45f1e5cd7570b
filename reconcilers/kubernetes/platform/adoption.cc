#include "reconcilers/kubernetes/platform/adoption.h"

#include <algorithm>
#include <set>

#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/state/kept.h"
#include "core/state/node_facts.h"
#include "reconcilers/kubernetes/objects/topology.h"
#include "reconcilers/kubernetes/platform/orphans.h"
#include "reconcilers/nodes/volumes/adoption.h"

namespace esaas::kubernetes {
namespace {

struct Found {
  std::string place;
  model::ParsedId id;
  Site site;

  [[nodiscard]] bool runs() const {
    const Pod* pod = site.pod;
    return pod != nullptr && pod->purpose == kTaskPurpose && !pod->has_ended() && !pod->meta.is_deleted &&
           !pod->machine.empty() && site.service != nullptr;
  }
};

bool is_vacant(const state::Node& node) {
  return !state::has_place(node) && !node.has_task() && !node.ever_joined() && !node.has_kept_volume() &&
         !node.removing();
}

class Adoption {
 public:
  Adoption(const Options& options, const Cache& cache, const state::Cluster& cluster)
      : options_(options), cache_(cache), cluster_(cluster) {}

  /// A place without a Pod may have been kept from a former node, and be stale. So it only fills a vacancy in a cluster
  /// that is being created, and the newest goes first.
  void fill(const model::NodeGroup& group, std::vector<Found> found) {
    std::ranges::sort(found, std::greater(), [](const Found& one) { return std::pair(one.runs(), one.id.seq); });
    std::set<std::string> names;
    for (const Found& one : found) {
      const state::Node* node = state::find_node(cluster_, one.id.node);
      const bool is_wanted = one.runs() || (!state::has_formed(cluster_) && names.size() < group.count());
      if (is_wanted && (node == nullptr || is_vacant(*node)) && names.insert(one.id.node).second)
        adopt(group, one, node != nullptr);
    }
    if (names.empty()) return;
    // Those that are still missing are added again.
    for (const state::Node& node : cluster_.nodes()) {
      if (node.group() == group.name() && is_vacant(node) && !names.contains(node.name()))
        events_.emplace_back().mutable_node_removed()->set_node(node.name());
    }
  }

  Events take() { return std::move(events_); }

 private:
  /// As it is. A resize to its group's size follows.
  static model::Resources size_of(const model::NodeGroup& group, const Found& one) {
    model::Resources size = group.resources();
    if (one.runs()) {
      size.set_cpus_milli(static_cast<std::uint32_t>(one.site.pod->cpus_milli));
      size.set_mem_mib(static_cast<std::uint32_t>(one.site.pod->mem_mib));
    }
    if (one.site.claim != nullptr) size.set_disk_mib(static_cast<std::uint32_t>(one.site.claim->requested_mib));
    return size;
  }

  /// Null: none can attach its volume.
  const Machine* machine_for(const Found& one) {
    if (one.runs()) return cache_.machines.find({}, one.site.pod->machine);
    const Machine* chosen = nullptr;
    for (const auto& [key, machine] : cache_.machines.all()) {
      const bool suits = one.site.volume != nullptr && can_attach(*one.site.volume, machine);
      if (suits && (chosen == nullptr || taken_.contains(chosen))) chosen = &machine;
    }
    return chosen;
  }

  void adopt(const model::NodeGroup& group, const Found& one, bool has_node) {
    model::Place place = model::unscheduled_place(options_.name, size_of(group, one));
    place.set_volume_id(one.place);
    place.set_roams(true);
    if (one.site.service != nullptr) place.set_address(one.site.service->address);
    if (const Machine* machine = *taken_.insert(machine_for(one)).first) {
      place.set_agent_id(model::agent_id_on(options_.name, machine->meta.name));
      place.set_hostname(machine->meta.name);
      if (const auto zone = machine->labels.find(kZoneLabel); zone != machine->labels.end())
        place.set_zone(zone->second);
      place.set_roams(one.site.volume == nullptr || can_follow(*one.site.volume, machine->meta.name, cache_.machines));
    }
    const auto name_and_size = [&](auto* payload) {
      payload->set_node(one.id.node);
      *payload->mutable_resources() = place.resources();
      return payload;
    };
    if (has_node) name_and_size(events_.emplace_back().mutable_node_resized());
    if (!has_node) name_and_size(events_.emplace_back().mutable_node_added())->set_group(group.name());
    event::PlaceAdopted& adopted = *events_.emplace_back().mutable_place_adopted();
    adopted.set_node(one.id.node);
    *adopted.mutable_place() = std::move(place);
    adopted.set_has_run(true);
    adopted.set_why("The log did not know it.");
  }

  const Options& options_;
  const Cache& cache_;
  const state::Cluster& cluster_;
  std::set<const Machine*> taken_;
  Events events_;
};

/// What is older than a cluster that has formed was another cluster's of that name.
bool may_be_of(const loop::Journal& journal, const state::Cluster& cluster, const Found& one) {
  if (state::find_kept(cluster, one.place) != nullptr) return false;
  const reconcile::Origin origin = reconcile::origin_of(journal.state().head, one.id);
  if (origin == reconcile::Origin::kTakenOver) return true;
  return origin == reconcile::Origin::kThisLog && (!state::has_formed(cluster) || one.id.seq > cluster.created_seq()) &&
         !journal.made(one.place);
}

bool is_whole_in(const Cache& cache, const std::string& space, const state::Cluster& cluster, const Found& one) {
  const Site& site = one.site;
  if (!state::may_hold_data(cluster, one.place)) return one.runs() && site.pod->meta.space == space;
  if (site.volume != nullptr) return site.volume->claim_space == space;
  return is_being_restored(cache, site) && site.claim->meta.space == space;
}

}  // namespace

Events adoptions(const Options& options, const Cache& cache, const loop::Journal& journal,
                 const state::Cluster& cluster) {
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING || model::platform_of(cluster.spec()) != options.name) return {};
  const std::string space = Owner{options, cache.installation, cluster}.space();
  std::map<std::string, std::vector<Found>> by_group;
  for (const std::string& place : places_without_node(cache, cluster.name(), &cluster)) {
    const model::NodeGroup* group = state::group_of_volume(cluster, place);
    if (group == nullptr || group->count() == 0) continue;
    Found one{place, *model::parse_id(place), site_of(cache, place)};
    if (is_whole_in(cache, space, cluster, one) && may_be_of(journal, cluster, one))
      by_group[group->name()].push_back(std::move(one));
  }
  Adoption adoption(options, cache, cluster);
  for (auto& [group, found] : by_group) adoption.fill(*state::find_group(cluster.spec(), group), std::move(found));
  return adoption.take();
}

std::vector<reconcile::LedgerLine> foreign_lines(const Options& options, const Cache& cache) {
  std::vector<reconcile::LedgerLine> lines;
  for (const auto& [key, volume] : cache.volumes.all()) {
    const auto id = model::parse_id(volume.place);
    if (!id || volume.meta.installation.empty() || volume.meta.installation == cache.installation) continue;
    lines.push_back({.tenant = volume.meta.tenant,
                     .cluster = id->cluster,
                     .node = id->node,
                     .place = volume.place,
                     .agent_id = model::agent_id_on(options.name, ""),
                     .hostname = options.name,
                     .theirs = {.disk_mib = volume.mib},
                     .status = reconcile::LedgerStatus::kForeign,
                     .why = "It is in namespace " + volume.claim_space + " of platform " + volume.meta.platform + ".",
                     .installation = volume.meta.installation});
  }
  return lines;
}

}  // namespace esaas::kubernetes
