#pragma once
// One poll of a cluster: the version of its state, the state itself if that has changed, and the side questions
// (decision 0058). One thread.

#include <memory>
#include <string>
#include <vector>

#include "reconcilers/runtime/clients/index_changes.h"
#include "reconcilers/runtime/clients/side_calls.h"

namespace esaas::es {

/// A connection on which a node has named its cluster. While it is open, no other program has the node's port.
struct IdentifiedNode {
  Endpoint node;
  std::weak_ptr<http_client::Connection> connection;
  SteadyClock::time_point answered_at;
};

/// What one poll leaves for the next. But for `changes` it only saves work: a poll without it gives the same result.
struct ClusterMemory {
  Endpoint node;                                        ///< that answered last
  Duration latency{};                                   ///< of that answer
  std::string master_id;                                ///< that it named
  std::string state_uuid;                               ///< the newest that it has shown
  std::shared_ptr<const reconcile::Observation> state;  ///< without side questions
  bool is_current = false;                              ///< `state` holds as long as its UUID is the cluster's
  SideCalls side_calls;
  IdentifiedNode identified;
  IndexChanges changes;
  SteadyClock::time_point used_at;

  /// The target's nodes, with `node` first.
  [[nodiscard]] std::vector<Endpoint> order_of(const Target& target) const;
  /// How long `node` may be silent before others are asked too.
  [[nodiscard]] Duration hedge() const;
};

boost::asio::awaitable<reconcile::Observation> poll_cluster(NodeCalls calls, std::shared_ptr<ClusterMemory> memory,
                                                            reconcile::Questions questions, SlowQuestions slow,
                                                            Client::Clock clock);

}  // namespace esaas::es
