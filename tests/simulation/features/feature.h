#pragma once
// Feature: what one flag adds to a simulated life: people, faults and checks. It draws from a Prng of its own, so a
// seed without the flag keeps its life. One thread.

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>

#include "tests/simulation/controllers.h"
#include "tests/simulation/hosted_controller.h"
#include "tests/simulation/mesos_side.h"
#include "tests/simulation/workload.h"
#include "tests/support/prng.h"

namespace esaas::simulation {

/// The parts of a simulation. They outlive its features.
struct Installation {
  Surroundings& around;
  Controllers& process;
  Workload& workload;
  MesosSide& mesos;
  ModelElasticsearch& elasticsearch;
  ModelProxies& proxies;
};

class Feature {
 public:
  Feature(const Installation& installation, test::Prng prng)
      : installation_(installation),
        clock_(installation.around.clock),
        journal_(installation.around.journal),
        prng_(prng) {}
  virtual ~Feature() = default;

  /// Before the workload starts.
  virtual void shape(Appetite& /*appetite*/) const {}
  void start();
  /// The active phase is over: nothing new happens, and faults heal.
  void stop();
  /// An event that has become durable, before the ledger folds it.
  virtual void check(const event::Event& /*event*/) {}
  /// False while the controller still has something to do that the clusters' state does not show.
  [[nodiscard]] virtual bool is_settled() const { return true; }
  /// When everything has settled or stands still.
  virtual void check_at_rest() {}
  /// Adds the places for which something is held outside of Mesos.
  virtual void add_reserved(std::set<std::string>& /*places*/) const {}
  /// Before each attempt of the teardown.
  virtual void allow_deletes() {}

  /// What happened, by kind.
  [[nodiscard]] const std::map<std::string, std::uint64_t>& counts() const { return counts_; }

 protected:
  virtual void begin() = 0;
  virtual void end() {}

  /// Calls `act` after each pause, until `stop`.
  void repeat(Duration pause_min, Duration pause_max, std::function<void()> act);
  /// Notes it, and counts it by its first word.
  void happen(const std::string& what);
  [[nodiscard]] const state::FleetState& fleet() const { return installation_.around.ledger.state(); }
  /// Null when there is none.
  const state::Cluster* some_cluster();

  Installation installation_;
  test::SimulationClock& clock_;
  Journal& journal_;
  test::Prng prng_;
  std::map<std::string, std::uint64_t> counts_;

 private:
  bool active_ = false;
};

}  // namespace esaas::simulation
