#pragma once
// GET_FLAGS of an embedded agent: the flags that a real agent would have if it enforced the same. Reads files, keeps
// nothing.

#include <filesystem>
#include <string_view>

#include "reconcilers/mesos/wire/agent.pb.h"

namespace esaas::embedded {

/// A limit counts only if this machine can set it, and every task that runs on the agent has it.
mesos::wire::agent::Response flags_of_agent(const std::filesystem::path& work_dir, std::string_view agent,
                                            bool authenticates);

}  // namespace esaas::embedded
