#pragma once
// What the flags of a master or an agent (GET_FLAGS) mean for the isolation of tenants. Pure.

#include <cstdint>

#include "reconcilers/loop/survey.h"
#include "reconcilers/mesos/wire/agent.pb.h"
#include "reconcilers/mesos/wire/master.pb.h"

namespace esaas::mesos {

using Flags = google::protobuf::RepeatedPtrField<wire::Flag>;

loop::MasterSetup master_setup(const Flags& flags);

/// Where an agent keeps data. A MOUNT disk is a file system of its own, which limits its volume without any isolator.
/// A proxy's volume does not count: it holds nothing, and no tenant's code writes to it.
enum class Volumes : std::uint8_t { kNone, kOnlyMountDisks, kShared };
Volumes volumes_of(const wire::master::Response::GetAgents::Agent& agent);

/// Only the embedded Mesos has it. A real agent limits no sandbox of a task whose only disk is its volume.
inline constexpr char kSandboxIsolator[] = "disk/sandbox";

loop::AgentSetup agent_setup(const Flags& flags, Volumes volumes);
/// Only a task in a cgroup has the statistics of one.
void add_unlimited_tasks(const wire::agent::Response::GetContainers& listed, loop::AgentSetup& setup);

}  // namespace esaas::mesos
