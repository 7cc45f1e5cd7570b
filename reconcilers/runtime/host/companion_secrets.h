#pragma once
// The secrets of a companion's launch, which the log does not hold (law 12). Runs on the controller's thread.

#include "reconcilers/loop/front.h"
#include "reconcilers/plan/settings.h"
#include "reconcilers/runtime/host/cluster_keys.h"

namespace esaas::loop {

/// Ports::add_companion_secrets.
Result<void> add_secrets(ClusterKeys& keys, const reconcile::Settings& settings, const model::LaunchInputs& inputs,
                         model::LaunchSpec& launch);

/// Takes the passwords that a task with these inputs is given out of what it has printed. No others: a mask confirms a
/// guess, so a tenant could find another's password by having guesses printed.
void mask_passwords(ClusterKeys& keys, const reconcile::Settings& settings, const model::LaunchInputs& inputs,
                    TaskLog& log);

}  // namespace esaas::loop
