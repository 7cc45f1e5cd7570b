#pragma once
// Which containerizer runs an image. Offers do not say which ones an agent has.

#include <string_view>

#include "core/state/isolation.h"
#include "core/state/state.pb.h"

namespace esaas::reconcile {

/// The agent attribute that settles it: "docker" or "mesos".
inline constexpr std::string_view kContainerizerAttribute = "containerizer";

/// Whether the task ended because its agent cannot run images with the chosen containerizer. Such a failure says
/// nothing about the image or the configuration.
bool lacked_containerizer(const state::Task& task);

/// In this order: Docker's behind the firewall, since Mesos's own cannot give a task its cluster's group; the agent's
/// attribute; the cluster's latest task on that agent; its latest task on any agent, since agents tend to be alike;
/// Mesos's own, since the Docker containerizer puts a task's environment on a command line. Never unspecified.
model::Containerizer choose_containerizer(const state::Cluster& cluster, const state::Node& node,
                                          const model::Place& place, const state::Isolation& isolation);

}  // namespace esaas::reconcile
