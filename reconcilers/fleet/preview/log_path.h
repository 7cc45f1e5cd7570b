#pragma once
// What a request means for the path of logs, from Kafka into a bucket. Pure.

#include <string>
#include <vector>

#include "core/state/state.pb.h"
#include "reconcilers/plan/observation.h"

namespace esaas::reconcile {

/// Sentences; `cluster` is as it is before the request.
std::vector<std::string> log_path_warnings(const state::Cluster& cluster, const model::Request& request);

/// Why the registration of a bucket would fail, as a sentence; empty: it would not, or that is not known.
std::string missing_bucket_plugin(const state::Cluster& cluster, const model::Request& request,
                                  const Observation& seen);

}  // namespace esaas::reconcile
