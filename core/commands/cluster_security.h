#pragma once
// Requests about security inside a cluster: turning it on or off, and its users. Pure.

#include <string>

#include "core/commands/begin.h"

namespace esaas::command {

Result<void> validate(const model::SetSecurity& request);
Result<void> validate(const model::ClusterUser& request);
Result<void> validate(const model::RemoveUser& request);

/// What a secured cluster cannot have: users of the proxies, and Kibana.
Result<void> check_fits_security(const model::ClusterSpec& spec);
/// Whether a request of any kind fits the cluster's security.
Result<void> check_security(const state::Cluster& cluster, const model::Request& request);

/// The step is the next one, and all that runs has taken the one before.
Result<void> check_authority_step(const state::Cluster& cluster, model::AuthorityStep step);

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::SetSecurity& request);

}  // namespace esaas::command
