#pragma once
// Starts and removes the Docker container of a task. In between, its first process is watched and signalled like any
// other command, so no client has to stay connected to the daemon. Used by the supervisor; blocking.

#include <filesystem>
#include <functional>
#include <optional>

#include "reconcilers/mesos/embedded/runner/sandbox.h"

namespace esaas::embedded {

/// Pulls the image if Docker lacks it, and starts the container. Returns its first process; nothing when that has ended
/// already. `is_killed` interrupts a pull. After an error the container may exist: remove it.
Result<std::optional<ProcessId>> start_container(const TaskSpec& spec, const TaskUser& user,
                                                 const std::filesystem::path& task_folder,
                                                 const std::function<bool()>& is_killed);

/// Adds to `status` how its container ended. Precondition: the container's first process has ended.
void read_container_end(const TaskSpec& spec, SupervisorStatus& status);

/// Also kills it if it runs. A failure goes to the supervisor's log.
void remove_container(const std::string& name, const std::filesystem::path& task_folder);

}  // namespace esaas::embedded
