#include "tests/simulation/kubernetes/on_kubernetes.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/json_reading.h"
#include "core/model/rule_ids.h"
#include "core/state/isolation.h"
#include "core/state/kept.h"
#include "core/state/node_facts.h"
#include "core/state/platforms.h"
#include "core/state/service_names.h"
#include "reconcilers/loop/intent_parts.h"
#include "reconcilers/plan/facts/votes.h"
#include "tests/simulation/kubernetes/model_scheduler.h"
#include "tests/simulation/kubernetes/pod_launch.h"
#include "tests/simulation/lacks.h"

namespace esaas::simulation {
namespace {

namespace json = boost::json;
using std::chrono::seconds;

constexpr char kName[] = "kube";

}  // namespace

OnKubernetes::OnKubernetes(const Installation& installation, test::Prng prng)
    : Feature(installation, prng),
      model_(clock_, prng_.fork(), installation.mesos.runner(), installation.elasticsearch, journal_,
             prng_.between(5, 8)) {
  Surroundings& around = installation_.around;
  around.kubernetes = &model_;
  around.kubernetes_options = {.name = kName,
                               .image = "base",
                               .storage_class = prng_.chance(1, 2) ? "network" : "local",
                               .snapshot_storage_class = "network"};
  around.kubernetes_options.drain_s = 100;  // some cordons last longer
  around.platforms.scheduled = {{kName, true, {std::string(model::kMesos)}}};
  if (prng_.chance(3, 4)) around.platforms.default_name = kName;
  model_.check_kill = [this](const std::string& task_id) { check_kill(task_id); };
  model_.check_destruction = [this](const std::string& data) { check_destruction(data); };
}

void OnKubernetes::begin() {
  model_.is_rough = prng_.chance(2, 3);
  model_.api.set_page_size(prng_.chance(1, 3) ? 4 : 500);
  repeat(seconds{20}, seconds{120}, [this] { move(); });
  repeat(seconds{5}, seconds{50}, [this] { disturb(); });
  keep_house();
}

void OnKubernetes::end() {
  model_.is_rough = false;
  for (const std::string& machine : model_.api.all(Kind::kMachine)) {
    model_.cordon(machine, false);
    model_.mark_for_removal(machine, false);
    if (!is_ready(model_.api.get(machine))) model_.set_reporting(machine, true);
  }
}

void OnKubernetes::keep_house() {
  constexpr std::uint64_t kChangesMax = 2000;
  const std::uint64_t revision = model_.api.revision();
  if (revision - std::exchange(revision_before_, revision) > kChangesMax)
    journal_.violate("objects are changed again and again");
  model_.api.send_bookmarks();
  if (prng_.chance(1, 3)) model_.api.compact();
  clock_.after(seconds{60}, [this] { keep_house(); });
}

void OnKubernetes::move() {
  const state::Cluster* cluster = some_cluster();
  if (cluster == nullptr) return;
  model::Request request;
  model::MoveCluster& wish = *request.mutable_move();
  if (prng_.chance(5, 6)) wish.set_platform(cluster->spec().has_platform() ? std::string(model::kMesos) : kName);
  wish.set_release_proxies(wish.platform().empty() || prng_.chance(1, 2));
  if (prng_.chance(1, 5)) request.set_rehearsal(model::REHEARSAL_ONLY);
  installation_.workload.ask(cluster->name(), std::move(request));
}

void OnKubernetes::disturb() {
  switch (prng_.below(13)) {
    case 0: return lose_api_server();
    case 1: return lose_machine(true);
    case 2: return lose_machine(false);
    case 3:
    case 4: return cordon();
    case 5:
    case 6: return delete_one(Kind::kPod);
    case 7: return delete_one(Kind::kClaim);
    case 8: return delete_one(prng_.chance(1, 2) ? Kind::kService : Kind::kQuota);
    case 9: return delete_one(prng_.chance(1, 2) ? Kind::kNamespace : Kind::kPolicy);
    case 10: return check_budgets();
    case 11: return prng_.chance(1, 2) ? edit_service() : delete_one(Kind::kSecret);
    default:
      happen("watches_broken");
      ++model_.epoch;
      clock_.after(seconds{3}, [this] { model_.api.compact(); });
  }
}

void OnKubernetes::delete_one(Kind kind) {
  const std::vector<std::string> paths = model_.api.all(kind);
  if (paths.empty() || !model_.is_api_up) return;
  const std::string& path = prng_.pick(paths);
  happen(fmt::format("{}_deleted {}", names_of(kind).plural, path));
  if (kind == Kind::kPod) {
    installation_.elasticsearch.record_drain(
        text_at(model_.api.get(path), {"metadata", "annotations", kubernetes::kTaskAnnotation}));
  }
  model_.api.serve({"DELETE", path});
}

void OnKubernetes::edit_service() {
  const std::vector<std::string> paths = model_.api.all(Kind::kService);
  if (paths.empty()) return;
  const std::string& path = prng_.pick(paths);
  happen("service_edited " + path);
  model_.api.patch(path, {{"spec", json::object{{"selector", json::object{{"app", "other"}}}}}});
}

void OnKubernetes::lose_api_server() {
  if (!std::exchange(model_.is_api_up, false)) return;
  happen("api_server_away");
  ++model_.epoch;
  clock_.after(prng_.between(seconds{1}, seconds{60}), [this] { model_.is_api_up = true; });
}

void OnKubernetes::lose_machine(bool its_processes_too) {
  const std::string machine = prng_.pick(model_.api.all(Kind::kMachine));
  if (!is_ready(model_.api.get(machine))) return;
  happen((its_processes_too ? "machine_down " : "machine_silent ") + machine);
  model_.set_reporting(machine, false);
  if (its_processes_too) model_.kill_processes_on(machine);
  clock_.after(prng_.between(seconds{1}, seconds{100}), [this, machine] { model_.set_reporting(machine, true); });
}

void OnKubernetes::cordon() {
  const std::string machine = prng_.pick(model_.api.all(Kind::kMachine));
  const bool is_autoscaler = prng_.chance(1, 4);
  const auto mark = is_autoscaler ? &ModelKubernetes::mark_for_removal : &ModelKubernetes::cordon;
  happen((is_autoscaler ? "tainted " : "cordoned ") + machine);
  (model_.*mark)(machine, true);
  if (prng_.chance(2, 3)) model_.evict_pods_on(machine.substr(machine.rfind('/') + 1));
  clock_.after(prng_.between(seconds{5}, seconds{150}), [this, machine, mark] { (model_.*mark)(machine, false); });
}

void OnKubernetes::check(const event::Event& event) {
  constexpr std::uint64_t kNodesMax = 500;
  if (event.has_node_added() && ++counts_["nodes_added"] == kNodesMax)
    journal_.violate("nodes are added again and again");
  if (event.evacuation_began().downtime().follows_cordon()) ++counts_["stopped_for_cordon"];
  if (event.has_mesos_operation_changed() &&
      !model::platform_kind_at(event.mesos_operation_changed().agent_id()).makes_offers)
    journal_.violate("an event of Mesos is logged for Kubernetes");
  if (event.task_status_changed().has_restarts()) ++counts_["restarted_by_kubelet"];
  if (event.node_restart_began().why().contains("evicted")) ++counts_["evicted_by_drain"];
  check_words(event);
  if (event.operation_finished().detail().starts_with("Connections open")) ++counts_["networks_tried"];
  const bool is_probe = event.has_rehearsal_intended() && event.rehearsal_intended().group().empty();
  if (is_probe && ++probes_[event.operation_id()] > 2) journal_.violate("probes are started again and again");
}

/// Kubernetes makes no offers, and nothing that is said about it names Mesos.
void OnKubernetes::check_words(const event::Event& event) {
  const state::Cluster* cluster = fleet().find_cluster(event.cluster());
  if (cluster == nullptr || state::platforms_of(*cluster).contains(model::kMesos)) return;
  const std::string* offer_id = loop::offer_id_of(event);
  if (offer_id != nullptr && !offer_id->empty()) journal_.violate("an offer is used on Kubernetes");
  if (event.hold_began().why().contains("Mesos")) journal_.violate("a hold says Mesos: " + event.hold_began().why());
}

/// Kubernetes is whole again. Only constraints, or more nodes than machines, can leave a node without one.
void OnKubernetes::check_waits(const state::Cluster& cluster) {
  const bool has_constraints =
      std::ranges::any_of(cluster.spec().node_groups(), [](const auto& group) { return !group.constraints().empty(); });
  for (const state::Hold& hold : cluster.holds()) {
    const state::Node* node = state::find_node(cluster, hold.node());
    if (node == nullptr || model::platform_kind(node->place()).makes_offers) continue;
    const bool may_lack_machine =
        has_constraints || std::cmp_greater(cluster.nodes_size(), model_.api.all(Kind::kMachine).size());
    if (hold.rule() == rule::kWaitsForPlatform || (hold.rule() == rule::kWaitsForOffer && !may_lack_machine))
      journal_.violate(fmt::format("{} of {} waits for ever: {}", hold.node(), cluster.name(), hold.why()));
  }
}

void OnKubernetes::check_kill(const std::string& task_id) {
  if (installation_.around.ledger.kill_intended(task_id)) return installation_.around.check_kill(task_id);
  const state::Cluster* cluster = fleet().find_cluster(kubernetes::cluster_of(task_id));
  const state::Node* node = cluster == nullptr ? nullptr : state::find_node_by_task(*cluster, task_id);
  if (node != nullptr && state::may_run(*node) && state::is_reserved(*node))
    journal_.violate("the Pod of task " + task_id + " is deleted without an intent");
}

void OnKubernetes::check_destruction(const std::string& data) {
  const state::Cluster* cluster = fleet().find_cluster(kubernetes::cluster_of(data));
  if (cluster == nullptr ||
      std::ranges::count(fleet().head.orphan_releases(), data, &state::OrphanRelease::volume_id) > 0)
    return;
  const auto has_it = [&](const state::Node& node) {
    return state::is_reserved(node) && node.place().volume_id() == data;
  };
  const model::Kept* kept = state::find_kept(*cluster, data);
  if (std::ranges::any_of(cluster->nodes(), has_it) || (kept != nullptr && kept->purge_seq() == 0))
    journal_.violate("volume " + data + " is destroyed without a release");
}

/// A budget may allow an eviction only from 7 on, and only while all other Pods of the cluster's nodes are ready.
void OnKubernetes::check_budgets() {
  const std::vector<std::string> pods = model_.api.all(Kind::kPod);
  for (const std::string& path : model_.api.all(Kind::kBudget)) {
    const json::value& budget = model_.api.get(path);
    const auto healthy = std::ranges::count_if(pods, [&](const std::string& one) {
      const json::value& pod = model_.api.get(one);
      return matches(json_at(budget, {"spec", "selector"}), pod) && is_ready(pod) && !is_deleted(pod);
    });
    ++counts_["eviction_asked"];
    const auto allowed = healthy - static_cast<std::int64_t>(number_at(budget, {"spec", "minAvailable"}));
    const state::Cluster* cluster = fleet().find_cluster(string_at(budget, {"metadata", "name"}));
    if (allowed < 1 || cluster == nullptr) continue;
    ++counts_["eviction_allowed"];
    if (allowed > 1) journal_.violate(path + " would allow two evictions");
    if (!reconcile::keeps_voting_configuration(cluster->spec().version()))
      journal_.violate(path + " would allow an eviction that nobody has prepared");
    const auto has_ready_pod = [&](const state::Node& node) {
      return !node.ever_joined() || node.removing() || !state::is_reserved(node) ||
             model::platform_of(node.place()) != kName ||
             is_ready(
                 model_.api.get(path_beside(budget, Kind::kPod, kubernetes::object_name(node.place().volume_id()))));
    };
    if (!std::ranges::all_of(cluster->nodes(), has_ready_pod))
      journal_.violate(path + " would allow a second disruption");
  }
}

void OnKubernetes::add_reserved(std::set<std::string>& places) const {
  for (const Kind kind : {Kind::kService, Kind::kClaim, Kind::kPod, Kind::kVolume, Kind::kSecret}) {
    for (const std::string& path : model_.api.all(kind)) {
      const std::string place =
          text_at(model_.api.get(path),
                  {"metadata", "annotations", kind == Kind::kVolume ? kDataAnnotation : kubernetes::kPlaceAnnotation});
      const bool is_collected =
          kind == Kind::kSecret && !array_at(model_.api.get(path), {"metadata", "ownerReferences"}).empty();
      // With a dot at an end: a tenant's folder of snapshots, or a cluster's own Service.
      if (!is_collected && !place.starts_with('.') && !place.ends_with('.')) places.insert(place);
    }
  }
}

void OnKubernetes::check_objects(const state::Cluster& cluster) {
  const std::string space = model::namespace_of("esaas", state::unshared_tenant_name(cluster));
  for (const state::Node& node : cluster.nodes()) {
    if (model::platform_kind(node.place()).makes_offers) continue;
    ++counts_["pod_at_rest"];
    const std::string name = kubernetes::object_name(node.place().volume_id());
    const json::value& pod = model_.api.get(path_of(Kind::kPod, space, name));
    if (string_at(pod, {"spec", "nodeName"}) != node.place().hostname() ||
        string_at(model_.api.get(path_of(Kind::kService, space, name)), {"spec", "clusterIP"}) !=
            node.place().address())
      journal_.violate(node.name() + " of " + cluster.name() + " is not where the log says");
    if (!json_at(model_.api.get(path_of(Kind::kService, space, name)), {"spec", "selector", "app"}).is_null())
      journal_.violate("the Service of " + node.name() + " of " + cluster.name() + " stays as it was edited");
    if (model_.api.get(path_of(Kind::kBudget, space, cluster.name())).is_null())
      journal_.violate("cluster " + cluster.name() + " has no disruption budget");
  }
  for (const std::string& name : state::services_wanted_by(cluster, kName)) {
    if (model_.api.get(path_of(Kind::kService, space, name)).is_null())
      journal_.violate("cluster " + cluster.name() + " lacks the Service " + name);
  }
}

void OnKubernetes::check_cluster_services() {
  for (const std::string& path : model_.api.all(Kind::kService)) {
    const json::value& service = model_.api.get(path);
    if (!string_at(service, {"metadata", "annotations", kubernetes::kPlaceAnnotation}).ends_with('.')) continue;
    ++counts_["cluster_service_at_rest"];
    const state::Cluster* target =
        fleet().find_cluster(string_at(service, {"spec", "selector", kubernetes::kClusterLabel}));
    if (target == nullptr || !json_at(service, {"spec", "selector", "app"}).is_null() ||
        !std::ranges::contains(state::services_wanted_by(*target, kName), string_at(service, {"metadata", "name"})))
      journal_.violate(path + " leads to no cluster that wants it");
  }
}

void OnKubernetes::check_ledger() {
  installation_.process.input([this](loop::ControllerOnMesos& controller) {
    controller.platform().compare(
        [this](const Result<reconcile::Ledger>& ledger) {
          if (!ledger) return;
          for (const reconcile::LedgerLine& line : ledger->lines) {
            // A deleted claim stays for as long as its Pod does.
            if (is_imbalance(line.status) && !line.why.starts_with("Its claim was deleted") &&
                !model::platform_kind_at(line.agent_id).makes_offers)
              journal_.violate(
                  fmt::format("the ledger says that {} is {}: {}", line.place, name_of(line.status), line.why));
          }
        },
        clock_.now());
  });
}

void OnKubernetes::check_at_rest() {
  for (const auto& [name, cluster] : fleet().clusters) {
    if (runs_at_rest(cluster)) check_objects(cluster);
    check_waits(cluster);
  }
  counts_["own_evictions"] = model_.own_evictions;
  check_budgets();
  check_cluster_services();
  check_ledger();
}

}  // namespace esaas::simulation
