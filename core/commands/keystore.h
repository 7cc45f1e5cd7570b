#pragma once
// Changes of a cluster's keystore. Requests name its keys, and a version of the secret that has their values. Pure.

#include <string>

#include "core/commands/begin.h"

namespace esaas::command {

inline constexpr int kKeystoreKeysMax = 32;

Result<void> validate_keystore_key(const std::string& key, const std::string& field);
Result<void> validate(const model::SetKeystore& request);
/// A cluster uses no secret but its own, or that of a cluster of its tenant that it was created like. `cluster` is null
/// for a create.
Result<void> check_keystore(const state::FleetState& state, const state::Cluster* cluster,
                            const model::Request& request);
event::Event keystore_changed(const state::Cluster& cluster, const model::Keystore& after);
Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::SetKeystore& request);

}  // namespace esaas::command
