#include "reconcilers/kubernetes/platform/orphans.h"

#include <algorithm>
#include <set>

#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/state/kept.h"
#include "reconcilers/kubernetes/platform/volumes.h"
#include "reconcilers/nodes/volumes/kept.h"
#include "reconcilers/nodes/volumes/ledger.h"
#include "reconcilers/nodes/volumes/orphans.h"

namespace esaas::kubernetes {
namespace {

using reconcile::LedgerStatus;
using reconcile::OrphanFate;

std::string tenant_of_site(const Site& site) {
  if (site.volume != nullptr) return site.volume->meta.tenant;
  if (site.claim != nullptr) return site.claim->meta.tenant;
  return site.service != nullptr ? site.service->meta.tenant : site.pod != nullptr ? site.pod->meta.tenant : "";
}

class Orphan {
 public:
  Orphan(Round& round, const state::Cluster* cluster, const std::string& place)
      : round_(round),
        site_(site_of(round.cache, place)),
        kept_(cluster == nullptr ? nullptr : state::find_kept(*cluster, place)),
        part_{.cluster = round.cluster,
              .node = model::parse_id(place).value_or(model::ParsedId{}).node,
              .place = place,
              .quantities = {},
              .ports = {}} {
    // Of a node that keeps nothing, the address is what is kept.
    const bool is_address = kept_ != nullptr && !state::may_hold_data(*cluster, place) && site_.service != nullptr;
    part_.has_volume = site_.volume != nullptr || (site_.claim != nullptr && site_.claim->is_bound) || is_address;
    part_.volume_mib = site_.claim != nullptr    ? site_.claim->requested_mib
                       : site_.volume != nullptr ? site_.volume->mib
                                                 : 0;
    if (kept_ != nullptr) part_.volume_mib = kept_->volume().resources().disk_mib();
    part_.quantities.disk_mib = part_.volume_mib;
    tenant_ = kept_ != nullptr ? cluster->tenant() : tenant_of_site(site_);
  }

  void tend(Events& events) {
    const auto& releases = round_.fleet().head.orphan_releases();
    if (const auto release = std::ranges::find(releases, part_.place, &state::OrphanRelease::volume_id);
        release != releases.end())
      return go_on_releasing(*release, events);
    const bool is_rehearsal = site_.pod != nullptr && site_.pod->purpose == kRehearsalPurpose;
    const bool is_probe = site_.service != nullptr && site_.service->purpose == kRehearsalPurpose;
    if (is_probe) round_.writes.remove(round_.cluster, Kind::kService, site_.service->meta);
    if (is_rehearsal || is_probe) return remove_pods();
    if (kept_ == nullptr && !round_.context.journal.made(part_.place)) {
      if (site_.is_empty()) return;
      list(LedgerStatus::kWithoutOwner, "The log does not know it, so it is left alone.");
      if (site_.pod != nullptr && !site_.pod->has_ended()) round_.lines.back().theirs.mem_mib = site_.pod->mem_mib;
      return;
    }
    remove_pods();
    if (kept_ != nullptr && !part_.has_volume && (kept_->purge_seq() == 0 || site_.is_empty()))
      return list(LedgerStatus::kMissing, "It no longer exists in Kubernetes.");
    if (site_.is_empty()) return;
    const Duration keep_for = round_.context.options.settings.keep_for;
    const OrphanFate fate = reconcile::fate_of(round_.fleet(), part_, reconcile::OrphanPolicy::kAdopt, keep_for);
    if (fate.kind == OrphanFate::kRelease) return release(fate.warrant, events);
    retain_volume(round_, site_);
    if (fate.kind == OrphanFate::kKeep) return keep(round_.now + keep_for, events);
    if (kept_ != nullptr)
      list(LedgerStatus::kKept, "It is kept until " + to_rfc3339(from_us(kept_->until_at_us())) + ".");
  }

 private:
  [[nodiscard]] std::string agent_id() const {
    return kept_ != nullptr ? kept_->volume().agent_id() : model::agent_id_on(round_.options.name, "");
  }

  void list(LedgerStatus status, std::string why) {
    round_.lines.push_back({.tenant = tenant_,
                            .cluster = part_.cluster,
                            .node = part_.node,
                            .place = part_.place,
                            .agent_id = agent_id(),
                            .hostname = kept_ != nullptr ? kept_->volume().hostname() : round_.options.name,
                            .ours = kept_ != nullptr ? part_.quantities : reconcile::Quantities{},
                            .theirs = part_.has_volume ? part_.quantities : reconcile::Quantities{},
                            .status = status,
                            .why = std::move(why)});
  }

  event::Event& add(event::Event event, event::ActorKind actor, Events& events) const {
    event.set_cluster(part_.cluster);
    event.set_tenant(tenant_);
    event.mutable_actor()->set_kind(actor);
    return events.emplace_back(std::move(event));
  }

  /// The log has given their place up, or ended their rehearsal.
  void remove_pods() {
    for (const Pod* pod : {site_.pod, site_.growth}) {
      if (pod == nullptr || pod->meta.is_deleted) continue;
      round_.writes.remove(round_.cluster, Kind::kPod, pod->meta);
      if (!pod->task.empty())
        round_.writes.remove(round_.cluster, Kind::kSecret, {.space = pod->meta.space, .name = object_name(pod->task)});
    }
  }

  void keep(Time until, Events& events) {
    if (site_.volume == nullptr) return;  // it is retained first
    model::Place place;
    place.set_volume_id(part_.place);
    place.set_agent_id(agent_id());
    place.set_hostname(round_.options.name);
    place.mutable_resources()->set_disk_mib(static_cast<std::uint32_t>(part_.volume_mib));
    const std::string why = "It has no owner: " + reconcile::why_without_owner(round_.fleet(), part_) + ".";
    add(reconcile::volume_kept(std::move(place), until, why), event::ACTOR_KIND_CONTROLLER, events);
  }

  void release(const model::Warrant& warrant, Events& events) {
    const auto operation = [&](std::string_view step) {
      return model::mesos_operation_id(part_.cluster, part_.node, step,
                                       round_.context.journal.next_seq() + events.size() - 1,
                                       round_.context.conditions.incarnation);
    };
    event::Event& event = add({}, event::ACTOR_KIND_CONTROLLER, events);
    event::OrphanReleaseIntended& payload = *event.mutable_orphan_release_intended();
    payload.set_node(part_.node);
    payload.set_volume_id(part_.place);
    payload.set_agent_id(agent_id());
    payload.set_why(reconcile::why_without_owner(round_.fleet(), part_));
    payload.set_unreserve_operation(operation("unreserve"));
    if (!part_.has_volume) return;
    payload.set_destroy_operation(operation("destroy"));
    *event.mutable_warrant() = warrant;
  }

  void go_on_releasing(const state::OrphanRelease& release, Events& events) {
    if (!site_.is_empty()) {
      const std::string obstacle = destroy_site(round_, site_);
      return list(LedgerStatus::kUnderWay, obstacle.empty() ? "It is being released." : obstacle);
    }
    event::Event& event = add({}, event::ACTOR_KIND_KUBERNETES, events);
    event.set_cause_seq(release.seq());
    event::OrphanReleased& released = *event.mutable_orphan_released();
    released.set_node(release.node());
    released.set_volume_id(release.volume_id());
    released.set_agent_id(release.agent_id());
  }

  Round& round_;
  const Site site_;
  const model::Kept* kept_;
  reconcile::ReservedPart part_;
  std::string tenant_;
};

}  // namespace

std::set<std::string> places_without_node(const Cache& cache, const std::string& name, const state::Cluster* cluster) {
  std::set<std::string> places;
  const std::string all = name + ".";
  const auto add = [&](const auto& store) {
    for (const auto* object : store.of(all)) places.insert(object->meta.place);
  };
  add(cache.pods);
  add(cache.claims);
  add(cache.volumes);
  add(cache.services);
  places.erase(all);  // the cluster's own Services
  if (cluster == nullptr) return places;
  for (const model::Kept& kept : cluster->kept().items()) {
    if (kept.has_volume() && model::platform_of(kept.volume()) == cache.platform) places.insert(kept.name());
  }
  for (const state::Node& node : cluster->nodes()) places.erase(node.place().volume_id());
  for (const state::Rehearsal& rehearsal : cluster->rehearsals()) places.erase(rehearsal.node().place().volume_id());
  return places;
}

Events tend_orphans(Round& round) {
  Events events;
  const state::Cluster* cluster = round.fleet().find_cluster(round.cluster);
  std::set<std::string> places = places_without_node(round.cache, round.cluster, cluster);
  for (const state::OrphanRelease& release : round.fleet().head.orphan_releases()) {
    if (release.cluster() == round.cluster && round.is_here(release.agent_id())) places.insert(release.volume_id());
  }
  for (const std::string& place : places) Orphan(round, cluster, place).tend(events);
  return events;
}

}  // namespace esaas::kubernetes
