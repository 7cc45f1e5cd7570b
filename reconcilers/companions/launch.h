#pragma once
// What any companion is started with. Pure text without secrets, kept in the launch event.

#include "core/model/companion_kind.h"
#include "core/model/model.pb.h"
#include "reconcilers/companions/template.h"

namespace esaas::companion {

/// A task that unpacks the kind's archive, writes its files and runs its command. The command finds "kafka.group" in
/// $ESAAS_KAFKA_GROUP, so the shell never parses a value. A secret NAME is also written to the file that the value
/// NAME_file names. kInvalidArgument: a template cannot be filled.
Result<model::LaunchSpec> render_launch(const model::CompanionKind& kind, const Values& values);

}  // namespace esaas::companion
