#pragma once
// The web console's files.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> console_routes();

}  // namespace esaas::api
