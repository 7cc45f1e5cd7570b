#include "reconcilers/kubernetes/platform/round.h"

#include <fmt/format.h>

#include "core/state/node_facts.h"
#include "reconcilers/kubernetes/manifests/overlay.h"
#include "reconcilers/kubernetes/manifests/place.h"

namespace esaas::kubernetes {
namespace {

template <typename Object>
const Object* find_own(const Cache& cache, const Store<Object>& store, const std::string& place,
                       const std::string& name) {
  for (const Object* object : store.of(place)) {
    const Namespace* space = cache.namespaces.find({}, object->meta.space);
    // The watch of namespaces may be ahead of this one, or behind it.
    if (object->meta.name == name && (space == nullptr || space->meta.installation == cache.installation))
      return object;
  }
  return nullptr;
}

}  // namespace

std::string Round::remove(Kind kind, const Meta& present, std::optional<Duration> grace) {
  if (present.finalizer.empty()) return obstacle_in(writes.remove(cluster, kind, present, grace));
  return fmt::format("{} {}/{} is deleted, and waits for the finalizer {}.", names_of(kind).kind, present.space,
                     present.name, present.finalizer);
}

std::string Round::apply_overlay(const state::Cluster& of, Kind kind, const Meta& present) {
  boost::json::object patch = overlay_patch(owner_of(of), kind, present.overlay);
  return patch.empty() || present.is_deleted ? "" : obstacle_in(writes.patch(cluster, kind, present, std::move(patch)));
}

std::string snapshot_claim_name(const Volume* volume) {
  return volume != nullptr && volume->claim_name.starts_with(kSnapshotClaim) ? volume->claim_name : kSnapshotClaim;
}

Site site_of(const Cache& cache, const std::string& place) {
  const auto& volumes = cache.volumes.of(place);
  const bool is_folder = place.starts_with('.');
  const std::string name =
      is_folder ? snapshot_claim_name(volumes.empty() ? nullptr : *volumes.begin()) : object_name(place);
  Site site{.pod = find_own(cache, cache.pods, place, name),
            .growth = find_own(cache, cache.pods, place, growth_name(place)),
            .claim = find_own(cache, cache.claims, place, name),
            .service = find_own(cache, cache.services, place, name)};
  for (const Volume* volume : volumes) {
    if (site.volume == nullptr || (site.claim != nullptr && site.claim->volume == volume->meta.name))
      site.volume = volume;
  }
  return site;
}

const Machine* machine_of(const Cache& cache, const state::Node& node) {
  return cache.machines.find({}, node.place().hostname());
}

bool is_being_restored(const Cache& cache, const Site& site) {
  if (site.volume != nullptr || site.claim == nullptr || site.claim->meta.is_deleted) return false;
  return site.claim->is_bound || site.claim->volume.empty() || cache.volumes.find({}, site.claim->volume) != nullptr;
}

bool is_stranded(const Cache& cache, const state::Cluster& cluster, const state::Node& node, const Site& site) {
  if (!state::is_reserved(node) || !has_volume(cluster, node)) return false;
  const Machine* machine = machine_of(cache, node);
  return site.volume == nullptr || (!node.place().roams() && (machine == nullptr || !machine->answers));
}

}  // namespace esaas::kubernetes
