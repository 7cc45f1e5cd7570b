#pragma once
// The secrets of a companion's launch, which the log does not hold (law 12). Runs on the controller's thread.

#include "reconcilers/plan/settings.h"
#include "reconcilers/runtime/host/cluster_keys.h"

namespace esaas::loop {

/// Ports::add_companion_secrets.
Result<void> add_secrets(ClusterKeys& keys, const reconcile::Settings& settings, const model::LaunchInputs& inputs,
                         model::LaunchSpec& launch);

}  // namespace esaas::loop
