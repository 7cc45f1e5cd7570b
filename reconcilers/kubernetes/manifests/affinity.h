#pragma once
// Where the scheduler may put a node's Pod. The group's constraints are judged by the same rules as on Mesos, on the
// labels of the machines, and become the values that a label may have. Pure.

#include <boost/json/object.hpp>

#include "core/base/result.h"
#include "reconcilers/kubernetes/manifests/manifest.h"
#include "reconcilers/kubernetes/objects/store.h"

namespace esaas::kubernetes {

/// "engine", "proxy", "kibana" or "companion".
std::string_view program_of(const state::Cluster& cluster, const state::Node& node);

/// The two may not share a machine.
bool keep_apart(const state::Cluster& cluster, const state::Node& one, const state::Node& other);

/// An autoscaler has announced that it removes the machine.
bool is_being_removed(const Options& options, const Machine& machine);
inline bool is_drained(const Options& options, const Machine& machine) {
  return machine.is_cordoned || is_being_removed(options, machine);
}

/// By its labels and taints, the tenant's Pods may run there. Taints are compared by their keys alone.
bool is_eligible(const Options& options, std::string_view tenant, const Machine& machine);

/// The members of a Pod's spec that choose its machine. An error is a sentence for a hold: no
/// machine suits, or another node is placed first.
Result<boost::json::object> affinity_of(const Owner& owner, const state::Node& node, const state::Fleet& head,
                                        const Store<Machine>& machines);

/// Only that machine.
boost::json::object affinity_to(const std::string& machine);

/// It runs on the restored volume of another node. That may lie on a machine which a further node has taken since, so
/// it may share one.
bool is_guest(const state::Cluster& cluster, const state::Node& node);

}  // namespace esaas::kubernetes
