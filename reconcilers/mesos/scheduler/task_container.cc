#include "reconcilers/mesos/scheduler/task_container.h"
#include "core/state/isolation.h"

#include <string>
#include <utility>

namespace esaas::mesos {
namespace {

/// Runs the command in $1 as the owner of the sandbox. The Docker containerizer ignores the task's user, and Docker
/// would look a name up in the image, where it is missing or has another uid than on the agent. Docker creates a
/// missing snapshot folder for root, so an empty one is handed over first.
constexpr const char* kRunAsSandboxOwner = R"sh(
set -e
uid=$(id -u)
[ "$uid" = 0 ] || exec /bin/sh -c "$1"
owner=$(stat -c %u:%g "$MESOS_SANDBOX")
folder=$ESAAS_REPOSITORIES
if [ -O "$folder" ] && [ -z "$(ls -A "$folder" 2>&1)" ]; then chown "$owner" "$folder"; fi
[ -z "$ESAAS_NETWORK_GROUP" ] || owner=${owner%:*}:$ESAAS_NETWORK_GROUP
export HOME="$MESOS_SANDBOX" PATH="$PATH:/usr/sbin"
exec chroot --userspec="$owner" --groups="${owner#*:}" / /bin/sh -c "$1"
)sh";

std::string as_sandbox_owner(const std::string& command) {
  std::string text = "set -- '";
  for (const char c : command) text += c == '\'' ? std::string(R"('\'')") : std::string(1, c);
  return text + "'" + kRunAsSandboxOwner;
}

std::string snapshot_folder_of(const model::LaunchSpec& launch) {
  for (const auto& variable : launch.environment()) {
    if (variable.name() == "ESAAS_REPOSITORIES") return variable.value();
  }
  return {};
}

void mount_host_folder(wire::ContainerInfo& container, const std::string& path) {
  if (path.empty()) return;
  wire::Volume& volume = *container.add_volumes();
  volume.set_host_path(path);
  volume.set_container_path(path);
  volume.set_mode(wire::Volume::RW);
}

wire::ContainerInfo docker_container_of(const model::LaunchSpec& launch) {
  wire::ContainerInfo container;
  container.set_type(wire::ContainerInfo::DOCKER);
  auto& docker = *container.mutable_docker();
  docker.set_image(launch.container().image());
  docker.set_network(wire::ContainerInfo::DockerInfo::HOST);
  const auto option = [&](const char* key, const char* value) {
    wire::Parameter& parameter = *docker.add_parameters();
    parameter.set_key(key);
    parameter.set_value(value);
  };
  option("init", "true");  // as process 1, a shell would ignore SIGTERM
  option("no-healthcheck", "true");
  option("user", "0:0");
  option("workdir", "/");  // the image's may be closed to a root without its capabilities
  option("security-opt", "no-new-privileges");
  option("cap-drop", "ALL");
  option("pids-limit", std::to_string(state::kTaskProcessesMax).c_str());
  // For kRunAsSandboxOwner, and for init to forward signals. The command itself has none.
  for (const char* capability : {"CHOWN", "KILL", "SETGID", "SETUID", "SYS_CHROOT"}) option("cap-add", capability);
  mount_host_folder(container, snapshot_folder_of(launch));
  return container;
}

/// Without a NetworkInfo it uses the host's network.
wire::ContainerInfo mesos_container_of(const model::LaunchSpec& launch, bool is_confined) {
  wire::ContainerInfo container;
  container.set_type(wire::ContainerInfo::MESOS);
  wire::Image& image = *container.mutable_mesos()->mutable_image();
  image.set_type(wire::Image::DOCKER);
  image.mutable_docker()->set_name(launch.container().image());
  // This containerizer refuses a missing host path, or creates it for root. A task that is not confined creates its
  // folder in the parent.
  const std::string folder = snapshot_folder_of(launch);
  const std::string parent = folder.substr(0, folder.rfind('/'));
  mount_host_folder(container, is_confined || parent.find_first_not_of('/') == std::string::npos ? folder : parent);
  return container;
}

}  // namespace

void add_container(wire::TaskInfo& task, const model::LaunchSpec& launch, bool is_confined) {
  if (launch.container().image().empty()) return;
  if (launch.container().containerizer() == model::CONTAINERIZER_DOCKER) {
    *task.mutable_container() = docker_container_of(launch);
    task.mutable_command()->set_value(as_sandbox_owner(task.command().value()));
  } else {
    *task.mutable_container() = mesos_container_of(launch, is_confined);
  }
}

}  // namespace esaas::mesos
