#pragma once
// StandInMaster: MasterBooks behind the scheduler's and the operator's HTTP API, a thread for each connection. It notes
// when calls arrive. Thread-safe.

#include <cstddef>
#include <list>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "bench/fleet_scale/loopback.h"
#include "bench/fleet_scale/master_books.h"

namespace esaas::bench {

class StandInMaster {
 public:
  /// The newest of each.
  struct Arrivals {
    Steady::time_point subscribe;
    Steady::time_point implicit_reconcile;  ///< it follows the answer about the last task
    Steady::time_point revive;              ///< of the role of `expect`
    Steady::time_point accept;              ///< the first after `expect`
  };

  StandInMaster(MasterBooks books, Socket listener);
  ~StandInMaster();

  /// The next REVIVE of the role is answered with the slots of this cluster. Nothing else is ever offered.
  void expect(std::size_t cluster, std::string role);
  [[nodiscard]] Arrivals arrivals() const;

 private:
  struct Expected {
    std::size_t cluster;
    std::string role;
  };
  struct Connection {
    Socket socket;
    std::jthread thread = {};
  };

  void serve(Socket& socket);
  void take(const MasterBooks::Call& call, const Socket& socket);

  std::mutex books_mutex_;  // and of the stream
  MasterBooks books_;
  const Socket* stream_ = nullptr;
  mutable std::mutex mutex_;
  std::optional<Expected> expected_;
  Arrivals arrivals_;
  Socket listener_;
  std::list<Connection> connections_;  // the acceptor's
  std::jthread acceptor_;
};

}  // namespace esaas::bench
