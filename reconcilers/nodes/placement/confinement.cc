#include "reconcilers/nodes/placement/confinement.h"

#include <fmt/format.h>

#include <map>

#include "core/base/paths.h"
#include "core/events/event.pb.h"
#include "reconcilers/companions/values.h"
#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::reconcile {
namespace {

/// Of /etc only what programs need in order to run: credentials lie there too.
constexpr std::string_view kSystemMounts = R"sh(
command -v bwrap >/dev/null || { echo 'ERROR: This agent cannot confine tasks: install bubblewrap on it.' >&2; exit 1; }
set -- --unshare-user --unshare-pid --unshare-ipc --cap-drop ALL --die-with-parent
case $(bwrap --help) in *--disable-userns*) set -- "$@" --disable-userns;;
  *) echo 'WARN: With bubblewrap before 0.8, this task can create user namespaces of its own.' >&2;; esac
bwrap "$@" --ro-bind / / true || {
  echo 'ERROR: This agent cannot confine tasks: allow user namespaces for task_user. On Ubuntu, AppArmor must allow them for bwrap.' >&2; exit 1; }
sandbox=$(pwd -P)
set -- "$@" --proc /proc --dev /dev --tmpfs /tmp
for path in /usr /bin /sbin /lib* /sys /etc/alternatives /etc/ld.so.* /etc/passwd /etc/group /etc/nsswitch.conf \
  /etc/host* /etc/resolv.conf /etc/gai.conf /etc/services /etc/protocols /etc/localtime /etc/timezone /etc/os-release \
  /etc/ssl/certs /etc/ssl/openssl.cnf /etc/pki/tls/certs /etc/pki/ca-trust /etc/java* /etc/python3*; do
  set -- "$@" --ro-bind-try "$path" "$path"
done
case $JAVA_HOME in /usr/* | '') ;; *) set -- "$@" --ro-bind-try "$JAVA_HOME" "$JAVA_HOME";; esac
)sh";

constexpr std::string_view kGroupCheck = R"sh($in_group true || {
  echo 'ERROR: The firewall needs uidmap on this agent, and TASK_USER:1000000000:1000000000 in /etc/subgid.' >&2; exit 1; }
)sh";

/// From Linux 5.14 on the limit counts within a user namespace; before, it counted all tasks of the user. An agent's
/// own limit that is lower stays.
constexpr std::string_view kProcessLimit = R"sh(limited='prlimit --nproc={}'
case $(uname -r) in [1-4].* | 5.[0-9].* | 5.1[0-3].*) limited=;; esac
$limited true 2>/dev/null || limited=
)sh";

/// The agent may link the volume and cached archives into the sandbox. Nothing of the tenant has run in it yet.
///
/// bwrap would end at a SIGTERM without passing it on. The signal goes to the whole process group, so only the command
/// itself listens to it. Mesos sends the signal once, so it must not be lost during the start: until the command writes
/// to the FIFO, the signal ends the outer shell, and bwrap dies with its parent. That shell stays, so that the task
/// does not die with the agent's process that started it.
constexpr std::string_view kOwnMountsAndStart = R"sh(
set -- "$@" --bind "$sandbox" "$sandbox"
for link in *; do
  case $(readlink -- "$link") in /*) target=$(readlink -- "$link");; *) continue;; esac
  if [ "$link" = data ]; then set -- "$@" --bind "$target" "$target"; else set -- "$@" --ro-bind "$target" "$target"; fi
done
export MESOS_SANDBOX="$sandbox" HOME="$sandbox"
rm -f .esaas-start && mkfifo .esaas-start || exit 1
(trap '' TERM; exec $in_group bwrap "$@" --remount-ro / --chdir "$sandbox" -- $limited env --default-signal=INT,QUIT,TERM \
  /bin/sh -c 'echo >&3 && exec "$@" 3>&-' sh /bin/sh -c "$task") 3>.esaas-start &
read -r _ <.esaas-start
trap '' TERM
rm -f .esaas-start
wait $!
)sh";

/// In place of the node, so nothing of the tenant runs while all tenants' folders are mounted.
constexpr char kMakeSnapshotFolder[] = R"sh(mkdir -p "$ESAAS_REPOSITORIES" || exit 1
echo "The tenant's folder for snapshots is made. The node starts next."
)sh";

/// The container keeps it apart, and has only its tenant's snapshots.
void confine_image(const View& view, event::TaskLaunchIntended& launch) {
  model::LaunchSpec& spec = *launch.mutable_launch();
  const bool is_docker = spec.container().containerizer() == model::CONTAINERIZER_DOCKER;
  const state::Node* node = state::find_node(view.cluster(), launch.node());
  if (!is_docker && node != nullptr && lacked_host_folder(node->task())) {
    spec.clear_uris();
    return spec.set_command(kMakeSnapshotFolder);
  }
  launch.mutable_inputs()->set_confined(true);
  if (!view.settings().isolation.firewall) return;
  launch.mutable_inputs()->set_network_group(state::network_group_of(view.cluster()));
  model::EnvironmentVariable& group = *spec.add_environment();
  group.set_name(state::kNetworkGroupVariable);
  group.set_value(std::to_string(launch.inputs().network_group()));
}

}  // namespace

bool lacked_host_folder(const state::Task& task) {
  return task.inputs().confined() && task.message().contains("in HOST_PATH volume does not exist");
}

bool confines(const View& view) {
  const state::FleetState* fleet = view.input().fleet;
  return view.settings().isolation.confines(fleet == nullptr ? state::Fleet::default_instance() : fleet->head);
}

std::string confined_command(const std::string& command, const state::Isolation& isolation,
                             const std::string& snapshots, std::uint32_t network_group) {
  std::map<std::string, bool> is_hidden{{"/usr/local/etc", true}};  // a folder sorts before those in it
  for (const std::string& path : isolation.readable) is_hidden.emplace(path, false);
  for (const std::string& path : isolation.hidden) is_hidden.insert_or_assign(path, true);
  std::string text = "task=" + es::shell_word(command) + std::string(kSystemMounts);
  for (const auto& [path, hidden] : is_hidden) {
    const std::string word = es::shell_word(path);
    text += hidden ? "[ ! -d " + word + " ] || set -- \"$@\" --tmpfs " + word + "\n"
                   : "set -- \"$@\" --ro-bind-try " + word + " " + word + "\n";
  }
  if (!snapshots.empty()) {
    // The engine would speak of a read-only file system.
    const std::string word = es::shell_word(snapshots);
    text += fmt::format(
        "mkdir -p {0} || echo 'ERROR: Create repository_root on this agent, writable for task_user.' >&2\n"
        "set -- \"$@\" --bind-try {0} {0}\n",
        word);
  }
  text += network_group == 0
              ? "in_group=\n"
              : fmt::format("in_group='unshare --user --map-current-user --map-groups={0},{0},1 --setgid {0}'\n",
                            network_group);
  text += kGroupCheck;
  text += fmt::format(kProcessLimit, state::kTaskProcessesMax);
  return text + std::string(kOwnMountsAndStart.substr(1));
}

void confine(const View& view, bool is_engine, event::TaskLaunchIntended& launch) {
  if (model::platform_kind_at(launch.agent_id()).isolates_tasks) {
    launch.mutable_launch()->set_in_pod(true);
    return launch.mutable_inputs()->set_confined(true);
  }
  if (!confines(view)) return;
  model::LaunchSpec& spec = *launch.mutable_launch();
  if (spec.has_container()) return confine_image(view, launch);
  const es::Artifact* artifact = is_engine ? view.settings().catalogue.find(launch.inputs().version()) : nullptr;
  std::string folder;
  if (artifact != nullptr && !artifact->repository_root.empty())
    folder = normal_path(artifact->repository_root, state::unshared_tenant_name(view.cluster()));
  for (const model::EnvironmentVariable& variable : spec.environment()) {
    if (variable.name() == companion::kFolderVariable) folder = variable.value();
  }
  const state::Isolation& isolation = view.settings().isolation;
  if (isolation.firewall) launch.mutable_inputs()->set_network_group(state::network_group_of(view.cluster()));
  spec.set_command(confined_command(spec.command(), isolation, folder, launch.inputs().network_group()));
  launch.mutable_inputs()->set_confined(true);
}

}  // namespace esaas::reconcile
