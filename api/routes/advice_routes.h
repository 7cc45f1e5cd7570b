#pragma once
// Routes of advice: findings, their history and their repairs.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> advice_routes();

}  // namespace esaas::api
