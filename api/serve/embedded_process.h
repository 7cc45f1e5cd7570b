#pragma once
// The embedded Mesos as `serve` sees it: a process of its own that may be running already, and that stays when `serve`
// ends. Called once, at the start.

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "api/config/config.h"
#include "core/base/result.h"
#include "reconcilers/mesos/config.h"

namespace esaas::api {

/// The port on which the embedded Mesos of this work directory listens; starts it when nobody holds the directory, and
/// waits until it answers. Its output goes to `work_dir`/output.
/// Errors: kUnavailable (it ended at once: the end of its output is in the detail), kDeadlineExceeded.
Result<std::uint16_t> find_or_start_embedded_mesos(const config::MesosConfig& config,
                                                   const std::filesystem::path& work_dir);

/// What the embedded Mesos asks for, if anything. With `are_needed` they are made where there are none, and a Mesos
/// that runs without them is ended first; its tasks run on. Call it before `find_or_start_embedded_mesos`.
Result<std::optional<mesos::Credentials>> embedded_credentials(const std::filesystem::path& work_dir,
                                                               const std::string& principal, bool are_needed);

/// For the tasks that start from now on. An embedded Mesos that runs without limits may be of a version that has none,
/// so it is ended too.
Result<void> set_embedded_limits(const std::filesystem::path& work_dir, bool are_wanted);

}  // namespace esaas::api
