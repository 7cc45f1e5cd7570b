#pragma once
// Mesos changes neither a framework's user nor the owner of what is on volumes: nodes that start anew as somebody else
// could not read their data. So `mesos.task_user` has to stay what the log says.

#include "api/config/config.h"
#include "core/base/result.h"
#include "core/state/state.pb.h"

namespace esaas::api {

Result<void> check_task_user(const config::Config& config, const state::Fleet& head);

/// The same from the data directory, which a running server may hold. A log that cannot be read refutes nothing.
Result<void> check_task_user(const config::Config& config);

}  // namespace esaas::api
