#pragma once
// The commands of the two probes of a network trial (reconcilers/nodes/restarts/network_trial.h). They need bash and
// openssl, and end by themselves. Pure.

#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/url.h"
#include "core/model/model.pb.h"

namespace esaas::es {

/// Among a probe's last words when the network is the cause of its failure.
inline constexpr std::string_view kNoConnection = "No connection opens";

/// Connects to each of `members`, and only then listens at `port`.
model::LaunchSpec listening_probe(std::string_view platform, const std::vector<HostPort>& members, std::uint32_t port);

/// Ends well once it has connected. It tries for longer than the listener may take to begin listening.
model::LaunchSpec calling_probe(std::string_view platform, const HostPort& listener);

}  // namespace esaas::es
