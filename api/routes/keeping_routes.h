#pragma once
// What is kept for a second chance (decision 0045), how long a tenant's deleted clusters are, and the way back of a
// cluster that was set aside (decision 0046). The operations among these are in change_routes.h.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> keeping_routes();

}  // namespace esaas::api
