#pragma once
// `esaas indexer FILE`: the program of the companion kind `indexer`. It runs on an agent, not in the controller.

#include <functional>
#include <string>

#include "core/base/time.h"

namespace esaas::indexer {

/// Indexes until SIGTERM or SIGINT, and gives the exit code.
int run_indexer(const std::string& settings_file, const std::function<Time()>& now);

}  // namespace esaas::indexer
