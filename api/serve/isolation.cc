#include "api/serve/isolation.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "core/base/paths.h"
#include "core/model/companion_kind.h"

namespace esaas::api {
namespace {

/// Not without bubblewrap, in a chroot, in most containers, or where user namespaces are switched off. Root may have
/// them where the tasks' user has none.
bool machine_can_confine(const std::string& task_user) {
  std::vector<std::string> command;
  if (::geteuid() == 0) command = {"setpriv", "--reuid", task_user};
  command.insert(command.end(),
                 {"bwrap", "--unshare-user", "--unshare-pid", "--ro-bind", "/", "/", "--proc", "/proc", "true"});
  std::vector<char*> words(command.size() + 1);
  std::ranges::transform(command, words.begin(), [](std::string& word) { return word.data(); });
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
  pid_t pid = 0;
  const int failed = ::posix_spawnp(&pid, words[0], &actions, nullptr, words.data(), environ);
  posix_spawn_file_actions_destroy(&actions);
  if (failed != 0) return false;
  int status = -1;
  while (::waitpid(pid, &status, 0) < 0 && errno == EINTR) {
  }
  return status == 0;
}

void add_path(std::vector<std::string>& paths, std::string_view address) {
  std::string path = local_path_of(address);
  if (path.size() > 1 && std::ranges::find(paths, path) == paths.end()) paths.push_back(std::move(path));
}

}  // namespace

state::Isolation isolation_of(const config::Config& config) {
  state::Isolation isolation = config.isolation;
  if (config.mesos.embedded && !isolation.confine) {
    static const bool kCanConfine = machine_can_confine(config.mesos.task_user);
    if (!kCanConfine) isolation.confine = false;
  }
  const auto add_program = [&](std::string_view address) {
    if (!is_within(local_path_of(address), "/usr")) add_path(isolation.readable, address);
  };
  for (const config::ArtifactConfig& artifact : config.artifacts) {
    add_path(isolation.hidden, artifact.repository_root);
    if (!artifact.image.empty()) continue;
    for (const std::string& address : {artifact.java_home, artifact.java_uri, artifact.directory}) add_program(address);
    for (const config::PluginConfig& plugin : artifact.plugins) add_program(plugin.uri);
  }
  add_program(config.haproxy_program);
  for (const config::KibanaConfig& kibana : config.kibanas) add_program(kibana.node);
  if (config.companions != nullptr) {
    for (const model::CompanionKind& kind : config.companions->kinds) {
      add_program(kind.source.program);
      add_path(isolation.hidden, kind.folder_root);
    }
  }
  add_path(isolation.hidden, config.data_dir.string());
  add_path(isolation.hidden, config.backup.folder.string());
  return isolation;
}

}  // namespace esaas::api
