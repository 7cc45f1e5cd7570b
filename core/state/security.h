#pragma once
// Secured clusters and their users (decision 0038): what the state says of them, and how events change it. Pure.

#include <string>
#include <string_view>

#include "core/state/fleet_state.h"

namespace esaas::event {
class SecurityChanged;
}  // namespace esaas::event

namespace esaas::state {

/// The id of the secret that holds the cluster's first certificate authority and the controller's credentials.
std::string keys_id(const Cluster& cluster);
/// Names the keys that are in use now: `keys_id`, and how far their replacement has come.
std::string keys_of(const Cluster& cluster);

/// Ids of the secrets that some `keys_of` stands for.
struct Authorities {
  std::string signing;
  std::string also_trusted = {};  ///< empty: none
};
Authorities authorities_of(std::string_view keys);

model::AuthorityStep next_authority_step(const Cluster& cluster);
std::string_view name_of(model::AuthorityStep step);

/// What the ids of its users' password hashes begin with.
std::string user_secrets_prefix(const Cluster& cluster);

/// The node's task speaks TLS. One that was adopted is taken to run as specified.
bool runs_secured(const Cluster& cluster, const Node& node);

/// Some node has been started with a certificate of the cluster's authority.
bool has_used_keys(const Cluster& cluster);

/// Null when there is none.
const model::ClusterUser* find_user(const Cluster& cluster, std::string_view name);

void apply(Cluster& cluster, const event::SecurityChanged& payload, const event::Event& event);
void apply(Cluster& cluster, const event::ClusterUserChanged& payload, const event::Event& event);

}  // namespace esaas::state
