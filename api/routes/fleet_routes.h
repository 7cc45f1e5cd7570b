#pragma once
// The fleet at a glance: one page of clusters, sums over all that match, and those that need a person.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> fleet_routes();

}  // namespace esaas::api
