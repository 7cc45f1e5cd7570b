#pragma once
// The embedded Mesos as the rest of the program knows it: two hidden commands, and two files of its work directory.

#include <string>
#include <vector>

namespace esaas::embedded {

/// `esaas embedded-mesos`; `arguments` follow the command. It outlives the controller, and ends by SIGTERM or SIGINT.
/// Returns the exit code.
int run_embedded_mesos(const std::vector<std::string>& arguments);

/// `esaas task-supervisor FOLDER` (runner/supervisor.h); `argv[0]` is the command's name. Returns the exit code: 0 when
/// the end of the task is written down.
int run_task_supervisor(int argc, char** argv);

/// In the work directory, "PRINCIPAL:SECRET". If it is there at the start, and no principal is given, every request
/// needs these credentials: tasks can reach the API too.
inline constexpr char kCredentialsFile[] = "credentials";
/// While it is there, tasks are held to their resources.
inline constexpr char kLimitsFile[] = "limits";

}  // namespace esaas::embedded
