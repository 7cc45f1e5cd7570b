#pragma once
// Signing in with a password, signing out, and who the caller is.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> session_routes();

}  // namespace esaas::api
