#pragma once
// Checks that clients can read every acknowledged write: when a primary starts, when a volume is given up or destroyed,
// and at rest. A person's confirmation excuses the writes that only the volume in question had, and no others.
//
// Two exemptions are counted. One is for a copy that fell behind in a split (two_masters.h). The other: 2.x
// acknowledges a write that a dead replica has missed before the master records that. If the primary goes too before
// then, the copies tie. It is not exempt where the controller blocks writes: when all nodes were stopped to start
// again, or with action.write_consistency=all.

#include <set>
#include <string>

#include "tests/simulation/journal.h"
#include "tests/simulation/ledger.h"
#include "tests/simulation/model_elasticsearch.h"

namespace esaas::simulation {

class LossChecks {
 public:
  LossChecks(const test::SimulationClock& clock, const Ledger& ledger, ModelElasticsearch& elasticsearch,
             Journal& journal)
      : clock_(clock), ledger_(ledger), elasticsearch_(elasticsearch), journal_(journal) {}

  /// A durable event, before the ledger folds it.
  void check(const event::Event& event);
  /// Reports a stale primary that has started since the last call.
  void watch();
  void check_at_rest();

  [[nodiscard]] const std::optional<StalePrimary>& stale_primary() const { return stale_primary_; }
  [[nodiscard]] std::uint64_t ties() const { return ties_; }
  [[nodiscard]] std::uint64_t splits() const { return split_at_.size(); }

 private:
  [[nodiscard]] std::map<ShardKey, Documents> only_on(const state::Cluster& cluster, const std::string& volume,
                                                      std::set<std::string> others) const;
  void accept_loss(const state::Cluster& cluster, const std::string& volume);
  void check_spare(const state::Cluster& cluster, const std::string& volume, std::string_view fate);
  void check_readable(const state::Cluster& cluster);

  const test::SimulationClock& clock_;
  const Ledger& ledger_;
  ModelElasticsearch& elasticsearch_;
  Journal& journal_;
  std::optional<StalePrimary> stale_primary_;
  std::map<std::pair<std::string, std::string>, Time> all_stopped_at_;  // by cluster and node
  std::map<std::string, Time> split_at_;                                // when each cluster was last seen split
  std::uint64_t ties_ = 0;
};

}  // namespace esaas::simulation
