#pragma once
// What keeps a cluster from running a later version of Elasticsearch, found before a node stops: all of it at once,
// each with its remedy. The dry run of an upgrade and its start say the same. Pure.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/state/state.pb.h"
#include "reconcilers/plan/observation.h"

namespace esaas::reconcile {

/// One sentence for each kind of obstacle; none: `target` can run the cluster. Indices whose version is unknown are not
/// among them (index_without_version).
std::vector<std::string> upgrade_obstacles(const state::Cluster& cluster, const Observation& seen,
                                           const std::string& target);

/// The name of an index of which the observation does not tell the version that created it; empty: there is none.
std::string index_without_version(const Observation& seen);

}  // namespace esaas::reconcile
