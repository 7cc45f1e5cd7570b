#include "reconcilers/mesos/embedded/runner/container.h"

#include <signal.h>
#include <sys/wait.h>

#include <cstdio>
#include <cstdlib>

#include "reconcilers/mesos/embedded/runner/cgroup.h"
#include "reconcilers/mesos/embedded/runner/command_start.h"
#include "reconcilers/mesos/embedded/runner/container_plan.h"
#include "reconcilers/mesos/embedded/runner/process_identity.h"
#include "store/os/child_program.h"
#include "store/os/durable_file.h"

namespace esaas::embedded {
namespace {

namespace fs = std::filesystem;

/// As the task's user: Docker would create the folder for root, and would mount one that the user cannot reach.
Result<void> make_host_folder(const std::string& path, const TaskUser& user, const fs::path& sandbox) {
  TaskSpec step;
  auto& command = *step.mutable_info()->mutable_command();
  command.set_shell(false);
  command.set_value("mkdir");
  for (const char* argument : {"mkdir", "-p", "--", path.c_str()}) command.add_arguments(argument);
  ESAAS_TRY(const pid_t pid, start_command(step, user, sandbox));
  int status = -1;
  ::waitpid(pid, &status, 0);
  if (status == 0) return {};
  return fail(ErrorCode::kInvalidArgument, "the user '" + user.name + "' cannot create or reach the folder " + path);
}

Result<std::string> container_state(const std::string& container, const std::string& field) {
  return store::run_program({"docker", "container", "inspect", "--format={{.State." + field + "}}", container});
}

int leading_number(const std::string& text) { return static_cast<int>(std::strtol(text.c_str(), nullptr, 10)); }

Result<std::optional<ProcessId>> first_process_of(const std::string& id) {
  ESAAS_TRY(const std::string pid, container_state(id, "Pid"));
  auto process = identify(leading_number(pid));
  // The number is the daemon's: in another PID namespace it belongs to an unrelated process.
  const auto groups = store::read_if_there("/proc/" + pid + "/cgroup");
  if (process && groups && *groups && (*groups)->contains(id)) return process;
  if (store::run_program({"docker", "wait", id})) return std::nullopt;
  return fail(ErrorCode::kUnavailable, "the container's process is not visible: Docker must run on this machine");
}

}  // namespace

Result<std::optional<ProcessId>> start_container(const TaskSpec& spec, const TaskUser& user,
                                                 const fs::path& task_folder, const std::function<bool()>& is_killed) {
  const fs::path sandbox = task_folder / "sandbox";
  for (const auto& volume : spec.info().container().volumes()) {
    ESAAS_CHECK(make_host_folder(volume.host_path(), user, sandbox));
  }
  ESAAS_CHECK(store::write_privately(task_folder / kContainerScript, container_script(spec, user, sandbox)));
  hand_over(task_folder / kContainerScript, user);
  const auto explained = [&](const char* what, const Error& error) {
    return fail(ErrorCode::kUnavailable, "the image " + image_of(spec) + what + error.detail);
  };
  const auto id = store::run_program(create_arguments(spec, user, task_folder), is_killed);
  if (is_killed()) return fail(ErrorCode::kConflict, "killed before it started");
  if (!id && id.error().detail.contains("Unable to find image")) {
    return explained(" is not on this machine and cannot be pulled: ", id.error());
  }
  if (!id) return explained(" cannot be run: ", id.error());
  if (const auto started = store::run_program({"docker", "start", *id}); !started)
    return explained(" does not start: ", started.error());
  return first_process_of(*id);
}

void read_container_end(const TaskSpec& spec, SupervisorStatus& status) {
  // The daemon learns of the end a moment later than the supervisor.
  const auto answer = store::run_program({"docker", "wait", status.container()});
  if (!answer) {
    status.set_end_unknown("Docker cannot say how: " + answer.error().detail);
    return;
  }
  constexpr int kSignalBase = 128;  // how the container's init reports a signal
  const int code = leading_number(*answer);
  if (code > kSignalBase && code < kSignalBase + NSIG) {
    status.set_signal(code - kSignalBase);
  } else {
    status.set_exit_code(code);
  }
  if (code != 0 && container_state(status.container(), "OOMKilled").value_or("") == "true") {
    status.set_exceeded_mem_mib(bounds_of(spec).mem_mib);
  }
}

void remove_container(const std::string& name, const fs::path& task_folder) {
  // --volumes: the anonymous ones that an image declares. Bind mounts stay.
  const auto removed = store::run_program({"docker", "rm", "--force", "--volumes", name});
  if (!removed) std::fprintf(stderr, "cannot remove container %s: %s\n", name.c_str(), removed.error().detail.c_str());
  std::error_code ignored;
  fs::remove(task_folder / kContainerScript, ignored);
}

}  // namespace esaas::embedded
