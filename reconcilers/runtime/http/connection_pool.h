#pragma once
// ConnectionPool: idle connections, kept for the next request to the same peer. One thread.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <tuple>
#include <vector>

#include "reconcilers/runtime/http/connection.h"

namespace esaas::http_client {

class ConnectionPool {
 public:
  /// Host, port and TLS context. The context carries the client's identity, so contexts never share a connection.
  using Key = std::tuple<std::string, std::uint32_t, std::shared_ptr<boost::asio::ssl::context>>;

  /// Keeps at most an eighth of the files that the process may open.
  ConnectionPool();

  /// Returns the connection that was used last, or null.
  std::shared_ptr<Connection> take(const Key& key);
  /// The newest connection to a peer stays for minutes. Others, left by a burst, close within seconds.
  void put(const Key& key, std::shared_ptr<Connection> connection);

 private:
  void drop_closed();

  std::map<Key, std::vector<std::shared_ptr<Connection>>> idle_;
  std::size_t free_;
  std::chrono::steady_clock::time_point swept_at_;
};

}  // namespace esaas::http_client
