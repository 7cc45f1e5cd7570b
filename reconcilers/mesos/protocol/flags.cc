#include "reconcilers/mesos/protocol/flags.h"

#include <algorithm>
#include <string_view>

#include "core/commands/validate.h"
#include "core/model/ids.h"

namespace esaas::mesos {
namespace {

std::string flag_value(const Flags& flags, std::string_view name) {
  const auto found = std::ranges::find(flags, name, &wire::Flag::name);
  return found == flags.end() ? std::string() : found->value();
}

bool is_flag_on(const Flags& flags, std::string_view name) { return flag_value(flags, name) == "true"; }

bool is_of_a_proxy(const std::string& volume_id) {
  const auto id = model::parse_id(volume_id);
  return id && std::string_view(id->node).substr(0, id->node.rfind('-')) == command::kProxyGroup;
}

}  // namespace

loop::MasterSetup master_setup(const Flags& flags) {
  const std::string authorizers = flag_value(flags, "authorizers");
  return {.authenticates = is_flag_on(flags, "authenticate_frameworks") &&
                           is_flag_on(flags, "authenticate_http_frameworks") &&
                           is_flag_on(flags, "authenticate_http_readwrite"),
          .has_access_lists = !flag_value(flags, "acls").empty() || (!authorizers.empty() && authorizers != "local")};
}

loop::AgentSetup agent_setup(const Flags& flags, Volumes volumes) {
  const std::string isolators = "," + flag_value(flags, "isolation") + ",";
  const auto has = [&](const std::string& name) { return isolators.contains("," + name + ","); };
  const bool has_all = has("cgroups/all") || has("cgroups");
  const bool counts_disk = has("disk/xfs") || has("disk/du") || has("posix/disk");
  // Without the two flags the isolators only weigh and count.
  const bool has_quotas = counts_disk && is_flag_on(flags, "enforce_container_disk_quota");
  return {.limits_cpu = (has_all || has("cgroups/cpu")) && is_flag_on(flags, "cgroups_enable_cfs"),
          .limits_memory = has_all || has("cgroups/mem"),
          .limits_disk = has_quotas || volumes == Volumes::kOnlyMountDisks,
          .disk_can_be_filled = has_quotas && volumes == Volumes::kShared && !has(kSandboxIsolator),
          .authenticates = is_flag_on(flags, "authenticate_http_readwrite"),
          .has_docker = flag_value(flags, "containerizers").contains("docker"),
          .images_share_processes = !flag_value(flags, "image_providers").empty() && !has("namespaces/pid")};
}

void add_unlimited_tasks(const wire::agent::Response::GetContainers& listed, loop::AgentSetup& setup) {
  for (const auto& container : listed.containers()) {
    if (!container.has_resource_statistics()) continue;
    const auto& statistics = container.resource_statistics();
    const std::string& task = container.executor_id().value();
    if (setup.limits_cpu && statistics.cpus_nr_periods() == 0) setup.beyond_cpu_limit.insert(task);
    if (setup.limits_memory && !statistics.has_mem_total_bytes()) setup.beyond_memory_limit.insert(task);
  }
}

Volumes volumes_of(const wire::master::Response::GetAgents::Agent& agent) {
  Volumes volumes = Volumes::kNone;
  for (const wire::Resource& resource : agent.total_resources()) {
    if (resource.disk().source().type() == wire::Resource::DiskInfo::Source::MOUNT) {
      volumes = Volumes::kOnlyMountDisks;
    } else if (resource.disk().has_persistence() && !is_of_a_proxy(resource.disk().persistence().id())) {
      return Volumes::kShared;
    }
  }
  return volumes;
}

}  // namespace esaas::mesos
