#include "reconcilers/kubernetes/platform/offers.h"

#include <algorithm>

#include "core/state/kept.h"
#include "core/state/network_trial.h"
#include "core/state/node_facts.h"

namespace esaas::kubernetes {
namespace {

/// The scheduler says later whether there is room.
reconcile::Offer open_offer(const Options& options, std::string_view machine, std::string id) {
  reconcile::Offer offer = offer_on(options, machine);
  offer.id = std::move(id);
  offer.unreserved = {kUnlimited, kUnlimited, kUnlimited};
  return offer;
}

reconcile::ReservedPart part_of(const state::Cluster& cluster, const std::string& node, const std::string& place,
                                const model::Resources& size) {
  return {.cluster = cluster.name(),
          .node = node,
          .place = place,
          .quantities = reconcile::to_quantities(size),
          .ports = {},
          .has_volume = true,
          .volume_mib = size.disk_mib()};
}

bool is_usable(const Cache& cache, const loop::Failures& failures, const state::Cluster& cluster,
               const state::Node& node) {
  // The next Pod takes the failed one's place, and its log is gone with it.
  if (!state::is_reserved(node) || failures.is_being_read(node.task().task_id())) return false;
  if (node.removing() || cluster.phase() == state::CLUSTER_PHASE_DELETING) return true;
  return !is_stranded(cache, cluster, node, site_of(cache, node.place().volume_id()));
}

}  // namespace

reconcile::Offer offer_on(const Options& options, std::string_view machine) {
  reconcile::Offer offer;
  offer.agent_id = model::agent_id_on(options.name, machine);
  offer.hostname = machine.empty() ? options.name : machine;
  offer.ports = {{kHttpPort, kHttpPort}, {kTransportPort, kTransportPort}};
  return offer;
}

void fill_offers(const Options& options, const Cache& cache, const loop::Failures& failures,
                 const state::Cluster& cluster, reconcile::OfferSet& offers) {
  auto rooms = static_cast<std::size_t>(cluster.spec().node_groups_size());  // for rehearsals
  for (const state::Node& node : cluster.nodes()) {
    if (!state::has_place(node)) ++rooms;
    if (model::platform_of(node.place()) != options.name || !is_usable(cache, failures, cluster, node)) continue;
    reconcile::Offer offer = open_offer(options, node.place().hostname(), node.place().volume_id());
    reconcile::ReservedPart part = part_of(cluster, node.name(), offer.id, node.place().resources());
    if (node.has_growth()) {
      part.quantities = reconcile::to_quantities(node.growth().after());
      part.quantities.disk_mib = std::max(part.quantities.disk_mib, part.volume_mib);
    }
    offer.reserved.push_back(std::move(part));
    offers.add(std::move(offer));
  }
  for (const model::Kept& kept : cluster.kept().items()) {
    const state::Node* node = state::node_assigned_to(cluster, kept.name());
    if (node == nullptr || model::platform_of(kept.volume()) != options.name ||
        node->place().volume_id() == kept.name())
      continue;
    const Site site = site_of(cache, kept.name());
    if (site.volume == nullptr && state::may_hold_data(cluster, kept.name())) continue;
    reconcile::Offer offer = open_offer(options, "", kept.name());
    offer.address = kept.volume().address();
    offer.reserved.push_back(part_of(cluster, node->name(), kept.name(), kept.volume().resources()));
    offers.add(std::move(offer));
  }
  if (cluster.spec().platform() != options.name && state::platform_wanted_by_probe(cluster) != options.name) return;
  for (std::size_t i = 0; i < rooms; ++i)
    offers.add(open_offer(options, "", options.name + "-room-" + std::to_string(i)));
}

}  // namespace esaas::kubernetes
