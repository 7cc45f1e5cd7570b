#include "reconcilers/kubernetes/platform/tenants.h"

#include <algorithm>

#include "core/base/json_reading.h"
#include "core/state/node_facts.h"
#include "reconcilers/kubernetes/manifests/overlay.h"
#include "reconcilers/kubernetes/manifests/tenant.h"
#include "reconcilers/kubernetes/platform/budget.h"
#include "reconcilers/kubernetes/platform/volumes.h"

namespace esaas::kubernetes {
namespace {

/// A deleted claim stays for as long as any Pod of the tenant has it, and no new Pod may use it. So the volume is given
/// to a claim of another name.
void tend_snapshot_folder(Round& round, const Owner& owner, Ground& ground) {
  const Site folder = site_of(round.cache, snapshot_place(owner));
  ground.snapshot_claim = snapshot_claim_name(folder.volume);
  std::string obstacle;
  if (folder.claim != nullptr && folder.claim->meta.is_deleted && folder.volume != nullptr) {
    obstacle = free_for_new_claim(round, folder, owner.space(),
                                  kSnapshotClaim + ("-" + model::short_digest(folder.claim->meta.uid)));
  } else if (!has_safe_claim(folder)) {
    obstacle = tend_claim(round, folder, snapshot_claim_manifest(owner, ground.snapshot_claim), true);
  } else {
    obstacle = round.apply_overlay(owner.cluster, Kind::kClaim, folder.claim->meta);
  }
  // One whose volume went to another name first would wait for ever, and so would the Pods that were given it.
  for (const Claim* claim : round.cache.claims.of(snapshot_place(owner))) {
    if (has_safe_claim(folder) && claim != folder.claim && !claim->is_bound) round.remove(Kind::kClaim, claim->meta);
  }
  if (folder.claim == nullptr || folder.claim->meta.is_deleted) ground.is_ready = false;
  if (ground.obstacle.empty()) ground.obstacle = std::move(obstacle);
}

}  // namespace

bool declare(Round& round, Kind kind, const Store<Declared>& store, boost::json::object manifest, Ground& ground) {
  const Declared* present =
      store.find(text_at(manifest, {"metadata", "namespace"}), text_at(manifest, {"metadata", "name"}));
  if (present != nullptr && is_same_spec(present->spec, manifest.at("spec"))) return true;
  const Reply& answer = present == nullptr
                            ? round.writes.create(round.cluster, kind, manifest)
                            : round.writes.replace(round.cluster, kind, present->meta, std::move(manifest));
  // A quota or a policy that differs is still one.
  if (present == nullptr) ground.is_ready = false;
  if (ground.obstacle.empty()) ground.obstacle = obstacle_in(answer);
  return false;
}

std::string why_foreign(const Namespace& space) {
  std::string why =
      "Namespace " + space.meta.name + " is not this installation's: set another kubernetes.namespace_prefix.";
  if (space.meta.installation.empty()) return why;
  return why + " If the log of the installation that made it is lost: esaas installation take-over " +
         space.meta.installation;
}

Ground tend_ground(Round& round, const state::Cluster& cluster) {
  const Owner owner = round.owner_of(cluster);
  const std::string name = owner.space();
  const Namespace* space = round.cache.namespaces.find({}, name);
  if (space == nullptr)
    return {.obstacle = obstacle_in(round.writes.create(round.cluster, Kind::kNamespace, namespace_manifest(owner)))};
  if (space->meta.installation != round.cache.installation) return {.obstacle = why_foreign(*space)};
  if (space->meta.is_deleted)
    return {.obstacle = "Namespace " + name + " is being deleted. It is created again afterwards, with its volumes."};
  Ground ground{.space = space, .is_ready = true};
  // Labels of a namespace decide what webhooks do to new Pods.
  if (!overlay_patch(owner, Kind::kNamespace, space->meta.overlay).empty()) {
    ground.obstacle = round.apply_overlay(cluster, Kind::kNamespace, space->meta);
    ground.is_ready = !ground.obstacle.empty();
  }
  const state::Tenant* tenant = round.fleet().find_tenant(cluster.tenant());
  const model::Quantities limit = tenant == nullptr ? model::Quantities() : tenant->quota().limit();
  declare(round, Kind::kQuota, round.cache.quotas, quota_manifest(owner, limit), ground);
  for (boost::json::object& policy : policy_manifests(owner))
    declare(round, Kind::kPolicy, round.cache.policies, std::move(policy), ground);
  tend_budget(round, cluster, ground);
  if (!round.options.snapshot_storage_class.empty()) tend_snapshot_folder(round, owner, ground);
  return ground;
}

}  // namespace esaas::kubernetes
