#pragma once
// What the state says of proxies that stop or give way to others. Pure.

#include <chrono>
#include <optional>

#include "core/base/time.h"
#include "core/state/state.pb.h"

namespace esaas::state {

/// The node that was added to take this one's part, and does not leave; null: there is none.
const Node* successor_of(const Cluster& cluster, const Node& node);

/// Its task runs, has joined, and was not told to stop.
bool takes_requests(const Node& proxy);

/// Other proxies have its part: it leaves, or it is out of sight and its successor has joined.
bool is_relieved_proxy(const Cluster& cluster, const Node& node);

/// For a proxy's requests where a longer wait serves nobody, or keeps all other clients out.
inline constexpr Duration kShortProxyGrace = std::chrono::seconds{30};

/// How long the node's task may take to stop, if that is less than its launch allows.
std::optional<Duration> shortened_proxy_grace(const Cluster& cluster, const Node& node);

}  // namespace esaas::state
