#pragma once
// Single sign-on: the browser's way to the identity provider and back.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> oidc_routes();

}  // namespace esaas::api
