#pragma once
// What clients of a secured cluster need: its certificate authority and its users.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> security_routes();

}  // namespace esaas::api
