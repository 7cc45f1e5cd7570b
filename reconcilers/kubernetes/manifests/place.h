#pragma once
// The objects that last as long as a place does, and the budget and the Services of its cluster. Pure.

#include "reconcilers/kubernetes/manifests/manifest.h"

namespace esaas::kubernetes {

/// `address` empty: any.
boost::json::object service_manifest(const Owner& owner, const state::Node& node, const std::string& address);

/// Whom the balancer of a place admits: members of its spec.
boost::json::object guard_of_places(const Options& options);

/// It leads to the owner's ready proxies. `name` is one of state::services_wanted_by.
boost::json::object cluster_service_manifest(const Owner& owner, const std::string& name);

boost::json::object claim_manifest(const Owner& owner, const state::Node& node);

/// It refuses an eviction that would leave fewer than `pods` ready.
boost::json::object budget_manifest(const Owner& owner, std::size_t pods);

/// Masters and data nodes have one. The others keep nothing.
bool has_volume(const state::Cluster& cluster, const state::Node& node);
/// Of temporary nodes only a probe that listens has one.
bool has_service(const state::Node& node);

}  // namespace esaas::kubernetes
