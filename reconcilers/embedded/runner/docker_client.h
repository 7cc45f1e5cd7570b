#pragma once
// Runs the `docker` client from PATH with this process's environment, so DOCKER_HOST and registry credentials apply.
// Used by the supervisor; blocking.

#include <functional>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace esaas::embedded {

/// Returns the client's standard output, or its error output as the error. `gives_up` is polled while the client runs.
Result<std::string> run_docker(std::vector<std::string> arguments, const std::function<bool()>& gives_up);

/// The same with a deadline, for calls that download nothing.
Result<std::string> run_docker(std::vector<std::string> arguments);

}  // namespace esaas::embedded
