#include "reconcilers/runtime/http/connection_pool.h"

#include <unistd.h>

#include <algorithm>
#include <utility>

namespace esaas::http_client {
namespace {

/// Below the idle timeouts of common NAT gateways, which drop connections silently.
constexpr std::chrono::minutes kNewestIdlesFor{2};
constexpr std::chrono::seconds kOthersIdleFor{5};
constexpr std::chrono::seconds kSweptEvery{10};

}  // namespace

ConnectionPool::ConnectionPool() : free_(static_cast<std::size_t>(std::max(::sysconf(_SC_OPEN_MAX), 0L)) / 8) {}

std::shared_ptr<Connection> ConnectionPool::take(const Key& key) {
  const auto found = idle_.find(key);
  while (found != idle_.end() && !found->second.empty()) {
    std::shared_ptr<Connection> connection = std::move(found->second.back());
    found->second.pop_back();
    ++free_;
    if (connection->reusable()) return connection;
  }
  return nullptr;
}

void ConnectionPool::put(const Key& key, std::shared_ptr<Connection> connection) {
  const auto now = std::chrono::steady_clock::now();
  if (now >= swept_at_ + kSweptEvery) {
    swept_at_ = now;
    drop_closed();
  }
  if (free_ == 0) return;
  --free_;
  auto& connections = idle_[key];
  if (!connections.empty()) connections.back()->set_deadline(now + kOthersIdleFor);
  connection->set_deadline(now + kNewestIdlesFor);
  connections.push_back(std::move(connection));
}

void ConnectionPool::drop_closed() {
  for (auto& [key, connections] : idle_)
    free_ += std::erase_if(connections, [](const auto& connection) { return !connection->reusable(); });
  std::erase_if(idle_, [](const auto& entry) { return entry.second.empty(); });
}

}  // namespace esaas::http_client
