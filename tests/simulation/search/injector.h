#pragma once
// Lets the faults of a case strike at their steps, and notes which faults each step would allow.

#include <set>
#include <string>
#include <vector>

#include "tests/simulation/search/case.h"
#include "tests/simulation/simulation.h"

namespace esaas::simulation::search {

inline constexpr char kCluster[] = "c";

class Injector {
 public:
  Injector(Simulation& simulation, std::vector<Fault> faults) : simulation_(simulation), faults_(std::move(faults)) {}

  /// Steps count from here.
  void start();
  void stop();

  [[nodiscard]] const std::vector<Fault>& possible() const { return possible_; }
  /// When the last fault that ends by itself is over, and can have been noticed.
  [[nodiscard]] Time over_at() const { return over_at_; }
  [[nodiscard]] const std::set<std::string>& lost_agents() const { return lost_agents_; }
  /// A lost machine had a vote without which the others cannot elect a master.
  [[nodiscard]] bool has_lost_quorum() const { return has_lost_quorum_; }

 private:
  AppendFault at_append();
  void strike(const Fault& fault, const state::Cluster& cluster);
  void lose_machine(const state::Cluster& cluster, const model::Place& place);
  void evict(const std::string& node, int tries);
  void collect_pods(const std::string& machine);
  void end_after(Duration duration, std::function<void()> end);

  Simulation& simulation_;
  std::vector<Fault> faults_;
  std::vector<Fault> possible_;
  std::uint32_t step_ = 0;
  Time over_at_;
  std::set<std::string> lost_agents_;
  bool has_lost_quorum_ = false;
};

/// The name by which MesosSide knows the agent of a place.
std::string agent_of(Simulation& simulation, const model::Place& place);

}  // namespace esaas::simulation::search
