#pragma once
// Simulation: a whole installation in virtual time: the real controller with a log that crashes, the Mesos model, the
// model Elasticsearch, users, and faults. A seed decides everything, so a seed repeats everything.
//
//     Simulation simulation({.seed = 42});
//     const SimulationReport report = simulation.run();     // report.violations is empty when all held
//
// ## A run
//   1. active: users ask, faults happen
//   2. settling: no new wishes, everything whole; all operations must end and all clusters be as wanted, or hold by a
//   rule. With `leads_out`, clusters that stand still get help (way_out.h): only a delete must never be the only way on
//   3. quiet: nothing happens, so the log must not grow. Before that, two controllers fail over: no node may restart
//   4. teardown: every cluster is deleted; no task, no volume, no reservation may be left
//
// ## What is checked
// At each effect: effect_checks.h. At each durable event: ledger.h. At each start of a process: task_runner.h. At each
// recovery: controller_process.h. At each answer: workload.h. Every second: this file (no split brain).
// For writes: loss_checks.h. Scripted scenarios use the same parts step by step.

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "tests/simulation/controllers.h"
#include "tests/simulation/effect_checks.h"
#include "tests/simulation/elasticsearch_link.h"
#include "tests/simulation/faults.h"
#include "tests/simulation/hosted_controller.h"
#include "tests/simulation/journal.h"
#include "tests/simulation/ledger.h"
#include "tests/simulation/loss_checks.h"
#include "tests/simulation/mesos_link.h"
#include "tests/simulation/mesos_side.h"
#include "tests/simulation/model_elasticsearch.h"
#include "tests/simulation/model_proxies.h"
#include "tests/simulation/neighbours.h"
#include "tests/simulation/operators.h"
#include "tests/simulation/owners.h"
#include "tests/simulation/proxy_link.h"
#include "tests/simulation/replicated/flaw.h"
#include "tests/simulation/way_out.h"
#include "tests/simulation/workload.h"
#include "tests/store/memory_event_log.h"

namespace esaas::simulation {

class Feature;
class ReplicaFaults;
class ReplicaPair;

/// See control_run.h.
struct Control {
  Time from;
  const FaultTape* tape = nullptr;
  std::uint64_t variation = 0;
};

struct SimulationOptions {
  std::uint64_t seed = 1;
  Duration active = std::chrono::minutes{6};
  /// Long enough for whoever asked for what cannot start to see it.
  Duration retries_seen = std::chrono::minutes{45};
  /// Each wait that is too long lets the next operation of a queue begin, ten minutes after the one before.
  Duration settle_max = std::chrono::hours{8};
  Duration stands_still_after = std::chrono::minutes{17};  ///< above the period of reconciliation with Mesos
  Duration quiet = std::chrono::minutes{20};
  bool has_neighbours = false;  ///< neighbours.h: another installation, refused roles, agents taken down
  bool evacuates = false;       ///< operators have agents left by what runs there, and use them again
  bool leads_out = false;       ///< takes hours of virtual time for a cluster that stands still
  bool is_slow = false;         ///< each answer of Elasticsearch takes 20 s
  Duration recovery{};          ///< of each shard copy from another node; zero: about a second
  std::uint64_t agents = 0;     ///< 0: five to eight
  // ---- features/README.md ----
  bool has_drains = false;
  bool has_copies = false;
  bool has_security = false;
  bool has_companions = false;
  bool has_second_chance = false;
  bool has_isolation = false;
  bool has_lifecycle = false;
  bool has_campaigns = false;
  bool has_kubernetes = false;
  bool has_groups = false;
  bool has_gateways = false;  ///< so has every third seed
  bool verbose = false;
  bool is_replicated = false;  ///< two controllers on a model of Kafka
  Flaw flaw = Flaw::kNone;     ///< of those
  std::optional<Control> control = {};
};

/// With two controllers, and smaller, shorter lives: heartbeats make every second of virtual time cost something.
SimulationOptions replicated(SimulationOptions options = {});
/// With a longer active phase and a shorter quiet one, if clusters are to be copied or certificates to expire.
SimulationOptions with_time_for_features(SimulationOptions options);

struct SimulationReport {
  std::vector<std::string> violations;
  std::uint64_t events = 0;      ///< in the log
  std::uint64_t documents = 0;   ///< written
  std::uint64_t operations = 0;  ///< accepted
  std::uint64_t steps = 0;       ///< callbacks run
  Duration virtual_time{0};
  std::map<std::string, std::uint64_t> faults;
  std::map<std::string, std::uint64_t> replication;  ///< its faults, and what came of them
  std::map<std::string, std::uint64_t> event_counts;
  std::map<std::string, std::uint64_t> holds_at_the_end;  ///< of clusters that did not converge by themselves, by rule
  std::vector<std::string> notes;                         ///< the last ones
  std::optional<StalePrimary> stale_primary;
  FaultTape tape;  ///< only with a stale primary
  bool is_engines_loss = false;
  std::uint64_t ties = 0;    ///< see loss_checks.h
  std::uint64_t splits = 0;  ///< likewise
};

class Simulation {
 public:
  explicit Simulation(SimulationOptions options);
  ~Simulation();

  SimulationReport run();

  // ---- Step by step, for scripted scenarios; nobody acts unless told to ----
  void boot();
  void pass(Duration duration);
  /// Lets time pass until it is so; false when it is not within `limit`.
  bool until(const std::function<bool()>& is_so, Duration limit);
  [[nodiscard]] const state::FleetState& state() const { return ledger_.state(); }
  [[nodiscard]] bool settled() const;
  void check_settled();
  SimulationReport report() const;

  test::SimulationClock& clock() { return clock_; }
  Journal& journal() { return journal_; }
  const Ledger& ledger() const { return ledger_; }
  store::MemoryEventLog& log() { return log_; }
  ModelElasticsearch& elasticsearch() { return elasticsearch_; }
  ModelProxies& proxies() { return proxies_; }
  MesosSide& mesos() { return mesos_; }
  MesosLink& mesos_link() { return mesos_link_; }
  Controllers& process() { return *process_; }
  /// Precondition: it is replicated.
  ReplicaPair& pair() { return *pair_; }
  Workload& workload() { return workload_; }
  Surroundings& around() { return around_; }
  /// Decides each append of the log's writer from now on.
  void set_append_fault(std::function<AppendFault(const store::Batch&)> fault) { append_fault_ = std::move(fault); }

 private:
  [[nodiscard]] bool stands_still() const;
  [[nodiscard]] bool is_empty() const;
  static bool keeps_data(const state::Cluster& cluster);
  std::unique_ptr<Controllers> make_controllers();
  void check_call(const mesos::wire::scheduler::Call& call);
  void check_kill(const std::string& task);
  void check_event(const event::Event& event);
  void delete_until_empty();
  void watch();
  void run_control(const Control& control);
  void check_restarts();
  void check_allocation(const state::Cluster& cluster);
  void check_votes(const state::Cluster& cluster);
  void settle(Duration limit);
  void note_holds();
  bool correct_settings();
  void lead_out();
  void check_exits();
  void check_same_state();
  void check_failovers();
  void check_quiet();
  [[nodiscard]] bool is_rightly_kept(const state::Cluster& cluster, const model::Kept& kept) const;
  void check_places();
  void check_proxies();
  void check_ledger();
  void check_quotas();
  void check_empty();

  SimulationOptions options_;
  test::Prng prng_;
  test::SimulationClock clock_;
  Journal journal_{clock_};
  store::MemoryEventLog log_;
  Ledger ledger_{journal_};
  ModelElasticsearch elasticsearch_;
  ModelProxies proxies_;
  MesosSide mesos_;
  EffectChecks effects_{clock_, ledger_, elasticsearch_, proxies_, journal_};
  LossChecks losses_{clock_, ledger_, elasticsearch_, journal_};
  std::function<AppendFault(const store::Batch&)> append_fault_;
  Surroundings around_;
  ReplicaPair* pair_ = nullptr;  // the process, if it is replicated
  std::unique_ptr<Controllers> process_;
  std::unique_ptr<ReplicaFaults> replica_faults_;
  MesosLink mesos_link_;
  ElasticsearchLink elasticsearch_link_;
  ProxyLink proxy_link_;
  Workload workload_;
  Owners owners_;
  WayOut way_out_{workload_, elasticsearch_, journal_};
  Faults faults_;
  Operators operators_;
  Neighbours neighbours_;
  std::vector<std::unique_ptr<Feature>> features_;
  Time began_;
  Time settling_since_;
  std::uint64_t steps_ = 0;
  std::map<std::string, std::uint64_t> holds_at_the_end_;
};

}  // namespace esaas::simulation
