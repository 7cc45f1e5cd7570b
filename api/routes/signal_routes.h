#pragma once
// Routes for charts: the busiest clusters, and one cluster over time.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> signal_routes();

}  // namespace esaas::api
