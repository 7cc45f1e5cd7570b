#pragma once
// What Docker is told about a task with an image. Only builds text.
//
// The sandbox and the volumes have the same paths inside the container as outside, so the sandbox's links work. A
// task's Docker parameters are ignored: through them a framework could become root on this machine.

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "reconcilers/mesos/embedded/runner/sandbox.h"

namespace esaas::embedded {

/// The file in the task's folder that holds `container_script`.
inline constexpr const char* kContainerScript = "container.sh";

/// The image, for either containerizer; empty: the task runs on the host.
const std::string& image_of(const TaskSpec& spec);

/// Differs between work directories that share a daemon.
std::string container_name(const std::filesystem::path& task_folder);

/// Redirects the output to the sandbox, sets the environment and runs the command. A file keeps secrets out of command
/// lines and `docker inspect`, and unlike --env-file it can hold values of several lines.
std::string container_script(const TaskSpec& spec, const TaskUser& user, const std::filesystem::path& sandbox);

/// The command line of `docker create`.
std::vector<std::string> create_arguments(const TaskSpec& spec, const TaskUser& user,
                                          const std::filesystem::path& task_folder);

}  // namespace esaas::embedded
