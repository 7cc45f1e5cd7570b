#pragma once
// Routes of autoscaling: policies, and accepting advice.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> autoscaling_routes();

}  // namespace esaas::api
