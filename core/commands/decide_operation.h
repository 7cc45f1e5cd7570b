#pragma once
// decide for operations on clusters. Pure; part of decide.

#include "core/commands/decide.h"

namespace esaas::command {

using Events = std::vector<event::Event>;

bool may_see(const Caller& caller, std::string_view tenant);
/// kNotFound, also for another tenant's cluster.
Result<const state::Cluster*> find_visible(const state::FleetState& state, const std::string& name,
                                           const Context& context);
Result<void> check_revision(const state::Cluster& cluster, std::optional<std::uint64_t> if_match);
/// In the order of their names.
std::vector<const state::Cluster*> visible_clusters(const state::FleetState& state, const Caller& caller);
/// What a request must be, whatever its cluster.
Result<void> validate_request(const model::Request& request, const Context& context);

/// Fills in whom and what the events are about. Their cause is the request, which has `context.next_seq`.
void attribute(Events& events, const std::string& operation_id, const std::string& tenant, const std::string& cluster,
               const Context& context);

Result<std::vector<event::Event>> decide(const state::FleetState& state, const SubmitOperation& command,
                                         const Context& context);
Result<std::vector<event::Event>> decide(const state::FleetState& state, const ControlOperation& command,
                                         const Context& context);

}  // namespace esaas::command
