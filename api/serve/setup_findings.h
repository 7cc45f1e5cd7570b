#pragma once
// What `esaas doctor` finds in a configuration that is valid, but unsafe.

#include "api/config/config.h"
#include "reconcilers/fleet/reports/findings.h"

namespace esaas::api {

reports::Setup setup_of(const config::Config& config);

}  // namespace esaas::api
