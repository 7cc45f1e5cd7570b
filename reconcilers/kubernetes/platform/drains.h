#pragma once
// What a cordon, or an autoscaler's taint, means for the nodes on a machine (decision 0057). They leave it. If the
// machine is to stay, one that has nowhere to go, or that the drain has evicted, is down as for a reboot until the
// uncordon.

#include <span>

#include "reconcilers/kubernetes/platform/subject.h"

namespace esaas::kubernetes {

/// One that is eligible, and has no other node of the cluster. With `volume`, it is in the node's zone and can attach
/// that.
bool has_another_machine(const Round& round, const Subject& subject, const Volume* volume = nullptr);

/// For the machines of one cluster's nodes.
Events evacuations_to_begin(Round& round, std::span<const Subject> subjects);
/// Of machines that are uncordoned, or removed and without a node.
Events evacuations_to_end(const Options& options, const Cache& cache, const state::FleetState& fleet);

/// A drain of the controller's own machine cannot end until the controller has stopped or moved these nodes.
bool is_needed_by_drain(const Options& options, const state::Fleet& head, const state::Cluster& cluster);

}  // namespace esaas::kubernetes
