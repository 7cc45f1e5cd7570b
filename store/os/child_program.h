#pragma once
// Runs a tool from PATH with this process's environment, so DOCKER_HOST and registry credentials apply. Blocking.

#include <functional>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace esaas::store {

/// Returns the tool's standard output, or its error output as the error. `gives_up` is polled while it runs.
Result<std::string> run_program(const std::vector<std::string>& words, const std::function<bool()>& gives_up);

/// The same with a deadline, for calls that download or copy nothing.
Result<std::string> run_program(const std::vector<std::string>& words);

}  // namespace esaas::store
