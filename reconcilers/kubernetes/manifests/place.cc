#include "reconcilers/kubernetes/manifests/place.h"

#include <boost/json/array.hpp>

#include "core/base/network.h"
#include "core/state/kept.h"
#include "core/state/network_trial.h"
#include "core/state/node_facts.h"
#include "reconcilers/kubernetes/manifests/overlay.h"
#include "reconcilers/kubernetes/objects/service_route.h"
#include "reconcilers/plan/offers/disks.h"

namespace esaas::kubernetes {
namespace {

namespace json = boost::json;

json::object manifest_of_place(const Owner& owner, Kind kind, const state::Node& node) {
  const std::string& place = node.place().volume_id();
  json::object manifest = manifest_of(owner, kind, object_name(place), place);
  labels_in(manifest)[kGroupLabel] = node.group();
  return manifest;
}

void make_balancer(const json::object& guard, json::object& spec) {
  spec["type"] = "LoadBalancer";
  for (const auto& member : guard) spec[member.key()] = member.value();
}

}  // namespace

json::object service_manifest(const Owner& owner, const state::Node& node, const std::string& address) {
  json::object manifest = manifest_of_place(owner, Kind::kService, node);
  for (const auto& [key, value] : owner.options.service_annotations) annotations_in(manifest)[key] = value;
  const char* purpose = state::is_transient(node) ? kRehearsalPurpose : kTaskPurpose;
  if (state::is_transient(node)) labels_in(manifest)[kPurposeLabel] = purpose;
  json::object spec = route_to(object_name(node.place().volume_id()), purpose);
  spec["ipFamilies"] = json::array{"IPv4"};
  if (owner.options.has_load_balancers) make_balancer(guard_of_places(owner.options), spec);
  // A host name cannot be asked for.
  if (Network::parse(address)) spec[owner.options.has_load_balancers ? "loadBalancerIP" : "clusterIP"] = address;
  manifest["spec"] = std::move(spec);
  return with_overlay(owner, Kind::kService, std::move(manifest));
}

json::object guard_of_places(const Options& options) {
  // Ranges in the spec would take the place of those that the operator has chosen.
  if (options.service_annotations.contains("service.beta.kubernetes.io/load-balancer-source-ranges"))
    return guard_of({});
  // Nodes reach each other at their balancers' addresses, and kube-proxy applies the ranges to Pods too.
  std::vector<std::string> networks = options.admitted_networks;
  networks.insert(networks.end(), options.pod_networks.begin(), options.pod_networks.end());
  return guard_of(networks);
}

json::object cluster_service_manifest(const Owner& owner, const std::string& name) {
  json::object manifest = manifest_of(owner, Kind::kService, name, owner.cluster.name() + ".");
  annotations_in(manifest)[kServiceAnnotation] = name + "." + owner.space();
  for (const auto& [key, value] : owner.options.cluster_service_annotations)
    annotations_in(manifest).emplace(key, value);
  json::object spec = route_to_proxies(owner.cluster.name());
  spec["ipFamilies"] = json::array{"IPv4"};
  spec["type"] = "ClusterIP";
  const auto& allowed = owner.cluster.spec().access().allowed();
  if (owner.options.has_cluster_load_balancers) make_balancer(guard_of({allowed.begin(), allowed.end()}), spec);
  manifest["spec"] = std::move(spec);
  return with_overlay(owner, Kind::kService, std::move(manifest));
}

json::object claim_manifest(const Owner& owner, const state::Node& node) {
  const json::object size{{"storage", mib_text(node.place().resources().disk_mib())}};
  json::object spec{{"accessModes", json::array{"ReadWriteOnce"}}, {"resources", json::object{{"requests", size}}}};
  const model::NodeGroup* group = state::find_group(owner.cluster.spec(), node.group());
  const std::string& type = group == nullptr ? owner.options.storage_class : group->disk_type();
  const std::string& name = reconcile::names_disk_class(type) ? type : owner.options.storage_class;
  if (!name.empty()) spec["storageClassName"] = name;
  json::object manifest = manifest_of_place(owner, Kind::kClaim, node);
  manifest["spec"] = std::move(spec);
  return with_overlay(owner, Kind::kClaim, std::move(manifest));
}

json::object budget_manifest(const Owner& owner, std::size_t pods) {
  json::object manifest = manifest_of(owner, Kind::kBudget, owner.cluster.name(), owner.cluster.name() + ".");
  const json::object labels{{kClusterLabel, owner.cluster.name()}, {kPurposeLabel, kTaskPurpose}};
  // maxUnavailable needs a workload with a scale, which these Pods lack.
  manifest["spec"] = json::object{{"minAvailable", static_cast<std::int64_t>(pods)},
                                  {"selector", json::object{{"matchLabels", labels}}}};
  return manifest;
}

bool has_service(const state::Node& node) {
  return !state::is_transient(node) || node.place().address() != state::kUnreachedAddress;
}

bool has_volume(const state::Cluster& cluster, const state::Node& node) {
  return !state::is_transient(node) && state::may_hold_data(cluster, node.place().volume_id());
}

}  // namespace esaas::kubernetes
