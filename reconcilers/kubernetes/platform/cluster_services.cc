#include "reconcilers/kubernetes/platform/cluster_services.h"

#include <fmt/format.h>

#include "core/base/json_reading.h"
#include "core/state/service_names.h"
#include "reconcilers/kubernetes/manifests/place.h"
#include "reconcilers/kubernetes/objects/service_route.h"

namespace esaas::kubernetes {
namespace {

using Verb = ServiceChange::Verb;

bool is_no_copy(const Service& service) {
  return string_at(service.whole, {"metadata", "annotations", kServiceAnnotation}) ==
         service.meta.name + "." + service.meta.space;
}

bool takes_objects(const Cache& cache, const std::string& name) {
  const Namespace* space = cache.namespaces.find({}, name);
  return space != nullptr && space->meta.installation == cache.installation && !space->meta.is_deleted;
}

std::optional<ServiceChange> change_for(const Owner& holder, const Cache& cache, const Meta& meta) {
  const std::string& cluster = holder.cluster.name();
  const Service* present = cache.services.find(meta.space, meta.name);
  if (!takes_objects(cache, meta.space)) return std::nullopt;
  if (present == nullptr) {
    if (holder.cluster.phase() == state::CLUSTER_PHASE_DELETING) return std::nullopt;
    return ServiceChange{Verb::kCreate, meta, cluster, cluster_service_manifest(holder, meta.name)};
  }
  // A cluster may be called like the Service of a node.
  if (present->whole.empty() || !cache.has(present->meta)) return ServiceChange{Verb::kNameIsTaken, meta, cluster};
  if (present->meta.is_deleted) return std::nullopt;
  boost::json::object patch = repair_of_service(present->whole, cluster_service_manifest(holder, meta.name));
  if (patch.empty()) return std::nullopt;
  return ServiceChange{Verb::kPatch, present->meta, cluster, std::move(patch)};
}

/// Returns the obstacle.
std::string send_change(Round& round, const ServiceChange& change) {
  constexpr int kNameExists = 409;
  if (change.verb == Verb::kRemove) return round.remove(Kind::kService, change.meta);
  if (change.verb == Verb::kPatch)
    return obstacle_in(round.writes.patch(change.cluster, Kind::kService, change.meta, change.body));
  if (change.verb == Verb::kCreate) {
    // Only our own are watched, so this is how another's shows.
    const Reply& answer = round.writes.create(change.cluster, Kind::kService, change.body);
    if (answer.status != kNameExists) return obstacle_in(answer);
  }
  return fmt::format(
      "Service {}/{} is not this cluster's. It is left alone, and the cluster's is made when it is gone.",
      change.meta.space, change.meta.name);
}

}  // namespace

std::vector<ServiceChange> service_changes(const Options& options, const Cache& cache, const state::FleetState& fleet,
                                           const std::string& cluster) {
  std::map<Store<Service>::Key, Meta> services;
  if (const state::Cluster* own = fleet.find_cluster(cluster)) {
    for (const std::string& name : state::services_wanted_by(*own, options.name)) {
      const std::string space = Owner{options, cache.installation, *own}.space();
      services[{space, name}] = {.space = space, .name = name, .tenant = own->tenant()};
    }
  }
  for (const Service* service : cache.services.of(cluster + ".")) {
    if (is_no_copy(*service)) services.try_emplace({service->meta.space, service->meta.name}, service->meta);
  }
  const model::ScheduledPlatform platform{.name = options.name, .namespace_prefix = options.namespace_prefix};
  std::vector<ServiceChange> changes;
  for (const auto& [key, meta] : services) {
    const state::Cluster* holder = state::holder_of_service(fleet, platform, meta.tenant, meta.space, meta.name);
    if (holder == nullptr) {
      // It leads to proxies that are yet to be adopted.
      if (!meta.is_inherited) changes.push_back({Verb::kRemove, meta, cluster});
    } else if (auto change = change_for({options, cache.installation, *holder}, cache, meta)) {
      changes.push_back(std::move(*change));
    }
  }
  return changes;
}

void tend_cluster_services(Round& round) {
  for (const ServiceChange& change : service_changes(round.options, round.cache, round.fleet(), round.cluster)) {
    std::string obstacle = send_change(round, change);
    if (obstacle.empty() || change.cluster != round.cluster) continue;
    round.lines.push_back({.tenant = change.meta.tenant,
                           .cluster = round.cluster,
                           .place = change.meta.name + "." + change.meta.space + ".svc",
                           .agent_id = model::agent_id_on(round.options.name, ""),
                           .hostname = round.options.name,
                           .status = reconcile::LedgerStatus::kDiffers,
                           .why = std::move(obstacle)});
  }
}

}  // namespace esaas::kubernetes
