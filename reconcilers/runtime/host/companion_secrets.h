#pragma once
// The secrets of a companion's launch, which the log does not hold (law 12). Runs on the controller's thread.

#include "reconcilers/loop/front.h"
#include "reconcilers/plan/settings.h"
#include "reconcilers/runtime/host/cluster_keys.h"

namespace esaas::loop {

/// Ports::add_companion_secrets.
Result<void> add_secrets(ClusterKeys& keys, const reconcile::Settings& settings, const model::LaunchInputs& inputs,
                         model::LaunchSpec& launch);

/// Takes the passwords out of what a task has printed: those of every Kafka, and those of the companions of `cluster`,
/// which is null if it is gone.
void mask_passwords(ClusterKeys& keys, const reconcile::Settings& settings, const state::Cluster* cluster,
                    TaskLog& log);

}  // namespace esaas::loop
