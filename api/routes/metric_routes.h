#pragma once
// Routes for Prometheus: the controller's metrics, each cluster's, and service discovery.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> metric_routes();

}  // namespace esaas::api
