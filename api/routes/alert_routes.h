#pragma once
// Routes of alerts: Alertmanager's webhook, the list, and silences.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> alert_routes();

}  // namespace esaas::api
