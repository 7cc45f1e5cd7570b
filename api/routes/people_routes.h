#pragma once
// Accounts and their passwords.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> people_routes();

}  // namespace esaas::api
