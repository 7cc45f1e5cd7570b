#pragma once
// Companions: what they are told and asked, and what their answers become. One thread.

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>

#include "core/base/result.h"
#include "core/base/time.h"
#include "reconcilers/loop/cluster_schedule.h"
#include "reconcilers/loop/parts/journal.h"
#include "reconcilers/loop/ports.h"
#include "reconcilers/plan/proxy_observation.h"
#include "reconcilers/plan/settings.h"

namespace esaas::loop {

/// What a proxy says of its servers (reconcile::ProxyObservation).
struct ProxyAnswer {
  std::map<std::string, std::uint32_t, std::less<>> sessions = {};
  std::set<std::string, std::less<>> up = {};
  std::map<std::string, Duration, std::less<>> callers = {};
};

CompanionAddress control_address(const state::FleetState& fleet, const state::Cluster& cluster,
                                 const state::Node& proxy);

/// The proxies that lead to the cluster: its own, and those of its followers.
std::vector<CompanionAddress> proxies_before(const state::FleetState& fleet, const state::Cluster& source);

class Companions {
 public:
  Companions(const reconcile::Settings& settings, Journal& journal, ClusterSchedule& schedule, Ports& ports)
      : settings_(settings), journal_(journal), schedule_(schedule), ports_(ports) {}

  /// Tells each proxy that does not follow the servers of a ServersIntended yet; with no server all companions are only
  /// asked.
  void tell(const state::Cluster& cluster, const event::Event& intent);
  /// What came of Ports::proxy_follow: the proxy follows the ServersIntended of that seq (0: it was only asked), and
  /// what it says of its servers.
  void proxy_answered(const std::string& cluster_name, const std::string& node_name, std::uint64_t servers_seq,
                      const Result<ProxyAnswer>& answer, Time now);
  /// What came of Ports::companion_probe: it serves, or why not.
  void probed(const std::string& cluster_name, const std::string& node_name, const Result<void>& answer, Time now);

  /// What the cluster's proxies said last; null when none has answered.
  [[nodiscard]] const reconcile::ProxyObservations* of(const std::string& cluster) const;
  [[nodiscard]] const reconcile::FleetProxies& all() const { return proxies_; }
  void forget(const std::string& cluster);

 private:
  struct Companion {
    std::string asked_task;      ///< that was asked last
    std::uint32_t silences = 0;  ///< in a row
  };
  /// The node, if it runs the task that was asked and this is its answer; null otherwise, and a silence that is noted.
  const state::Node* answering(const std::string& cluster_name, const std::string& node_name, const Error* silence,
                               Time now);

  const reconcile::Settings& settings_;
  Journal& journal_;
  ClusterSchedule& schedule_;
  Ports& ports_;
  std::map<std::string, Companion> companions_;  // by cluster and node
  reconcile::FleetProxies proxies_;
};

}  // namespace esaas::loop
