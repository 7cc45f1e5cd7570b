#pragma once
// A cluster that runs without ESaaS, and its owner, who does what the controller says and nothing else. A supervisor
// starts each node again that is not disabled, and only masters are ever disabled.

#include <map>
#include <string>

#include "tests/simulation/search/case.h"
#include "tests/simulation/simulation.h"

namespace esaas::simulation::search {

class OldCluster {
 public:
  OldCluster(Simulation& simulation, const Scenario& scenario);

  void start();
  /// Former nodes have no shard, and a cluster that was given back has no setting of the controller but its quorum.
  void check_at_rest();

 private:
  struct Node {
    ElasticsearchLaunch launch;
    bool is_enabled = true;
    bool is_empty = false;
    bool was_stopped = false;  ///< since it was last in use
    bool was_asked_for = false;
  };

  void add(const std::string& name, const Scenario& scenario, bool is_master, bool holds_data);
  void tend();
  void follow(const state::Cluster& cluster, const state::Hold& hold);
  void stop(const std::string& name, bool disables);
  void bring_one_back(const state::Cluster& cluster, const state::Node& own);
  [[nodiscard]] bool runs(const std::string& name) const;

  Simulation& simulation_;
  std::map<std::string, Node> nodes_;
};

}  // namespace esaas::simulation::search
