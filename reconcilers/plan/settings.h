#pragma once
// Settings: the figures and tables that reconcilers stand on besides state and observation. A plain
// value, read-only while a controller runs. How long a failed node waits is not among them: it is
// folded (core/state/evolve_node.cc).

#include <chrono>
#include <cstdint>
#include <memory>
#include <vector>

#include "core/base/time.h"
#include "core/model/gateways.h"
#include "core/model/platforms.h"
#include "core/model/remote_cluster.h"
#include "core/state/isolation.h"
#include "reconcilers/companions/haproxy/launch.h"
#include "reconcilers/companions/kibana/catalogue.h"
#include "reconcilers/engines/launch/catalogue.h"

namespace esaas::model {
struct CompanionCatalogue;
}

namespace esaas::reconcile {

struct Settings {
  /// A kill that Mesos has not answered is sent again after this long.
  Duration kill_repeat = std::chrono::seconds{10};
  /// A setting that is not seen applied is sent again, by whoever performs repeats, no sooner than
  /// this.
  Duration settings_repeat = std::chrono::seconds{5};
  /// An observation older than this says nothing about now. A slow cluster gets more (View::with_slowness).
  Duration observation_age_max = std::chrono::seconds{30};
  /// While something waits for the cluster (a drain, a join), look again this soon.
  Duration poll_interval = std::chrono::seconds{1};
  /// A node that leaves and is stopped already is started once more when the cluster has not
  /// answered without it for this long: it may be needed to elect a master.
  Duration unanswered_max = std::chrono::minutes{1};
  /// A node that runs and is no member of its cluster for this long is started anew when it was told of masters that
  /// have moved since.
  Duration join_patience = std::chrono::minutes{3};
  /// A node whose agent Mesos has removed or forgotten is given up after this long, if the cluster can do without it:
  /// after a failover a master learns of its agents one by one.
  Duration removed_agent_patience = std::chrono::minutes{1};
  /// After this many tasks in a row that Mesos refused as invalid (TASK_ERROR), an operation can
  /// not succeed.
  std::uint32_t task_errors_max = 5;
  /// How much of a node's data moves away from it in a second, for the estimate of a drain: what Elasticsearch allows a
  /// node by itself (indices.recovery.max_bytes_per_sec).
  std::uint32_t drain_mib_per_second = 40;
  /// How long a node that could grow where it is waits for what may never come (room on its agent, a replica that is
  /// assigned again); then it is replaced by a larger one.
  Duration growth_patience = std::chrono::minutes{1};
  /// How long the next restart waits for copies that stay unassigned although some node could take them; each shard of
  /// the node that is restarted has another copy anyway.
  Duration assignment_patience = std::chrono::minutes{10};
  /// How long an agent with room for a throwaway node is looked for (rehearsal.h); zero: nothing is rehearsed.
  Duration rehearsal_patience = std::chrono::seconds{5};
  /// How long a throwaway node may take to start.
  Duration rehearsal_max = std::chrono::minutes{3};
  /// Of nodes and proxies. They are renewed after two thirds of it.
  Duration certificate_lifetime = std::chrono::days{365};
  /// How long volumes that the controller gives up are kept (decision 0045).
  Duration keep_for = std::chrono::days{3};
  /// A standby with more lag does not take over by itself, unless it has a limit of its own.
  Duration failover_lag_max = std::chrono::minutes{1};
  /// How long a proxy that has to move stays for the clients that use its old address.
  Duration proxy_move_max = std::chrono::minutes{15};
  /// The versions of Elasticsearch that can be launched.
  es::Catalogue catalogue;
  /// How proxies are started, and the versions of Kibana.
  haproxy::Program haproxy;
  kibana::Catalogue kibana;
  /// The other kinds of companions; null: none can be started, and those that run are left alone.
  std::shared_ptr<const model::CompanionCatalogue> companions;
  state::Isolation isolation = {};
  std::vector<model::RemoteCluster> remotes = {};
  model::Platforms platforms = {};
  model::Gateways gateways = {};
};

}  // namespace esaas::reconcile
