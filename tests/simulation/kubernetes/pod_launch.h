#pragma once
// What a Pod runs, in the terms of the TaskRunner.

#include <optional>

#include "reconcilers/mesos/embedded/model/mesos_model.h"
#include "tests/simulation/kubernetes/model_api_server.h"

namespace esaas::simulation {

/// Of a volume: the name of its data in the model Elasticsearch, which is the place that it was provisioned for.
inline constexpr char kDataAnnotation[] = "model/data";

/// Nothing while its Secret or a volume is missing.
std::optional<embedded::LaunchCommand> launch_of_pod(const ModelApiServer& api, const boost::json::value& pod);

}  // namespace esaas::simulation
