#pragma once
// What a Pod runs: it does what a Mesos agent does before a task, so that one LaunchSpec serves both platforms. Pure.

#include <string>

#include "core/model/model.pb.h"

namespace esaas::kubernetes {

inline constexpr char kSandboxPath[] = "/sandbox";
/// Of a task that may restart: it gets a line with each start.
inline constexpr char kStartsFile[] = "/tmp/esaas-starts";

/// For /bin/sh: sets the environment, fetches and unpacks, and ends in the launch's command.
std::string start_script(const model::LaunchSpec& launch);

}  // namespace esaas::kubernetes
