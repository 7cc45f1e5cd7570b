#pragma once
// What the flags of a master or an agent (GET_FLAGS) mean for the isolation of tenants. Pure.

#include <cstdint>

#include "reconcilers/effects/mesos/survey.h"
#include "reconcilers/effects/mesos/wire/master.pb.h"

namespace esaas::mesos {

using Flags = google::protobuf::RepeatedPtrField<wire::Flag>;

MasterSetup master_setup(const Flags& flags);

/// Which volumes an agent has. One on a MOUNT disk has a file system of its own, which limits it without any isolator.
enum class Volumes : std::uint8_t { kNone, kOnlyMountDisks, kShared };
Volumes volumes_of(const wire::master::Response::GetAgents::Agent& agent);

/// Only the embedded Mesos has it. A real agent limits no sandbox of a task whose only disk is its volume.
inline constexpr char kSandboxIsolator[] = "disk/sandbox";

AgentSetup agent_setup(const Flags& flags, Volumes volumes);

}  // namespace esaas::mesos
