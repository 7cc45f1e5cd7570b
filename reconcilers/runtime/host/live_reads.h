#pragma once
// LiveReads: what users ask of a running cluster through the controller, and of which nothing is kept: an observation
// of its Elasticsearch, or the log of a node. Only so many are under way at once. On the host's thread.

#include <functional>
#include <string>

#include "reconcilers/loop/cluster_shares.h"
#include "reconcilers/mesos/client/connection.h"
#include "reconcilers/runtime/clients/elasticsearch.h"
#include "reconcilers/runtime/host/cluster_keys.h"
#include "reconcilers/runtime/host/controller_host.h"

namespace esaas::loop {

class LiveReads {
 public:
  /// The references outlive it.
  LiveReads(const HostConfig& config, const PublishedState& published, ClusterKeys& keys, es::Client& elasticsearch,
            mesos::Connection& mesos)
      : config_(config), published_(published), keys_(keys), elasticsearch_(elasticsearch), mesos_(mesos) {}

  /// As in Front.
  void observe(const std::string& name, reconcile::Questions questions,
               std::function<void(Result<reconcile::Observation>)> answer);
  void read_log(const TaskOnAgent& task, std::function<void(Result<TaskLog>)> answer);
  /// The same without a limit, for failed tasks.
  void read_masked_log(const TaskOnAgent& task, std::function<void(Result<TaskLog>)> answer);

 private:
  const HostConfig& config_;
  const PublishedState& published_;
  ClusterKeys& keys_;
  es::Client& elasticsearch_;
  mesos::Connection& mesos_;
  std::size_t observations_under_way_ = 0;
  std::size_t logs_under_way_ = 0;
  ClusterShares observations_of_each_{16, "observations_max"};
};

}  // namespace esaas::loop
