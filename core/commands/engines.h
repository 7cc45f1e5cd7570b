#pragma once
// What a request asks of an engine, compared with the catalogue and with what the engine can do. Pure.

#include "core/commands/decide.h"

namespace esaas::command {

/// Names the engine of a create or an upgrade as it is stored, and turns security on where that is the default.
void settle_engine(const state::Fleet& head, model::Request& request, const Context& context);

/// Some group must take new indices.
Result<void> check_tiers(const model::ClusterSpec& spec, std::string_view field);

/// `cluster` is null for a create.
Result<void> check_engine(const state::Cluster* cluster, const model::Request& request, const Context& context);

}  // namespace esaas::command
