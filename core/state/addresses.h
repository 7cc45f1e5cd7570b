#pragma once
// The addresses at which gateways serve clusters (decision 0060): what the state says of them, and how events change
// it. Pure.

#include <string_view>
#include <vector>

#include "core/state/fleet_state.h"

namespace esaas::event {
class AddressAssigned;
}

namespace esaas::state {

/// The one that was made for this cluster, or null.
const model::Address* own_address(const Cluster& cluster);

bool wants_proxies(const Cluster& cluster);
/// Whether the gateways serve its addresses with TLS.
bool serves_tls(const Cluster& cluster);
/// The proxies that clients are to use: those that have served and stay, or else those that leave.
std::vector<const Node*> current_proxies(const Cluster& cluster);

/// The cluster that gets this one's addresses when it is deleted: the source of a former source that has proxies.
std::string_view heir_name(const Cluster& cluster);
const Cluster* heir_of(const FleetState& state, const Cluster& cluster);
/// The heir has proxies that admit the same clients in the same way. Passwords are not compared.
bool can_inherit(const Cluster& heir, const Cluster& cluster);
/// What keeps it from that, in the words of the commands.
std::vector<std::string> lacks_to_inherit(const Cluster& heir, const Cluster& cluster);

void apply(FleetState& state, const event::AddressAssigned& payload, const event::Event& event);

}  // namespace esaas::state
