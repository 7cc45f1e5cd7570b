#pragma once
// How much room the agents have left, and for how long.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> capacity_routes();

}  // namespace esaas::api
