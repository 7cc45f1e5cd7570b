#include "reconcilers/kubernetes/manifests/manifest.h"

#include "core/model/platforms.h"
#include "core/state/isolation.h"

namespace esaas::kubernetes {

namespace json = boost::json;

std::string Owner::space() const {
  return model::namespace_of(options.namespace_prefix, state::unshared_tenant_name(cluster));
}

json::object manifest_of(const Owner& owner, Kind kind, const std::string& name, const std::string& place) {
  json::object metadata{{"name", name}, {"annotations", json::object()}};
  metadata["labels"] = json::object{{"app.kubernetes.io/managed-by", "esaas"},
                                    {kInstallationLabel, owner.installation},
                                    {kTenantLabel, owner.cluster.tenant()}};
  if (kind != Kind::kNamespace) metadata["namespace"] = owner.space();
  json::object manifest{
      {"apiVersion", names_of(kind).api_version}, {"kind", names_of(kind).kind}, {"metadata", std::move(metadata)}};
  if (place.empty()) return manifest;
  labels_in(manifest)[kClusterLabel] = owner.cluster.name();
  annotations_in(manifest)[kPlaceAnnotation] = place;
  annotations_in(manifest)[kPlatformAnnotation] = owner.options.name;
  return manifest;
}

void set_owner(json::object& manifest, Kind kind, const Meta& owner) {
  const json::object reference{{"apiVersion", names_of(kind).api_version},
                               {"kind", names_of(kind).kind},
                               {"name", owner.name},
                               {"uid", owner.uid},
                               {"controller", true}};
  manifest["metadata"].as_object()["ownerReferences"].emplace_array().push_back(reference);
}

json::object& labels_in(json::object& manifest) { return manifest["metadata"].at("labels").as_object(); }

json::object& annotations_in(json::object& manifest) { return manifest["metadata"].at("annotations").as_object(); }

std::string cpu_text(std::uint64_t milli) { return std::to_string(milli) + "m"; }

std::string mib_text(std::uint64_t mib) { return std::to_string(mib) + "Mi"; }

}  // namespace esaas::kubernetes
