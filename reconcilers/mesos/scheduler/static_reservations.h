#pragma once
// What an operator has reserved on an agent for a tenant's role, by the agent's own flags. That role may use it, but
// not label it, and without labels nobody could tell whose node a place is. Mesos lets only roles below refine it. So a
// tenant of whom such a reservation was seen has a second role, es-TENANT/static: its offers hold what is reserved so,
// and what is free. Of each resource a place takes all from the one or all from the other. Pure.

#include <string>
#include <string_view>

#include "reconcilers/mesos/wire/mesos.pb.h"

namespace esaas::mesos {

/// "es-shop/static" for the tenant's role "es-shop".
std::string refining_role(std::string_view role);
bool is_refining(std::string_view role);
/// "es-shop" of both.
std::string_view tenant_role(std::string_view role);

/// An operator has reserved it; nodes may have places there.
bool is_static(const wire::Resource& resource);
/// The same, and no node has it.
bool is_static_and_free(const wire::Resource& resource);

/// Puts below `wanted` what it lies on: the reservation that the offer shows for the place, or one with room for it.
void lay_on_static(wire::Resource& wanted, std::string_view place, const wire::Offer& offer);

}  // namespace esaas::mesos
