#pragma once
// What the flags of a master or an agent (GET_FLAGS) mean for the isolation of tenants. Pure.

#include "reconcilers/effects/mesos/survey.h"
#include "reconcilers/effects/mesos/wire/master.pb.h"

namespace esaas::mesos {

using Flags = google::protobuf::RepeatedPtrField<wire::Flag>;

MasterSetup master_setup(const Flags& flags);
AgentSetup agent_setup(const Flags& flags);

/// Each of its volumes has a file system of its own, which limits it without any isolator.
bool has_only_mount_volumes(const wire::master::Response::GetAgents::Agent& agent);

}  // namespace esaas::mesos
