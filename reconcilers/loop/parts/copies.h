#pragma once
// Copies: starts the jobs that followers order, one at a time for each pair of clusters, and keeps what came of them.

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "core/gate/gate.h"
#include "reconcilers/loop/cluster_schedule.h"
#include "reconcilers/loop/parts/journal.h"
#include "reconcilers/loop/ports.h"

namespace esaas::loop {

class Copies {
 public:
  Copies(Journal& journal, ClusterSchedule& schedule, Ports& ports)
      : journal_(journal), schedule_(schedule), ports_(ports) {}

  void order(const std::string& follower, reconcile::CopyOrder order, Time now);
  /// What came of Ports::copy_start.
  void answered(const std::string& follower, Result<reconcile::CopyResult> result, Time now);
  /// Logs that the follower's job is about to delete an index, and answers when that is durable. Refused when the job
  /// is no longer that of the follower's stage, as after a forced switch.
  void permit_drop(const std::string& follower, const IndexDrop& drop, std::function<void(Result<gate::Permit>)> answer,
                   Time now);
  /// Something was appended about the cluster, which may be gone. Wakes its source and its followers.
  void changed(const std::string& name);

  [[nodiscard]] const reconcile::CopyReport* report_of(const std::string& follower) const;
  /// Of each follower that is known to have been complete: it has all that its source acknowledged before then.
  [[nodiscard]] std::shared_ptr<const std::map<std::string, Time>> complete_times() const;

 private:
  struct UnderWay {
    model::Following following;
    reconcile::CopyOrder order;
    Time began_at;
    Time sampled_at;
    std::uint64_t bytes_read;  // at that time
  };
  void sample(const std::string& follower, UnderWay& job, Time now);
  void start(const std::string& follower);
  void change_limit(const std::string& follower, UnderWay& job, std::uint32_t rate_max_mib);

  Journal& journal_;
  ClusterSchedule& schedule_;
  Ports& ports_;
  std::map<std::string, UnderWay> under_way_;  // by follower
  std::map<std::string, reconcile::CopyReport> reports_;
  std::map<std::string, std::shared_ptr<copy::Meter>> meters_;
  std::map<std::string, std::uint64_t> marked_;  // by follower: the stage in which its source was marked
  mutable std::shared_ptr<const std::map<std::string, Time>> complete_times_;  // null: to be made anew
};

}  // namespace esaas::loop
