#pragma once
// How a launch with an image is described to Mesos, for either containerizer. Mesos itself mounts the sandbox with the
// persistent volume in it, limits memory, collects the output, and ignores the image's entrypoint for a shell command.

#include "core/model/model.pb.h"
#include "reconcilers/mesos/wire/mesos.pb.h"

namespace esaas::mesos {

/// Adds the launch's container to a task that has its command already. Does nothing for a launch without an image.
void add_container(wire::TaskInfo& task, const model::LaunchSpec& launch, bool is_confined);

}  // namespace esaas::mesos
