#pragma once
// Secured clusters and their users (decision 0038): what the state says of them, and how events change it. Pure.

#include <string>
#include <string_view>

#include "core/state/fleet_state.h"

namespace esaas::event {
class SecurityChanged;
}  // namespace esaas::event

namespace esaas::state {

/// The id of the secret that holds the cluster's certificate authority and the controller's credentials.
std::string keys_id(const Cluster& cluster);
/// What the ids of its users' password hashes begin with.
std::string user_secrets_prefix(const Cluster& cluster);

/// The node's task speaks TLS. One that was adopted is taken to run as specified.
bool runs_secured(const Cluster& cluster, const Node& node);

/// Null when there is none.
/// Some node has been started with a certificate of the cluster's authority.
bool has_used_keys(const Cluster& cluster);

const model::ClusterUser* find_user(const Cluster& cluster, std::string_view name);

void apply(Cluster& cluster, const event::SecurityChanged& payload, const event::Event& event);
void apply(Cluster& cluster, const event::ClusterUserChanged& payload, const event::Event& event);

}  // namespace esaas::state
