#pragma once
// What a cluster costs at its size, and what clusters have cost by day.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> cost_routes();

}  // namespace esaas::api
