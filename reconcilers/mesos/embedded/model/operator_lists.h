#pragma once
// What the operator API tells of agents, frameworks and roles. Pure.

#include <optional>
#include <string>

#include "reconcilers/mesos/embedded/model/world.h"

namespace esaas::embedded {

/// Without the resources of roles that the principal may not see; its other resources are told as if those were not
/// there.
wire::master::Response get_agents(const World& world, const std::optional<std::string>& principal);
wire::master::Response get_frameworks(const World& world);
/// With --roles those, else every role that a framework has, or that has a reservation or a quota; and those above
/// them.
wire::master::Response get_roles(const World& world, const std::optional<std::string>& principal);

}  // namespace esaas::embedded
