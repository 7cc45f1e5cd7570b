#pragma once
// The objects that each tenant has on a Kubernetes. Pure.

#include <vector>

#include "reconcilers/kubernetes/manifests/manifest.h"

namespace esaas::kubernetes {

/// It enforces the restricted Pod Security Standard.
boost::json::object namespace_manifest(const Owner& owner);

boost::json::object quota_manifest(const Owner& owner, const model::Quantities& limit);

/// Its Pods take connections from each other, the controller and the admitted networks, and its proxies from anywhere.
std::vector<boost::json::object> policy_manifests(const Owner& owner);

/// The place that the folder of snapshots is filed under. It is no cluster's.
std::string snapshot_place(const Owner& owner);
boost::json::object snapshot_claim_manifest(const Owner& owner, const std::string& name);

}  // namespace esaas::kubernetes
