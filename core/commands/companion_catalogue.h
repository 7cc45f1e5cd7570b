#pragma once
// What the configuration allows of companions: kinds, parameters, Kafka clusters and engines. Pure.

#include "core/commands/decide.h"

namespace esaas::command {

/// The SetCompanion or RemoveCompanion as it is logged: with its kind's defaults, so that a later configuration does
/// not change its meaning. One for HAProxy or Kibana becomes the request that these have.
Result<model::Request> settle_companion(const state::Cluster& cluster, model::Request request, const Context& context);

/// Refuses a companion, an upgrade or a copy that would put a companion before an engine that it does not work with.
Result<void> check_companion_engines(const state::FleetState& state, const state::Cluster& cluster,
                                     const model::Request& request, const Context& context);

/// The number of instances fits the kind, and a sibling is there for as long as others work for it.
Result<void> check_companion_group(const state::FleetState& state, const state::Cluster& cluster,
                                   const model::Request& request, const Context& context);

}  // namespace esaas::command
