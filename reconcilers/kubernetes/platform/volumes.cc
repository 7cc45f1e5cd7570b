#include "reconcilers/kubernetes/platform/volumes.h"

#include <algorithm>

#include <boost/json/serialize.hpp>

#include "core/base/json_reading.h"

namespace esaas::kubernetes {
namespace {

namespace json = boost::json;

constexpr char kRetain[] = "Retain";

/// A merge patch, in which what is empty is taken away.
json::object marks(const Meta& of, const std::string& former_policy, const std::string& policy) {
  const auto text = [](const std::string& value) { return value.empty() ? json::value() : json::string(value); };
  json::object metadata;
  metadata["labels"] = json::object{{kInstallationLabel, text(of.installation)}, {kTenantLabel, text(of.tenant)}};
  metadata["annotations"] = json::object{{kPlaceAnnotation, text(of.place)},
                                         {kPlatformAnnotation, text(of.platform)},
                                         {kReclaimPolicyAnnotation, text(former_policy)}};
  return {{"metadata", std::move(metadata)}, {"spec", json::object{{"persistentVolumeReclaimPolicy", policy}}}};
}

}  // namespace

std::string free_for_new_claim(Round& round, const Site& site, const std::string& space, const std::string& name) {
  const json::object reference{{"namespace", space}, {"name", name}, {"uid", nullptr}, {"resourceVersion", nullptr}};
  return obstacle_in(round.writes.patch(round.cluster, Kind::kVolume, site.volume->meta,
                                        {{"spec", json::object{{"claimRef", reference}}}}));
}

bool has_safe_claim(const Site& site) {
  return site.claim != nullptr && site.claim->is_bound && !site.claim->meta.is_deleted && site.volume != nullptr &&
         site.volume->meta.name == site.claim->volume && site.volume->policy == kRetain;
}

std::string retain_volume(Round& round, const Site& site) {
  const Volume* volume = site.volume;
  if (volume == nullptr && site.claim != nullptr) {
    volume = round.cache.volumes.find({}, site.claim->volume);
    if (volume == nullptr || volume->claim_uid != site.claim->meta.uid) return {};
  }
  if (volume == nullptr || (volume == site.volume && volume->policy == kRetain)) return {};
  const Meta& of = volume == site.volume ? volume->meta : site.claim->meta;
  const std::string& former = volume->former_policy.empty() ? volume->policy : volume->former_policy;
  return obstacle_in(round.writes.patch(round.cluster, Kind::kVolume, volume->meta, marks(of, former, kRetain)));
}

void retain_controller_volumes(const Options& options, const Cache& cache, Writes& writes) {
  if (options.controller_claims.empty()) return;
  for (const auto& [key, volume] : cache.volumes.all()) {
    if (volume.policy == kRetain || volume.claim_space != options.controller_namespace ||
        !std::ranges::contains(options.controller_claims, volume.claim_name))
      continue;
    writes.patch({}, Kind::kVolume, volume.meta, {{"spec", json::object{{"persistentVolumeReclaimPolicy", kRetain}}}});
  }
}

std::string tend_claim(Round& round, const Site& site, json::object manifest, bool may_be_empty) {
  // The spec of a claim cannot be changed, so one that waits with a class that was since corrected is made anew.
  const std::string digest = model::short_digest(serialize(manifest.at("spec")));
  annotations_in(manifest)[kClaimAnnotation] = digest;
  const bool is_unserved = site.volume == nullptr && site.claim != nullptr && site.claim->volume.empty();
  if (may_be_empty && is_unserved && site.claim->digest != digest) return round.remove(Kind::kClaim, site.claim->meta);
  if (site.volume != nullptr ? site.volume->policy != kRetain : site.claim != nullptr)
    return retain_volume(round, site);
  if (site.volume == nullptr)
    return may_be_empty ? obstacle_in(round.writes.create(round.cluster, Kind::kClaim, manifest)) : "";
  const std::string space = text_at(manifest, {"metadata", "namespace"});
  const std::string name = text_at(manifest, {"metadata", "name"});
  const Volume& volume = *site.volume;
  if (!volume.claim_name.empty() && (volume.claim_space != space || volume.claim_name != name)) {
    return "Volume " + volume.meta.name + " is bound to another claim, " + volume.claim_space + "/" +
           volume.claim_name + ".";
  }
  if (site.claim == nullptr) {
    json::object& spec = manifest["spec"].as_object();
    spec["volumeName"] = volume.meta.name;
    spec["storageClassName"] = volume.storage_class;
    return obstacle_in(round.writes.create(round.cluster, Kind::kClaim, manifest));
  }
  if (site.claim->meta.is_deleted) return round.remove(Kind::kClaim, site.claim->meta);
  // Either may be the one that is wanted.
  if (site.claim->is_bound && site.claim->volume != volume.meta.name) {
    return "Claim " + space + "/" + name + " is bound to volume " + site.claim->volume +
           ", and the node's own volume " + volume.meta.name +
           " still exists. Delete the claim to go on with the node's own, or that volume to use the other.";
  }
  if (site.claim->is_bound || volume.claim_uid == site.claim->meta.uid) return {};
  return volume.claim_uid.empty() ? "" : free_for_new_claim(round, site, space, name);
}

std::string destroy_site(Round& round, const Site& site) {
  std::string obstacle;
  const auto remove = [&](Kind kind, const auto* object) {
    if (object != nullptr && obstacle.empty()) obstacle = round.remove(kind, object->meta);
  };
  remove(Kind::kPod, site.pod);
  remove(Kind::kPod, site.growth);
  if (site.pod != nullptr || site.growth != nullptr) return obstacle;
  remove(Kind::kService, site.service);
  if (site.volume == nullptr) {
    remove(Kind::kClaim, site.claim);
    return obstacle;
  }
  // One that somebody has bound to another claim is theirs now.
  const Volume& volume = *site.volume;
  const bool is_ours = volume.claim_name == object_name(volume.meta.place) && !volume.former_policy.empty();
  json::object patch = marks({}, {}, is_ours ? volume.former_policy : volume.policy);
  // Kubernetes reclaims only a volume whose claim is gone. One that waits for a new claim has none to miss.
  if (is_ours && volume.claim_uid.empty()) patch.at("spec").as_object()["claimRef"] = json::object{{"uid", "released"}};
  return obstacle_in(round.writes.patch(round.cluster, Kind::kVolume, volume.meta, std::move(patch)));
}

}  // namespace esaas::kubernetes
