#pragma once
// CopyRunner: does the jobs of followers on threads of their own, so that documents never delay the controller.
// Call it on the controller's thread; `done` comes on another one.

#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "core/gate/gate.h"
#include "core/model/remote_cluster.h"
#include "reconcilers/loop/front.h"
#include "reconcilers/runtime/host/cluster_keys.h"
#include "store/os/worker.h"

namespace esaas::loop {

class CopyRunner {
 public:
  CopyRunner(ClusterKeys& keys, std::vector<model::RemoteCluster> remotes)
      : keys_(keys), remotes_(std::move(remotes)) {}
  /// Ends all jobs.
  ~CopyRunner();

  /// Asks the controller whether a job may delete an index. Called on the job's thread; the answer comes on any, or
  /// never.
  using AskToDrop = std::function<void(const IndexDrop&, const std::function<void(Result<gate::Permit>)>&)>;

  /// The job can be stopped from now on, and runs when the result is called, with its queries complete.
  std::function<void(CopyJob)> prepare(const std::string& follower, AskToDrop ask,
                                       std::function<void(Result<reconcile::CopyResult>)> done);
  void stop(const std::string& follower);
  /// 0: no limit.
  void limit(const std::string& follower, std::uint32_t rate_max_mib);
  [[nodiscard]] std::shared_ptr<const CopyTallies> tallies() const { return tallies_; }

 private:
  struct Link;
  struct Task;
  [[nodiscard]] store::WorkPool& pool_for(const CopyJob& job);
  /// Null: the follower has none.
  void publish_tally(const std::string& follower, const std::shared_ptr<copy::Meter>& meter);

  ClusterKeys& keys_;
  const std::vector<model::RemoteCluster> remotes_;
  std::map<std::string, std::shared_ptr<Link>> links_;  // by follower
  std::shared_ptr<const CopyTallies> tallies_ = std::make_shared<const CopyTallies>();
  std::map<std::pair<model::CopyStage, std::string>, store::WorkPool> pools_;  // by stage and tenant; "": shared
};

}  // namespace esaas::loop
