#include "tests/simulation/search/trial.h"

#include <algorithm>

#include "core/model/platforms.h"
#include "core/model/rule_ids.h"
#include "core/state/kept.h"
#include "core/state/node_facts.h"
#include "tests/simulation/control_run.h"
#include "tests/simulation/features/groups.h"
#include "tests/simulation/kubernetes/model_kubernetes.h"
#include "tests/simulation/lacks.h"
#include "tests/simulation/search/injector.h"
#include "tests/simulation/search/old_cluster.h"
#include "tests/store/log_fixture.h"

namespace esaas::simulation::search {
namespace {

using namespace std::chrono_literals;

constexpr std::uint32_t kShards = 3;
constexpr Duration kLongRecovery = 12min;

/// In the order in which they are asked for.
std::vector<model::Request> requests_of(const Scenario& scenario) {
  std::vector<model::Request> requests(1);
  model::Request& request = requests.front();
  switch (scenario.change) {
    case Change::kScaleOut:
    case Change::kScaleIn:
      request.mutable_scale()->set_group("node");
      request.mutable_scale()->set_count(scenario.change == Change::kScaleOut ? scenario.data_nodes + 1
                                                                              : scenario.data_nodes - 1);
      break;
    case Change::kRestart: request.mutable_restart(); break;
    case Change::kRecover: request.mutable_restart()->set_node("node-0"); break;
    case Change::kFullRestart:
      request.mutable_restart()->set_full(true);
      request.mutable_restart()->set_confirm(kCluster);
      break;
    case Change::kUpgrade:
      request.mutable_upgrade()->set_version(scenario.version == "2.3.3" ? "5.6.16" : "7.17.28");
      request.mutable_upgrade()->set_confirm(kCluster);
      break;
    case Change::kGrow:
    case Change::kReplace:
      request.mutable_resize()->set_group("node");
      request.mutable_resize()->mutable_resources()->set_disk_mib(scenario.change == Change::kGrow ? 4096 : 1024);
      break;
    case Change::kMove: request.mutable_move()->set_platform(scenario.is_on_kubernetes ? "mesos" : "kube"); break;
    case Change::kTakeOver:
      request.mutable_move()->set_platform("mesos");
      requests.emplace_back().mutable_move()->set_platform("outside");
      break;
    case Change::kSuspend:
      request.mutable_suspend();
      requests.emplace_back().mutable_resume();
      break;
    case Change::kUndelete:
      request.mutable_delete_()->set_confirm(kCluster);
      request.mutable_delete_()->set_keep_s(86'400);
      requests.emplace_back().mutable_undelete();
      break;
    case Change::kRename:
    case Change::kMasters:
    case Change::kDisks:
    case Change::kEvacuate:
    case Change::kOutage:
    case Change::kDrain: return {};
  }
  return requests;
}

bool is_by_definition(Change change) { return change >= Change::kRename; }

void edit_groups(const Scenario& scenario, model::ClusterSpec& spec) {
  model::NodeGroup& nodes = *spec.mutable_node_groups(0);
  if (scenario.change == Change::kDisks) return nodes.set_disk_type(scenario.is_on_kubernetes ? "network" : "path");
  nodes.set_name("next");
  if (scenario.change == Change::kRename) return;
  if (scenario.has_own_master) {
    nodes.add_roles(model::NODE_ROLE_MASTER);
    spec.mutable_node_groups()->RemoveLast();
  } else {
    nodes.mutable_roles()->RemoveLast();
    add_group(spec, "master", scenario.data_nodes == 3 ? 3 : 1, {model::NODE_ROLE_MASTER});
  }
}

class Trial {
 public:
  Trial(const Case& one, const SimulationOptions& options)
      : case_(one), simulation_(options), injector_(simulation_, one.faults) {}

  SimulationReport run(Outcome& outcome, const std::string& log_folder) {
    create_cluster();
    if (is_sound()) {
      create_indices();
      injector_.start();
      change();
      injector_.stop();
    }
    if (is_sound()) ending_ == Ending::kQuorumLost ? delete_cluster() : simulation_.check_settled();
    outcome = {ending_, {}, injector_.possible()};
    if (!log_folder.empty()) {
      const auto fixture = store::testing::capture(simulation_.log());
      const auto saved = fixture ? store::testing::save(*fixture, log_folder) : std::unexpected(fixture.error());
      if (!saved) simulation_.journal().violate(saved.error().detail);
    }
    return simulation_.report();
  }

  /// In place of `run`.
  Time time_of_first_stop() {
    create_cluster();
    create_indices();
    std::optional<Time> stopped_at;
    simulation_.elasticsearch().on_member_end([&] { stopped_at = simulation_.clock().now(); });
    simulation_.workload().ask(kCluster, requests_of(case_.scenario).front());
    simulation_.until([&] { return stopped_at.has_value(); }, 30min);
    return stopped_at.value();
  }

  void change_indices_at(Time moment) {
    simulation_.clock().at(moment, [this] {
      if (engine() == nullptr || !engine()->open_index("archive"))
        return change_indices_at(simulation_.clock().now() + 1s);
      simulation_.journal().note("the owner opens one index and creates another");
      IndexMetadata settings;
      settings.shards = kShards;
      engine()->create_index("more", settings);
    });
  }

 private:
  [[nodiscard]] const state::Cluster& cluster() const { return *simulation_.state().find_cluster(kCluster); }
  ElectedCluster* engine() { return simulation_.elasticsearch().led_cluster(kCluster); }
  bool is_sound() { return simulation_.journal().violations().empty(); }

  void create_cluster() {
    const Scenario& scenario = case_.scenario;
    simulation_.around().platforms.default_name = scenario.is_on_kubernetes ? "kube" : "mesos";
    // Only these can grow. The others are lost with their machine.
    simulation_.around().kubernetes_options.storage_class = scenario.change == Change::kGrow ? "network" : "local";
    if (scenario.is_on_kubernetes && is_by_definition(scenario.change))
      simulation_.around().kubernetes->add_machines(6);
    simulation_.boot();
    simulation_.workload().ask(command::CreateTenant{"team"});
    simulation_.pass(1s);
    model::Request request;
    request.mutable_create()->set_name(kCluster);
    request.mutable_create()->set_tenant("team");
    model::ClusterSpec& spec = *request.mutable_create()->mutable_spec();
    spec.set_version(scenario.version);
    model::NodeGroup& nodes = *add_group(spec, "node", scenario.data_nodes, {model::NODE_ROLE_DATA});
    nodes.mutable_resources()->set_disk_mib(2048);
    if (scenario.writes_to_all_copies) {
      nodes.add_settings()->set_key("action.write_consistency");
      nodes.mutable_settings(0)->set_value("all");
    }
    (scenario.has_own_master ? *add_group(spec, "master", 1, {}) : nodes).add_roles(model::NODE_ROLE_MASTER);
    if (scenario.change == Change::kTakeOver) {
      old_cluster_.emplace(simulation_, scenario).start();
      simulation_.pass(30s);
      request.mutable_create()->mutable_origin()->set_url(kOutsideUrl);
      request.mutable_create()->mutable_origin()->set_cluster_name(kCluster);
    }
    simulation_.workload().ask(kCluster, std::move(request));
    if (!simulation_.until([&] { return simulation_.settled() && engine() != nullptr; }, 5min))
      simulation_.journal().violate("the cluster is not created");
  }

  /// An index without replicas shows a drain that ends early, but would hide what happens to a cluster that is not red.
  void create_indices() {
    const Scenario& scenario = case_.scenario;
    IndexMetadata settings;
    settings.shards = kShards;
    if (scenario.change != Change::kScaleIn || scenario.data_nodes > 2) engine()->create_index("books", settings);
    if (scenario.has_unseen_indices) engine()->create_index("archive", settings);
    settings.replicas = 0;
    if (scenario.change == Change::kScaleIn || scenario.change == Change::kEvacuate)
      engine()->create_index("more", settings);
    simulation_.elasticsearch().on_member_end([this] { write(); });
    simulation_.until([&] { return engine()->health().initializing_shards() == 0; }, 1h);
    keep_writing();
    simulation_.pass(12s);
    if (scenario.has_unseen_indices) engine()->close_index("archive");
  }

  void write() {
    for (const char* index : {"books", "more", "archive"}) {
      if (engine() == nullptr || !engine()->metadata().indices.contains(index)) continue;
      for (std::uint32_t shard = 0; shard < kShards; ++shard)
        simulation_.elasticsearch().write_document(kCluster, index);
    }
  }

  void keep_writing() {
    write();
    simulation_.clock().after(700ms, [this] { keep_writing(); });
  }

  void change_definition() {
    model::Definition defined;
    const auto define = redefine(simulation_.state(), kCluster, [&](model::Definition& wanted) {
      edit_groups(case_.scenario, *wanted.mutable_spec());
      defined = wanted;
    });
    simulation_.workload().ask(define.value());
    reach([&] { return simulation_.workload().unanswered() == 0 && simulation_.state().operations.empty(); });
    if (!is_sound() || ending_ == Ending::kQuorumLost || is_cancelled()) return;
    if (!redefine(simulation_.state(), kCluster, [&](auto& wanted) { wanted = defined; }).value().steps.empty())
      simulation_.journal().violate("the cluster is not as defined");
  }

  [[nodiscard]] bool is_cancelled() const {
    return std::ranges::count(case_.faults, FaultKind::kCancel, &Fault::kind) > 0;
  }

  void change() {
    if (is_by_definition(case_.scenario.change)) change_definition();
    if (case_.scenario.change == Change::kDrain)
      case_.scenario.is_on_kubernetes ? patch_two_machines() : drain_two_agents();
    if (case_.scenario.change == Change::kOutage) crash_all_nodes();
    if (case_.scenario.change == Change::kEvacuate) {
      evacuated_ = cluster().nodes(0).place().agent_id();
      simulation_.workload().ask(command::EvacuateAgent{evacuated_, "service"});
    }
    for (model::Request& request : requests_of(case_.scenario)) {
      const std::string key = simulation_.workload().ask(kCluster, std::move(request));
      reach([&] { return simulation_.workload().unanswered() == 0 && simulation_.state().operations.empty(); });
      const auto status = simulation_.ledger().outcome_of(simulation_.workload().operation_of(key));
      if (is_sound() && ending_ != Ending::kQuorumLost && !is_cancelled() &&
          status != model::OPERATION_STATUS_SUCCEEDED)
        simulation_.journal().violate("the operation does not succeed: " + simulation_.workload().refusal_of(key));
      if (old_cluster_ && is_sound() && ending_ != Ending::kQuorumLost) {
        reach([&] { return is_at_rest(); });
        old_cluster_->check_at_rest();
      }
    }
    reach([&] { return is_at_rest(); });
  }

  /// The first node misses writes, and the controller has no chance to react.
  void crash_all_nodes() {
    for (const auto& [id, process] : simulation_.elasticsearch().processes())
      simulation_.around().elasticsearch->freeze(process, 1s);
    simulation_.mesos().runner().crash_process(state::find_node(cluster(), "node-0")->task().task_id());
    simulation_.pass(800ms);
    for (const state::Node& node : cluster().nodes()) simulation_.mesos().runner().crash_process(node.task().task_id());
    simulation_.pass(1s);
  }

  void drain_two_agents() {
    MesosSide& mesos = simulation_.mesos();
    const std::array agents{agent_of(simulation_, cluster().nodes(0).place()),
                            agent_of(simulation_, cluster().nodes(1).place())};
    for (const auto step : {&MesosSide::drain_agent, &MesosSide::reactivate_agent}) {
      for (const std::string& agent : agents) {
        if (std::ranges::count(mesos.agent_names(), agent) > 0) (mesos.*step)(agent);
        simulation_.pass(step == &MesosSide::drain_agent ? 1s : 20s);
      }
    }
  }

  bool drain(const std::string& machine) {
    ModelKubernetes& kubernetes = *simulation_.around().kubernetes;
    for (const Time limit = simulation_.clock().now() + 3min; simulation_.clock().now() < limit;) {
      kubernetes.evict_pods_on(machine);
      if (simulation_.until([&] { return !kubernetes.has_pod_on(machine); }, 5s)) return true;
    }
    return false;
  }

  /// As `kubectl drain` and `kubectl uncordon` do, while no machine is spare. Without faults the nodes stay where they
  /// are.
  void patch_two_machines() {
    ModelKubernetes& kubernetes = *simulation_.around().kubernetes;
    const auto places = cluster().nodes();
    std::vector<std::string> spare = kubernetes.api.all(Kind::kMachine);
    for (const state::Node& node : places) std::erase(spare, path_of(Kind::kMachine, {}, node.place().hostname()));
    for (const std::string& machine : spare) kubernetes.cordon(machine, true);
    for (const state::Node& node : {places[0], places[1]}) {
      const std::string machine = path_of(Kind::kMachine, {}, node.place().hostname());
      kubernetes.cordon(machine, true);
      const bool is_drained = drain(node.place().hostname());
      if (!is_drained && case_.faults.empty())
        simulation_.journal().violate("the drain of " + machine + " does not end");
      simulation_.pass(90s);
      kubernetes.cordon(machine, false);
    }
    for (const std::string& machine : spare) kubernetes.cordon(machine, false);
    const auto volume = [](const state::Node& node) { return node.place().volume_id(); };
    if (case_.faults.empty() && !std::ranges::equal(places, cluster().nodes(), {}, volume, volume))
      simulation_.journal().violate("a node is replaced for a drain");
  }

  bool is_at_rest() {
    // With slow answers, a request and the next one that undoes it may still be on their way.
    const Duration in_flight = case_.scenario.has_unseen_indices ? 40s : 0s;
    if (simulation_.clock().now() < injector_.over_at() + in_flight || !simulation_.settled()) return false;
    const auto must_move = [&](const state::Node& node) {
      const std::string& agent = node.place().agent_id();
      return (!agent.empty() && agent == evacuated_) || injector_.lost_agents().contains(agent);
    };
    for (const model::Kept& kept : cluster().kept().items()) {
      if (!cluster().has_metadata_lost_seq() && from_us(kept.until_at_us()) <= simulation_.clock().now() &&
          !injector_.lost_agents().contains(kept.volume().agent_id()))
        return false;
    }
    if (std::ranges::any_of(cluster().nodes(), must_move)) return false;
    if (engine() != nullptr && !std::ranges::all_of(cluster().requests(), &state::ElasticsearchRequest::answered))
      return false;
    return cluster().phase() != state::CLUSTER_PHASE_RUNNING ||
           (engine() != nullptr && !engine()->is_read_only() &&
            engine()->health().status() != model::HEALTH_STATUS_RED);
  }

  /// Only a lost machine, or a cancel that leaves too few nodes for the replicas, may need a person.
  void reach(const std::function<bool()>& goal) {
    const Time limit = simulation_.clock().now() + (case_.scenario.change == Change::kRecover ? 3h : 30min);
    while (ending_ != Ending::kQuorumLost && !simulation_.until(goal, 5s) && is_sound()) {
      const Time now = simulation_.clock().now();
      const Duration idle = now - std::max(simulation_.ledger().newest_at(), injector_.over_at());
      if (!injector_.lost_agents().empty() && idle > 10s) take_exits();
      if (idle > 10s && engine() != nullptr &&
          std::ranges::count(cluster().holds(), rule::kTooFewNodesForReplicas, &state::Hold::rule) > 0) {
        ending_ = Ending::kGoalAfterExit;
        engine()->set_replicas("books", 0);
      }
      if (injector_.has_lost_quorum() && idle > 70s && !has_all_members()) ending_ = Ending::kQuorumLost;
      if (now < limit) continue;
      std::string rules;
      for (const state::Hold& hold : cluster().holds()) rules += " " + hold.rule();
      simulation_.journal().violate("no way leads on from" + rules + ": " + lack_of(cluster()));
    }
  }

  bool has_all_members() {
    return engine() != nullptr && engine()->members().size() == simulation_.elasticsearch().processes().size();
  }

  void take_exits() {
    // A volume that can change its machine still needs one in its zone.
    if (ending_ == Ending::kGoal && case_.scenario.is_on_kubernetes) simulation_.around().kubernetes->add_machines(3);
    ending_ = Ending::kGoalAfterExit;
    for (const state::Node& node : cluster().nodes()) {
      if (injector_.lost_agents().contains(node.place().agent_id())) {
        simulation_.workload().ask(command::DeclareLost{.agent = node.place().agent_id(), .reason = "broken"});
        if (node.place().roams()) simulation_.around().kubernetes->fence(node.place().hostname());
      }
      const model::Kept* kept = state::find_kept(cluster(), node.kept_volume());
      if (kept == nullptr || !injector_.lost_agents().contains(kept->volume().agent_id())) continue;
      model::Request request;
      request.mutable_purge_kept()->set_name(kept->name());
      request.mutable_purge_kept()->set_confirm(kCluster);
      simulation_.workload().ask(kCluster, std::move(request));
    }
    // An index that has lost a shard is restored from a snapshot or deleted.
    for (const auto& [key, shard] : simulation_.elasticsearch().writes(kCluster).shards()) {
      if (!shard.is_given_up || !has_all_members()) continue;
      if (!engine()->routing().contains(key) || active_primary(engine()->routing().at(key)) == nullptr)
        simulation_.elasticsearch().delete_index(*engine(), key.index);
    }
  }

  void delete_cluster() {
    if (!simulation_.until([&] { return !cluster().holds().empty(); }, 15min))
      return simulation_.journal().violate("no hold explains the lost quorum");
    if (old_cluster_) return;  // only its owner can end its old nodes
    simulation_.workload().delete_all();
    if (!simulation_.until([&] { return simulation_.state().clusters.empty(); }, 15min))
      simulation_.journal().violate("the cluster cannot be deleted");
  }

  const Case& case_;
  Simulation simulation_;
  Injector injector_;
  std::optional<OldCluster> old_cluster_;
  std::string evacuated_;  // an agent's id
  Ending ending_ = Ending::kGoal;
};

}  // namespace

Outcome run_case(const Case& one, bool verbose, const std::string& log_folder) {
  const Scenario& scenario = one.scenario;
  SimulationOptions options{.seed = 4,
                            .is_slow = scenario.has_unseen_indices,
                            .recovery = scenario.change == Change::kRecover ? kLongRecovery : Duration{},
                            .agents = is_by_definition(scenario.change) ? 11U : 6U,
                            .has_kubernetes = scenario.is_on_kubernetes || scenario.change == Change::kMove};
  std::optional<Time> first_stop;
  if (scenario.has_unseen_indices) first_stop = Trial(one, options).time_of_first_stop();
  options.verbose = verbose;
  Outcome outcome;
  const auto run = [&](const SimulationOptions& given) {
    Outcome of_control;
    Trial trial(one, given);
    if (first_stop) trial.change_indices_at(*first_stop - 8s);
    return trial.run(given.control ? of_control : outcome, given.control ? "" : log_folder);
  };
  // An outage does defeat 2.x, but the way in which the controller starts the nodes must prevent that.
  const bool has_no_excuse = scenario.change == Change::kOutage && one.faults.size() <= 1;
  const SimulationReport report = has_no_excuse ? run(options) : run_with_control(options, run);
  if (report.ties > 0) outcome.ending = Ending::kTie;
  if (report.is_engines_loss) outcome.ending = Ending::kEnginesLoss;
  if (report.violations.empty()) return outcome;
  outcome.ending = Ending::kFailed;
  outcome.violation = report.violations.front();
  return outcome;
}

}  // namespace esaas::simulation::search
