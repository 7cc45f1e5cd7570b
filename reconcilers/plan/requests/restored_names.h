#pragma once
// The names that a restore gives to what it restores. Pure.

#include <string>

#include "core/model/model.pb.h"

namespace esaas::reconcile {

/// Of an index of the snapshot. One that comes with its data stream keeps the mark of a backing index in front.
std::string restored_name(const model::RestoreSnapshot& wanted, const std::string& index);

/// The names and patterns of the request, as they select the restored indices in the cluster.
google::protobuf::RepeatedPtrField<std::string> restored_patterns(const model::RestoreSnapshot& wanted);

}  // namespace esaas::reconcile
