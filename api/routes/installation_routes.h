#pragma once
// Whose log this is, what is wrong with the installation, and taking over what another installation has left in Mesos.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> installation_routes();

}  // namespace esaas::api
