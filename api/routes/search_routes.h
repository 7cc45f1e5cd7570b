#pragma once
// Finds things of any kind by name.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> search_routes();

}  // namespace esaas::api
