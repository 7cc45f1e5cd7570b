#pragma once
// Which platform a new cluster gets, and whether a cluster may move to another one. Pure.

#include "core/commands/begin.h"
#include "core/commands/decide.h"

namespace esaas::command {

Result<void> validate(const model::MoveCluster& request);

/// A new cluster that names no platform gets the default one.
void settle_platform(model::Request& request, const Context& context);

/// What the request asks of the configured platforms. `cluster` is null for a create.
Result<void> check_platform(const state::Cluster* cluster, const model::Request& request, const Context& context);

event::Event platform_changed(const state::Cluster& cluster, std::string_view platform, bool keeps_former_proxies);

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::MoveCluster& request);

}  // namespace esaas::command
