#pragma once
// What one proxy said when it was last told where to send requests, or only asked. Kept in memory only. A plain value.

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>

#include "core/base/time.h"

namespace esaas::reconcile {

struct ProxyObservation {
  Time observed_at;                                                 ///< when its answer came
  std::map<std::string, std::uint32_t, std::less<>> sessions = {};  ///< open ones, by server: a node's name
  std::set<std::string, std::less<>> up = {};  ///< servers whose health it has checked and found good
  std::string failure = {};                    ///< of another companion: why its health check failed; empty: it passed
  /// How long before `observed_at` each client's last request began, by the client's IP address, for up to an hour.
  std::map<std::string, Duration, std::less<>> callers = {};
};

/// In `sessions`: all bulk requests. No node has such a name.
inline constexpr char kBulks[] = "_bulk";
/// In `callers`: all requests that came through gateways.
inline constexpr char kThroughGateways[] = "gateways";
/// In `callers`: all requests of a proxy that an older version started, which does not tell clients apart.
inline constexpr char kAnyCaller[] = "any";

/// By the proxy's node name.
using ProxyObservations = std::map<std::string, ProxyObservation, std::less<>>;
/// By cluster.
using FleetProxies = std::map<std::string, ProxyObservations, std::less<>>;

}  // namespace esaas::reconcile
