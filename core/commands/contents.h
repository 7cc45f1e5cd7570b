#pragma once
// Requests about a cluster's contents: lifecycle rules, declared definitions, and reading documents. Pure.

#include <string>

#include "core/commands/begin.h"
#include "core/commands/decide.h"

namespace esaas::command {

inline constexpr int kLifecycleRulesMax = 32;
inline constexpr int kContentItemsMax = 100;
inline constexpr std::size_t kContentBytesMax = std::size_t{256} << 10;

using LifecycleRules = google::protobuf::RepeatedPtrField<model::LifecycleRule>;

Result<void> validate_rules(const LifecycleRules& rules, const std::string& field);
Result<void> validate(const model::SetLifecycle& request);
/// A tier that a queued operation adds counts: no index moves before it has nodes.
Result<void> check_tiers_of_rules(const state::FleetState& state, const state::Cluster& cluster,
                                  const LifecycleRules& rules);
Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::SetLifecycle& request);
event::Event lifecycle_changed(const state::Cluster& cluster, const LifecycleRules& after);

Result<void> validate(const model::SetContent& request);
Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::SetContent& request);

Result<Events> decide(const state::FleetState& state, const NoteDocumentsRead& command, const Context& context);

}  // namespace esaas::command
