#pragma once
// Companions with a kind (decision 0041): what the state says of them. Pure.

#include <string_view>

#include "core/state/fleet_state.h"

namespace esaas::state {

/// What a companion's tasks are replaced for: `companion`, `preemptible` and `constraints` of its group.
model::NodeGroup companion_definition(const model::NodeGroup& group);
bool is_same_definition(const model::NodeGroup& left, const model::NodeGroup& right);

/// A restart does not bring the node up to date: it has another size, or it is the only instance of a companion, which
/// keeps working until a second one has passed the health check with the new definition.
bool needs_replacement(const Cluster& cluster, const model::NodeGroup& group, const Node& node);

/// As it was given; empty: it was not.
std::string_view parameter_of(const model::Companion& companion, std::string_view name);
bool is_paused_indexer(const model::NodeGroup& group);
/// Of consumers of Kafka. Those of a released cluster write to its successor.
bool should_consume(const Cluster& cluster, const model::NodeGroup& group);

/// The request restarts a group of proxies, of Kibana or with a kind, and so no node of the engine.
bool restarts_companions(const Cluster& cluster, const model::Request& request);
/// The group with a kind that the request is about, or null.
const model::NodeGroup* companion_of(const Cluster& cluster, const model::Request& request);

/// Purposes of the requests that create and delete the subjects of CompanionGrants. They belong to no operation.
inline constexpr std::string_view kGrantCompanion = "policy_grant_companion";
inline constexpr std::string_view kRevokeCompanion = "policy_revoke_companion";
/// The engine has accepted the request.
void note_companion_grant(Cluster& cluster, const ElasticsearchRequest& request);

}  // namespace esaas::state
