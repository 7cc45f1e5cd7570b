#include "reconcilers/nodes/volumes/orphans.h"

#include "core/gate/warrants.h"
#include "core/state/kept.h"

namespace esaas::reconcile {

OrphanFate fate_of(const state::FleetState& state, const ReservedPart& part, OrphanPolicy policy, Duration keep_for) {
  using enum OrphanFate::Kind;
  const state::Cluster* cluster = state.find_cluster(part.cluster);
  if (const model::Kept* kept = cluster == nullptr ? nullptr : state::find_kept(*cluster, part.place)) {
    if (kept->purge_seq() != 0) return {kRelease, gate::as_decided(kept->purge_seq())};
    return {has_more_than_its_volume(part) ? kTrim : kLeave};
  }
  if (policy == OrphanPolicy::kKeep) return {};
  if (!part.has_volume) return {kRelease};
  if (cluster == nullptr || state::is_of_a_deleted_cluster(cluster, part.place))
    return {kRelease, gate::by_request(0, "A person deleted its cluster.")};
  if (!state::may_hold_data(*cluster, part.place)) return {kRelease, gate::without_data("It was a proxy's.")};
  if (policy == OrphanPolicy::kRelease) return {kRelease, gate::by_policy("mesos.orphans is \"release\".")};
  if (keep_for == Duration{0}) return {kRelease, gate::by_policy("controller.keep_s is 0.")};
  return {kKeep};
}

bool has_more_than_its_volume(const ReservedPart& part) {
  const Quantities& has = part.quantities;
  return has.cpus_milli > 0 || has.mem_mib > 0 || has.disk_mib > part.volume_mib || !part.ports.empty();
}

}  // namespace esaas::reconcile
