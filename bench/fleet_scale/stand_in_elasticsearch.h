#pragma once
// StandInElasticsearch: answers at every slot as a green cluster of three nodes with one index of six shard copies. One
// thread of its own; thread-safe.

#include <atomic>
#include <cstddef>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "bench/fleet_scale/loopback.h"

namespace esaas::bench {

/// What the cluster answers to a GET of this path.
std::string elasticsearch_body(std::size_t cluster, std::string_view path);

class StandInElasticsearch {
 public:
  /// On the ports of all slots.
  static Result<std::vector<Socket>> listen();
  StandInElasticsearch(std::vector<Socket> listeners, std::size_t clusters);

  /// Of all clusters, since the start.
  [[nodiscard]] std::size_t polls() const { return polls_; }
  /// Whether each of the first `clusters` was polled since then.
  [[nodiscard]] bool has_all_polled(Steady::time_point since) const;

 private:
  void run(const std::stop_token& stop);
  void answer(Socket& socket, std::size_t cluster);

  const std::vector<Socket> listeners_;
  std::vector<std::atomic<Steady::time_point>> polled_at_;
  std::atomic<std::size_t> polls_ = 0;
  std::jthread thread_;
};

}  // namespace esaas::bench
