#pragma once
// All that one Kubernetes platform can be told. Plain values; api/config/esaas.example.toml explains each.

#include <boost/json/object.hpp>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/base/url.h"

namespace esaas::kubernetes {

using Labels = std::map<std::string, std::string, std::less<>>;

struct Options {
  std::string name;
  std::string image;  ///< of Pods whose program is an archive or a command, and of placeholders
  std::string namespace_prefix = "esaas";
  std::string storage_class = {};           ///< empty: the default one
  std::string snapshot_storage_class = {};  ///< empty: tenants have no shared folder
  std::uint32_t snapshot_gib = 100;
  std::uint32_t run_as_user = 1000;
  bool limits_cpu = true;
  Labels node_selector = {};
  std::vector<std::string> tolerations = {};  ///< keys of taints
  /// Keys of the taints with which autoscalers announce that they remove a machine.
  std::vector<std::string> removal_taints = {"karpenter.sh/disrupted", "karpenter.sh/disruption",
                                             "ToBeDeletedByClusterAutoscaler"};
  std::uint32_t drain_s = 1800;
  std::string controller_machine = {};
  std::vector<std::string> controller_claims = {};  ///< in controller_namespace
  boost::json::object overlay = {};                 ///< manifests/overlay.h
  bool has_cluster_load_balancers = false;
  Labels cluster_service_annotations = {};
  bool has_load_balancers = false;  ///< for places
  Labels service_annotations = {};
  std::vector<std::string> pod_networks = {"10.0.0.0/8", "100.64.0.0/10", "172.16.0.0/12", "192.168.0.0/16"};
  std::string controller_namespace = {};
  std::vector<std::string> admitted_networks = {};
  std::vector<std::string> reaches = {};
};

/// Where the API server's address and the credentials come from.
struct AccessSource {
  std::string kubeconfig = {};  ///< empty: the service account of the controller's Pod
  std::string context = {};     ///< empty: the current one
  HostPort in_cluster = {};
  std::string service_account_folder = "/var/run/secrets/kubernetes.io/serviceaccount";
};

struct Config {
  Options options;
  AccessSource access;
};

}  // namespace esaas::kubernetes
