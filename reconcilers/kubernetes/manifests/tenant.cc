#include "reconcilers/kubernetes/manifests/tenant.h"

#include <boost/json/array.hpp>

#include "reconcilers/kubernetes/manifests/overlay.h"

namespace esaas::kubernetes {
namespace {

namespace json = boost::json;

json::object policy_manifest(const Owner& owner, const std::string& name, json::object selector, json::object rule) {
  json::object manifest = manifest_of(owner, Kind::kPolicy, name);
  manifest["spec"] = json::object{{"podSelector", std::move(selector)},
                                  {"policyTypes", json::array{"Ingress"}},
                                  {"ingress", json::array{std::move(rule)}}};
  return manifest;
}

json::object matching(const char* label, const std::string& value) {
  return {{"matchLabels", json::object{{label, value}}}};
}

std::uint64_t snapshot_mib(const Options& options) {
  return options.snapshot_storage_class.empty() ? 0 : std::uint64_t{options.snapshot_gib} * 1024;
}

}  // namespace

json::object namespace_manifest(const Owner& owner) {
  json::object manifest = manifest_of(owner, Kind::kNamespace, owner.space());
  labels_in(manifest)["pod-security.kubernetes.io/enforce"] = "restricted";
  return with_overlay(owner, Kind::kNamespace, std::move(manifest));
}

json::object quota_manifest(const Owner& owner, const model::Quantities& limit) {
  json::object hard;
  if (limit.has_cpus_milli()) hard["requests.cpu"] = cpu_text(limit.cpus_milli());
  if (limit.has_mem_mib()) hard["requests.memory"] = mib_text(limit.mem_mib());
  if (limit.has_disk_mib()) hard["requests.storage"] = mib_text(limit.disk_mib() + snapshot_mib(owner.options));
  json::object manifest = manifest_of(owner, Kind::kQuota, "esaas");
  manifest["spec"] = json::object{{"hard", std::move(hard)}};
  return manifest;
}

std::vector<json::object> policy_manifests(const Owner& owner) {
  json::array peers{json::object{{"podSelector", json::object()}}};
  if (const std::string& space = owner.options.controller_namespace; !space.empty())
    peers.push_back(json::object{{"namespaceSelector", matching("kubernetes.io/metadata.name", space)}});
  for (const std::string& network : owner.options.admitted_networks)
    peers.push_back(json::object{{"ipBlock", json::object{{"cidr", network}}}});
  const json::array ports{json::object{{"protocol", "TCP"}, {"port", std::int64_t{kHttpPort}}}};
  return {policy_manifest(owner, "esaas", {}, {{"from", std::move(peers)}}),
          policy_manifest(owner, "esaas-proxies", matching(kProgramLabel, "proxy"), {{"ports", ports}})};
}

std::string snapshot_place(const Owner& owner) { return "." + owner.space(); }

json::object snapshot_claim_manifest(const Owner& owner, const std::string& name) {
  json::object manifest = manifest_of(owner, Kind::kClaim, name);
  annotations_in(manifest)[kPlaceAnnotation] = snapshot_place(owner);
  const json::object size{{"storage", mib_text(snapshot_mib(owner.options))}};
  manifest["spec"] = json::object{{"accessModes", json::array{"ReadWriteMany"}},
                                  {"storageClassName", owner.options.snapshot_storage_class},
                                  {"resources", json::object{{"requests", size}}}};
  return with_overlay(owner, Kind::kClaim, std::move(manifest));
}

}  // namespace esaas::kubernetes
