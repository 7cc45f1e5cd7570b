#include "reconcilers/mesos/embedded/runner/container_plan.h"

#include <algorithm>
#include <cctype>

#include "core/base/hash.h"
#include "core/state/isolation.h"
#include "reconcilers/mesos/embedded/runner/cgroup.h"
#include "reconcilers/mesos/embedded/runner/work_folders.h"

namespace esaas::embedded {
namespace {

namespace fs = std::filesystem;

std::string enclosed(std::string_view value, char quote, std::string_view escaped_quote) {
  std::string text(1, quote);
  for (const char& c : value) text += c == quote ? escaped_quote : std::string_view(&c, 1);
  return text + quote;
}

std::string shell_word(std::string_view value) { return enclosed(value, '\'', R"('\'')"); }

/// Docker reads the option as CSV, and a path may contain commas.
std::string bind_option(const fs::path& source, const fs::path& target, bool writable) {
  const auto field = [](const std::string& value) { return enclosed(value, '"', R"("")"); };
  return "--mount=type=bind," + field("source=" + source.string()) + "," + field("target=" + target.string()) +
         (writable ? "" : ",readonly");
}

std::string ulimit_option(const wire::RLimitInfo::RLimit& limit) {
  std::string name = wire::RLimitInfo::RLimit::Type_Name(limit.type());
  name.erase(0, name.find('_') + 1);
  std::ranges::transform(name, name.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  return "--ulimit=" + name + "=" + (limit.has_soft() ? std::to_string(limit.soft()) : "-1") + ":" +
         (limit.has_hard() ? std::to_string(limit.hard()) : "-1");
}

std::string group_to_run_in(const TaskSpec& spec, const TaskUser& user) {
  for (const auto& variable : spec.info().command().environment().variables()) {
    if (variable.name() == state::kNetworkGroupVariable) return variable.value();
  }
  return std::to_string(user.gid);
}

}  // namespace

const std::string& image_of(const TaskSpec& spec) {
  const wire::ContainerInfo& container = spec.info().container();
  return container.type() == wire::ContainerInfo::DOCKER ? container.docker().image()
                                                         : container.mesos().image().docker().name();
}

std::string container_name(const fs::path& task_folder) {
  return "esaas-" + to_hex(to_bytes(blake2b_256(task_folder.string()))).substr(0, 24);
}

std::string container_script(const TaskSpec& spec, const TaskUser& user, const fs::path& sandbox) {
  const wire::CommandInfo& command = spec.info().command();
  const bool sets_path =
      std::ranges::any_of(command.environment().variables(), [](const auto& each) { return each.name() == "PATH"; });
  std::string script = "exec >>stdout 2>>stderr\n";
  for (const std::string& variable : environment_of(spec, user, sandbox)) {
    // The image knows where its programs are.
    if (sets_path || !variable.starts_with("PATH=")) script += "export " + shell_word(variable) + "\n";
  }
  if (command.shell()) return script + "exec /bin/sh -c " + shell_word(command.value()) + "\n";
  script += "exec " + shell_word(command.value());
  for (int i = 1; i < command.arguments_size(); ++i) script += " " + shell_word(command.arguments(i));
  return script + "\n";
}

std::vector<std::string> create_arguments(const TaskSpec& spec, const TaskUser& user, const fs::path& task_folder) {
  const fs::path sandbox = task_folder / "sandbox";
  const fs::path script = task_folder / kContainerScript;
  std::vector<std::string> arguments{"docker",
                                     "create",
                                     "--name=" + container_name(task_folder),
                                     "--label=esaas.task=" + spec.info().task_id().value(),
                                     "--network=host",
                                     "--init",  // as process 1, a shell would ignore SIGTERM
                                     "--no-healthcheck",
                                     "--cap-drop=ALL",
                                     "--pids-limit=" + std::to_string(state::kTaskProcessesMax),
                                     "--security-opt=no-new-privileges",
                                     "--user=" + std::to_string(user.uid) + ":" + group_to_run_in(spec, user),
                                     "--workdir=" + sandbox.string(),
                                     bind_option(sandbox, sandbox, true),
                                     bind_option(script, script, false)};
  if (const std::uint64_t mib = bounds_of(spec).mem_mib; mib > 0) {
    for (const char* option : {"--memory=", "--memory-swap="}) arguments.push_back(option + std::to_string(mib) + "m");
  }
  if (const std::uint64_t quota = cpu_quota_us(bounds_of(spec)); spec.is_limited() && quota > 0)
    arguments.push_back("--cpu-quota=" + std::to_string(quota));
  for (const wire::Resource& resource : spec.info().resources()) {
    if (!resource.disk().has_persistence() || resource.reservations().empty()) continue;
    const std::string& role = resource.reservations().rbegin()->role();
    const fs::path folder = volume_folder(spec.volumes_folder(), role, resource.disk().persistence().id());
    arguments.push_back(bind_option(folder, folder, true));
  }
  for (const wire::Volume& volume : spec.info().container().volumes()) {
    arguments.push_back(bind_option(volume.host_path(), volume.container_path(), volume.mode() == wire::Volume::RW));
  }
  for (const auto& limit : spec.info().container().rlimit_info().rlimits()) arguments.push_back(ulimit_option(limit));
  arguments.insert(arguments.end(), {"--entrypoint=/bin/sh", "--", image_of(spec), script.string()});
  return arguments;
}

}  // namespace esaas::embedded
