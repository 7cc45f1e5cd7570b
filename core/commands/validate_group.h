#pragma once
// What a node group must be in itself. Pure; part of validate.

#include <string>

#include "core/base/result.h"
#include "core/model/model.pb.h"

namespace esaas::command {

using Constraints = google::protobuf::RepeatedPtrField<model::Constraint>;

Result<void> validate_constraints(const Constraints& constraints, const std::string& field);
Result<void> validate_disk_type(const std::string& type, const std::string& field);
/// Whether `disk_type` and `preemptible` suit the group's roles.
Result<void> validate_place(const model::NodeGroup& group, const std::string& field);
Result<void> validate_group(const model::NodeGroup& group, const std::string& field);

/// What it costs to compile the request's patterns, in RE2 instructions. A group is counted until it exceeds its limit.
int pattern_instructions(const model::Request& request);

}  // namespace esaas::command
