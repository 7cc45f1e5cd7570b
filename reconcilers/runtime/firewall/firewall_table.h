#pragma once
// FirewallTable: who may connect to whom, for the firewalls of the agents (decision 0047). Every agent asks every few
// seconds, so the fleet is indexed once for all of them. Thread-safe.

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "reconcilers/fleet/reports/gaps.h"
#include "reconcilers/loop/front.h"

namespace esaas::reports {

struct Door {
  std::string address;
  std::uint32_t port = 0;

  friend auto operator<=>(const Door&, const Door&) = default;
};

/// What the agents with tasks of one cluster have to know of it. Clusters that follow each other count as one: their
/// proxies and companions lead to whichever is the source.
struct ClusterDoors {
  std::uint32_t group = 0;
  std::set<Door> reachable = {};     ///< by its tasks: its own ports, and the proxies of its tenant
  std::set<Door> guarded = {};       ///< of its nodes without security
  std::set<std::string> peers = {};  ///< addresses from which those may be reached
};

class FirewallTable {
 public:
  /// By name, the clusters that have a place at this address; with an empty one all. With `asked_at` it notes that
  /// an agent has asked whose rules are in force.
  std::map<std::string, ClusterDoors> read(const loop::Front& front, const std::string& address,
                                           std::optional<Time> asked_at);
  /// Whether the agent at this address has asked since.
  [[nodiscard]] bool has_asked(const std::string& address, Time since) const;
  /// Whether it has within the last 10 s; it asks every second. The table outlives the answer.
  [[nodiscard]] HasFirewall current_at(Time now) const {
    return [this, now](const std::string& address) { return has_asked(address, now - std::chrono::seconds{10}); };
  }

 private:
  struct Index;
  std::shared_ptr<const Index> index_of(const loop::Front& front);

  mutable std::mutex mutex_;
  std::shared_ptr<const Index> index_;
  std::chrono::steady_clock::time_point indexed_at_;
  std::map<std::string, Time> asked_at_;
};

}  // namespace esaas::reports
