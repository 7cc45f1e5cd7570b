#pragma once
// LiveReads: what users ask of a running cluster through the controller, and of which nothing is kept: an observation
// of its Elasticsearch, documents, the searches of its clients, or the log of a node. Only so many are under way at
// once. On the host's thread.

#include <functional>
#include <string>

#include "reconcilers/loop/cluster_shares.h"
#include "reconcilers/runtime/clients/elasticsearch.h"
#include "reconcilers/runtime/host/cluster_keys.h"
#include "reconcilers/runtime/host/controller_host.h"
#include "reconcilers/runtime/host/platform_connections.h"
#include "reconcilers/runtime/host/proxy_calls.h"

namespace esaas::loop {

class LiveReads {
 public:
  /// The references outlive it.
  LiveReads(const HostConfig& config, const PublishedState& published, ClusterKeys& keys, es::Client& elasticsearch,
            PlatformConnections& platforms, ProxyCalls& proxies)
      : config_(config),
        published_(published),
        keys_(keys),
        elasticsearch_(elasticsearch),
        platforms_(platforms),
        proxies_(proxies) {}

  /// As in Front.
  void observe(const std::string& name, reconcile::Questions questions,
               std::function<void(Result<reconcile::Observation>)> answer);
  void read_log(const TaskOnAgent& task, std::function<void(Result<TaskLog>)> answer);
  void read_documents(const std::string& name, EngineRead read, std::function<void(Result<es::RequestAnswer>)> answer);
  void read_searches(const state::FleetState& fleet, const std::string& name,
                     std::function<void(Result<haproxy::Searches>)> answer);
  void propose_adoption(const state::FleetState& fleet, const std::string& url, const std::string& tenant,
                        std::function<void(Result<reconcile::AdoptionProposal>)> answer);
  /// As read_log, without a limit, for failed tasks.
  void read_masked_log(const TaskOnAgent& task, std::function<void(Result<TaskLog>)> answer);

 private:
  Result<es::Target> searchers_target(const state::Cluster& cluster);
  void ask_in_turn(es::Target nodes, const es::SettingRequest& request,
                   std::function<void(Result<es::RequestAnswer>)> answer);

  const HostConfig& config_;
  const PublishedState& published_;
  ClusterKeys& keys_;
  es::Client& elasticsearch_;
  PlatformConnections& platforms_;
  ProxyCalls& proxies_;
  std::size_t turn_ = 0;
  std::size_t observations_under_way_ = 0;
  std::size_t logs_under_way_ = 0;
  ClusterShares observations_of_each_{16, "observations_max"};
  ClusterShares document_reads_of_each_{8, "searches_max"};
  /// The controller waits in the same queue to talk to a proxy.
  ClusterShares sample_reads_of_each_{2, "searches_max"};
};

}  // namespace esaas::loop
