#pragma once
// What happened to a cluster, in plain words.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> timeline_routes();

}  // namespace esaas::api
