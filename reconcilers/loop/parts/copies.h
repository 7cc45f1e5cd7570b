#pragma once
// Copies: starts the jobs that followers order, one at a time for each pair of clusters, and keeps what came of them.

#include <map>
#include <string>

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
  /// Something was appended about the cluster, which may be gone. Wakes its source and its followers.
  void changed(const std::string& name);

  [[nodiscard]] const reconcile::CopyReport* report_of(const std::string& follower) const;

 private:
  struct UnderWay {
    model::Following following;
    reconcile::CopyOrder order;
    Time began_at;
  };
  void start(const std::string& follower);

  Journal& journal_;
  ClusterSchedule& schedule_;
  Ports& ports_;
  std::map<std::string, UnderWay> under_way_;  // by follower
  std::map<std::string, reconcile::CopyReport> reports_;
};

}  // namespace esaas::loop
