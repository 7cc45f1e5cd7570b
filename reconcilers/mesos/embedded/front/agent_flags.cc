#include "reconcilers/mesos/embedded/front/agent_flags.h"

#include <string>

#include "reconcilers/mesos/embedded/runner/cgroup.h"
#include "reconcilers/mesos/embedded/runner/process_identity.h"
#include "reconcilers/mesos/embedded/runner/task_end.h"
#include "reconcilers/mesos/embedded/runner/volume_image.h"
#include "reconcilers/mesos/protocol/flags.h"
#include "store/os/durable_file.h"

namespace esaas::embedded {
namespace {

bool runs_on_agent(const std::filesystem::path& task_folder, std::string_view agent) {
  const auto bytes = store::read_if_there(task_folder / "spec");
  TaskSpec spec;
  return bytes && *bytes && spec.ParseFromString(**bytes) && spec.agent_name() == agent;
}

Enforced enforced_on(const WorkFolders& folders, std::string_view agent) {
  Enforced all;
  std::error_code error;
  if (!std::filesystem::exists(folders.limits(), error)) return all;
  all.set_cpu(!make_cgroup_home("cpu").parent.empty());
  all.set_memory(!make_cgroup_home("memory").parent.empty());
  all.set_disk(may_mount_images());
  for (const auto& [key, folder] : task_folders(folders)) {
    const auto status = read_status(folder);
    if (!status || status->phase() != SupervisorStatus::RUNNING) continue;
    if (!is_running(status->command()) || !runs_on_agent(folder, agent)) continue;
    all.set_cpu(all.cpu() && status->enforced().cpu());
    all.set_memory(all.memory() && status->enforced().memory());
    all.set_disk(all.disk() && status->enforced().disk());
  }
  return all;
}

}  // namespace

mesos::wire::agent::Response flags_of_agent(const std::filesystem::path& work_dir, std::string_view agent,
                                            bool authenticates) {
  const Enforced enforced = enforced_on(WorkFolders(work_dir), agent);
  mesos::wire::agent::Response response;
  response.set_type(mesos::wire::agent::Response::GET_FLAGS);
  const auto add = [&](const char* name, const std::string& value) {
    mesos::wire::Flag& flag = *response.mutable_get_flags()->add_flags();
    flag.set_name(name);
    flag.set_value(value);
  };
  add("isolation", std::string("filesystem/posix") + (enforced.cpu() ? ",cgroups/cpu" : "") +
                       (enforced.memory() ? ",cgroups/mem" : "") +
                       (enforced.disk() ? std::string(",disk/xfs,") + mesos::kSandboxIsolator : ""));
  add("cgroups_enable_cfs", enforced.cpu() ? "true" : "false");
  add("enforce_container_disk_quota", enforced.disk() ? "true" : "false");
  add("authenticate_http_readwrite", authenticates ? "true" : "false");
  return response;
}

}  // namespace esaas::embedded
