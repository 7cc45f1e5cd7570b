#pragma once
// Groups of Elasticsearch nodes come and go. Both are a scale: from no nodes, or to none. Pure.

#include <cstdint>
#include <string>

#include "core/commands/begin.h"

namespace esaas::command {

/// The request that adds the group with so many nodes. It may be one that was removed.
model::ScaleNodeGroup addition_of(model::NodeGroup group, std::uint32_t count);
model::ScaleNodeGroup removal_of(const std::string& group, const std::string& confirm);
event::Event group_removed(const model::NodeGroup& group);

Result<void> validate_addition(const model::ScaleNodeGroup& request);
Result<Events> begin_addition(const state::Cluster& cluster, const std::string& id,
                              const model::ScaleNodeGroup& request);
Result<Events> begin_removal(const state::Cluster& cluster, const std::string& id,
                             const model::ScaleNodeGroup& request);

}  // namespace esaas::command
