// Each preview is compared with what then happens without faults.

#include <gmock/gmock.h>
#include <boost/algorithm/string/replace.hpp>

#include "core/base/proto_json.h"
#include "core/base/text.h"
#include "core/definition/definition.h"
#include "core/definition/outcome.h"
#include "core/model/request.h"
#include "core/state/node_files.h"
#include "core/state/security.h"
#include "reconcilers/fleet/preview/agent_work.h"
#include "reconcilers/fleet/preview/preview_json.h"
#include "store/billing/quote.h"
#include "store/views/operation_view.h"
#include "store/views/undo.h"
#include "tests/simulation/kubernetes/model_kubernetes.h"
#include "tests/simulation/lacks.h"
#include "tests/simulation/previews/scripts.h"
#include "tests/simulation/previews/witness.h"
#include "tests/simulation/search/injector.h"

namespace esaas::simulation::previews {
namespace {

using namespace std::chrono_literals;
using Requests = std::vector<model::Request>;

/// The engine may move a shard more than once, and balances whole shards.
void expect_about_as_much(const reconcile::Impact& told, std::uint64_t moved) {
  EXPECT_GE(moved * 2, told.bytes_min) << moved / kCopyBytes << " copies moved";
  EXPECT_LE(moved, told.bytes_max * 2) << moved / kCopyBytes << " copies moved";
}

void expect_as_told(reconcile::Impact told, const reconcile::Impact& happened) {
  std::ranges::sort(told.deleted);
  const auto said = reconcile::json_of(told);
  const auto seen = reconcile::json_of(happened);
  for (const char* member : {"outage", "restarts", "data_deleted", "access_widened", "address_changed"})
    EXPECT_EQ(serialize(said.at(member)), serialize(seen.at(member))) << member;
  EXPECT_FALSE(told.unknown.contains("outage") || told.unknown.contains("data_deleted")) << "the engine has answered";
  if (!told.unknown.contains("data_moved")) expect_about_as_much(told, happened.bytes_max);
  if (told.unknown.contains("seconds")) return;
  EXPECT_LE(happened.takes / 1s, told.takes / 1s);
}

void give_sizes_to_machines(ModelKubernetes& platform) {
  platform.add_machines(4);
  const auto size = parse_json(R"({"status":{"allocatable":{"cpu":"16","memory":"32Gi"}}})").value().as_object();
  for (const std::string& path : platform.api.all(kubernetes::Kind::kMachine)) platform.api.patch(path, size);
}

class Stage {
 public:
  Stage(Shape shape, std::string version, bool moves)
      : shape_(std::move(shape)),
        version_(std::move(version)),
        simulation_({.seed = 4, .agents = 12, .has_kubernetes = moves || shape_.platform != "mesos"}) {
    simulation_.around().kubernetes_options.storage_class = "network";
    if (simulation_.around().kubernetes != nullptr) give_sizes_to_machines(*simulation_.around().kubernetes);
    simulation_.boot();
    simulation_.workload().ask(command::CreateTenant{"team"});
    simulation_.pass(25s);
    create("a");
    if (is_broken_) return;
    for (const char* index : {"books", "logs-2001.01.01", "logs-2999.01.01"})
      engine_.create_index("a", index, shape_.replicas);
    simulation_.until([&] { return is_at_rest("a"); }, 10h);
    simulation_.pass(12s);
  }

  void play(const std::vector<std::string>& lines) {
    for (const std::string& line : lines) {
      SCOPED_TRACE(line);
      if (is_broken_ || (line == "on mesos" && shape_.platform != "mesos")) return;
      if ((line == "with masters" && shape_.masters == 0) || (line == "with tiers" && !shape_.has_tiers)) return;
      if (line == "undo") {
        undo();
      } else if (line == "create b") {
        create("b");
      } else if (line == "give up a volume") {
        give_up_a_volume();
      } else if (line == "write late") {
        write_late();
      } else if (line.starts_with("evacuate ") || line.starts_with("reboot ")) {
        vacate(line.substr(line.find(' ') + 1), line.starts_with("reboot "));
      } else if (line.starts_with("lose ")) {
        lose(line.substr(line.find(' ') + 1));
      } else if (line.starts_with("behind ")) {
        compare("a", requests_in(line), true);
      } else if (line.starts_with("given ")) {
        simulation_.workload().ask("a", requests_in(line).front());
        simulation_.until([&] { return is_at_rest("a"); }, 10h);
        simulation_.pass(30s);
      } else if (line.contains('\'')) {
        compare(line.starts_with("b ") ? "b" : "a", requests_in(line));
      }
    }
  }

  std::set<std::string> kinds_compared;
  std::set<std::string> kinds_deleted;

 private:
  const state::Cluster& cluster() const { return *simulation_.state().find_cluster("a"); }
  std::string definition() const { return serialize(definition::shown(definition::definition_of(cluster()))); }

  Requests requests_in(std::string line) {
    line.erase(0, line.find('\''));
    std::ranges::replace(line, '\'', '"');
    boost::replace_all(line, "$KEYSTORE", state::keystore_id(cluster()));
    boost::replace_all(line, "$USERS", state::user_secrets_prefix(cluster()));
    boost::replace_all(line, "$ELSEWHERE", shape_.platform == "mesos" ? "kube" : "mesos");
    for (const model::Kept& kept : cluster().kept().items()) boost::replace_all(line, "$KEPT", kept.name());
    Requests requests;
    for (const std::string_view one : split(line, '&')) {
      const auto read = from_json(parse_json("{" + std::string(one) + "}").value(), requests.emplace_back());
      EXPECT_TRUE(read) << read.error().detail;
    }
    return requests;
  }

  void create(const std::string& name) {
    model::Request request;
    request.mutable_create()->set_name(name);
    request.mutable_create()->set_tenant("team");
    model::ClusterSpec& spec = *request.mutable_create()->mutable_spec();
    spec.set_version(version_);
    spec.set_security(false);
    spec.set_platform(shape_.platform);
    model::NodeGroup& nodes =
        *add_group(spec, "node", shape_.data_nodes, {shape_.has_tiers ? model::NODE_ROLE_HOT : model::NODE_ROLE_DATA});
    if (shape_.has_tiers) {
      add_group(spec, "warm", 2, {model::NODE_ROLE_WARM});
      add_group(spec, "front", 1, {model::NODE_ROLE_COORDINATING});
    }
    nodes.mutable_resources()->set_disk_mib(2048);
    (shape_.masters > 0 ? *add_group(spec, "master", shape_.masters, {}) : nodes).add_roles(model::NODE_ROLE_MASTER);
    compare(name, {request});
    request.mutable_proxies()->set_count(shape_.proxies);
    if (shape_.proxies > 0 && !is_broken_) compare(name, {request});
  }

  /// Of a node in a group of its own, so that no shape loses its quorum.
  void give_up_a_volume() {
    play({"given 'replicas':{'replicas':1}",
          "given "
          "'scale':{'group':'more','count':1,'add':{'roles':['data'],'resources':{'cpus_milli':500,'mem_mib':512,'disk_"
          "mib':2048}}}"});
    const state::Node* node = state::find_node(cluster(), "more-0");
    ASSERT_NE(node, nullptr);
    const model::Place place = node->place();
    const std::string agent = search::agent_of(simulation_, place);
    simulation_.mesos().stop_agent(agent);
    simulation_.mesos().lose_agent(agent);
    simulation_.pass(2min);
    simulation_.workload().ask(command::DeclareLost{.agent = place.agent_id(), .reason = "broken"});
    simulation_.pass(2min);
    simulation_.mesos().return_agent(agent);
    ASSERT_TRUE(simulation_.until([&] { return !cluster().kept().items().empty() && is_at_rest("a"); }, 5min));
  }

  void write_late() {
    ElectedCluster& led = *simulation_.elasticsearch().led_cluster("a");
    StoredIndex& books = engine_.contents.of(led).indices.at("books");
    ASSERT_EQ(engine_.contents.write(led, books, "late", copy::Json(copy::Object{{"serial", 1}})), 200);
  }

  reconcile::Impact preview_of_agent(const reconcile::AgentWork& work) {
    reconcile::Questions questions;
    questions.stores = true;
    const auto seen = engine_.look("a", questions);
    return reconcile::preview_of_agents({&work, 1}, {.cluster = &cluster(), .seen = seen ? &*seen : nullptr}).impact;
  }

  /// Nothing happens in a shape without this node.
  void vacate(const std::string& name, bool reboots) {
    using Kind = reconcile::AgentWork::Kind;
    const state::Node* node = state::find_node(cluster(), name);
    if (node == nullptr) return;
    const std::string agent = node->place().agent_id();
    const reconcile::Impact told = preview_of_agent(
        {reboots ? Kind::kReboot : Kind::kEvacuation, reconcile::nodes_on_agent(cluster(), agent), 10min});
    SCOPED_TRACE(serialize(reconcile::json_of(told)));
    Witness witness(simulation_, engine_, "a");
    const Time began = simulation_.clock().now();
    const auto watch_until = [&](const auto& has_come) {
      do {
        witness.watch();
      } while (!(has_come() && is_at_rest("a")) && is_sound() && simulation_.clock().now() < began + 30min);
      return has_come();
    };
    simulation_.workload().ask(reboots ? command::Command(command::RebootAgent{agent, "", 600, true})
                                       : command::Command(command::EvacuateAgent{agent, ""}));
    is_broken_ = true;
    ASSERT_TRUE(watch_until([&] {
      const state::Evacuation* down = state::find_downtime(simulation_.state().head, agent);
      if (reboots) return down != nullptr && down->downtime().stage() == model::AGENT_STAGE_READY;
      return std::ranges::none_of(cluster().nodes(), [&](const auto& one) { return one.place().agent_id() == agent; });
    })) << holds_of(cluster());
    simulation_.workload().ask(command::ReturnAgent{agent, ""});
    ASSERT_TRUE(watch_until([&] { return lack_of(cluster()).empty(); })) << holds_of(cluster());
    for (int tick = 0; tick < 150; ++tick) witness.watch();
    ASSERT_THAT(simulation_.journal().violations(), testing::IsEmpty());
    is_broken_ = false;
    reconcile::Impact happened = witness.impact();
    happened.takes = simulation_.clock().now() - began;
    expect_as_told(told, happened);
  }

  /// What is lost is read from the engine's routing before the machine fails.
  void lose(const std::string& name) {
    const model::Place place = state::find_node(cluster(), name)->place();
    const auto nodes = reconcile::nodes_on_agent(cluster(), place.agent_id());
    const ElectedCluster& led = *simulation_.elasticsearch().led_cluster("a");
    const auto is_elsewhere = [&](const RoutedCopy& copy) {
      return copy.active() && std::ranges::count(nodes, led.members().at(copy.node).name) == 0;
    };
    std::set<reconcile::Deletion> lost;
    bool is_any_left = false;
    for (const auto& [key, copies] : led.routing()) {
      const bool is_left = std::ranges::any_of(copies, is_elsewhere);
      is_any_left |= is_left;
      if (!is_left) lost.insert({"shards", key.index});
    }
    if (!is_any_left) lost = {{"cluster", "a"}};
    const std::string agent = search::agent_of(simulation_, place);
    simulation_.mesos().stop_agent(agent);
    simulation_.mesos().lose_agent(agent);
    simulation_.pass(2min);
    const reconcile::Impact told = preview_of_agent({reconcile::AgentWork::Kind::kLoss, nodes});
    if (simulation_.elasticsearch().led_cluster("a") != nullptr) {
      EXPECT_FALSE(told.unknown.contains("data_deleted")) << "the engine has answered";
    }
    EXPECT_TRUE(std::ranges::equal(told.deleted, lost)) << serialize(reconcile::json_of(told));
    EXPECT_TRUE(lost.empty() || !told.reversible);
  }

  bool is_at_rest(const std::string& name) {
    const ElectedCluster* led = simulation_.elasticsearch().led_cluster(name);
    const model::Health health = led == nullptr ? model::Health() : led->health();
    return simulation_.workload().unanswered() == 0 && simulation_.state().operations.empty() &&
           health.initializing_shards() + health.relocating_shards() == 0;
  }

  /// With what the API's dry run gathers.
  Result<reconcile::Preview> preview(const std::string& name, Requests requests) {
    loop::Controller& controller = *simulation_.process().controller();
    const state::FleetState& fleet = simulation_.state();
    const Time now = simulation_.clock().now();
    for (model::Request& request : requests) {
      loop::Submission one;
      command::SubmitOperation& operation = one.command.emplace<command::SubmitOperation>();
      operation.cluster = name;
      operation.request = request;
      one.caller.role = model::TOKEN_ROLE_ADMIN;
      auto trials = controller.try_each({one}, now);
      ESAAS_CHECK(trials.front());
      request = trials.front()->events.front().operation_requested().request();
    }
    const state::Cluster* before = fleet.find_cluster(name);
    const bool is_queued = before != nullptr && !before->active_operation().empty();
    const state::Cluster to_be = is_queued ? definition::cluster_to_be(fleet, *before) : state::Cluster();
    if (is_queued) before = &to_be;
    const auto questions = before == nullptr ? std::nullopt : reconcile::questions_for(*before, requests, nullptr);
    const auto seen = questions ? engine_.look(name, *questions) : std::nullopt;
    std::vector<std::shared_ptr<const state::Cluster>> clusters;
    for (const auto& entry : fleet.clusters) clusters.push_back(std::make_shared<state::Cluster>(entry.second));
    const auto stock = controller.platform().status().ledger.stock;
    if (stock == nullptr) return fail(ErrorCode::kUnavailable, "the agents are not listed");
    const reconcile::OfferSet room(reconcile::free_room(*stock, fleet.head, clusters, "team"));
    return reconcile::as_one(reconcile::preview_each(requests, {.cluster = before,
                                                                .is_queued = is_queued,
                                                                .seen = seen ? &*seen : nullptr,
                                                                .why_unseen = "it is silent",
                                                                .room = &room,
                                                                .now = now}));
  }

  /// With `queues` the second request is previewed while the first runs, and the sum of both has to come true.
  void compare(const std::string& name, const Requests& requests, bool queues = false) {
    is_broken_ = true;
    auto told = preview(name, queues ? Requests{requests.front()} : requests);
    ASSERT_TRUE(told) << told.error().detail;
    if (!requests.front().has_create()) definition_before_ = definition();
    Witness& witness = witness_.emplace(simulation_, engine_, name);
    const Time began = simulation_.clock().now();
    std::string key;
    for (const model::Request& request : requests) {
      if (queues && !key.empty()) {
        const auto later = preview(name, {request});
        ASSERT_TRUE(later) << later.error().detail;
        told = reconcile::as_one({*told, *later});
      }
      key = simulation_.workload().ask(name, request);
      while (simulation_.workload().unanswered() > 0 && is_sound()) witness.watch();
    }
    ASSERT_TRUE(!queues || cluster().queued_operations_size() == 1) << "it does not wait";
    SCOPED_TRACE(serialize(reconcile::json_of(told->impact)));
    while (!is_at_rest(name) && is_sound() && simulation_.clock().now() < began + 20min + 3 * told->impact.takes)
      witness.watch();
    const Duration took = simulation_.clock().now() - began;
    // Rules act after their operation has ended.
    const bool sets_rules = requests.front().has_policies() || requests.front().has_lifecycle();
    for (int tick = 0; tick < (sets_rules ? 750 : 50); ++tick) witness.watch();
    ASSERT_THAT(simulation_.journal().violations(), testing::IsEmpty());
    const state::Cluster* after = simulation_.state().find_cluster(name);
    ASSERT_TRUE(simulation_.state().operations.empty()) << holds_of(*after);
    operation_ = simulation_.workload().operation_of(key);
    const auto operation = store::OperationView(simulation_.log()).find(operation_);
    ASSERT_TRUE(operation) << simulation_.workload().refusal_of(key);
    ASSERT_EQ(operation->status() == model::OPERATION_STATUS_SUCCEEDED, told->obstacles.empty()) << operation->detail();
    is_broken_ = false;
    if (!told->obstacles.empty()) return;
    reconcile::Impact happened = witness.impact();
    happened.takes = took;
    expect_as_told(last_told_ = told->impact, happened);
    EXPECT_TRUE(told->fit.fits) << told->fit.text;
    for (const billing::BillKind kind : billing::kBillKinds)
      EXPECT_EQ(store::Quote(told->after, nullptr).amount(kind),
                after == nullptr ? 0 : store::Quote(*after, nullptr).amount(kind));
    for (const reconcile::Deletion& one : happened.deleted)
      kinds_deleted.insert(std::string(model::kind_of(requests.front())) + " " + one.kind);
    kinds_compared.emplace(model::kind_of(requests.front()));
  }

  /// The last change is reversible if this brings back its definition and all that it deleted.
  void undo() {
    const bool is_said_to_be = last_told_.reversible;
    const Witness since_the_change = *witness_;
    const std::string before = definition_before_;
    const auto found = store::UndoView(simulation_.log()).undo(operation_, cluster(), {}, "a");
    if (found) compare("a", found->requests);
    EXPECT_EQ(is_said_to_be, found && definition() == before && since_the_change.impact().deleted.empty())
        << (found ? before + "\n" + definition() : found.error().detail);
  }

  bool is_sound() { return simulation_.journal().violations().empty(); }
  static std::string holds_of(const state::Cluster& held) {
    std::string text = lack_of(held);
    for (const state::Hold& hold : held.holds()) text += " " + hold.why();
    return text;
  }

  const Shape shape_;
  const std::string version_;
  Simulation simulation_;
  Furnishings engine_{simulation_};
  std::optional<Witness> witness_;
  reconcile::Impact last_told_;
  std::string operation_;
  std::string definition_before_;
  bool is_broken_ = false;
};

class Previews : public testing::TestWithParam<Shape> {};

TEST_P(Previews, ComeTrueForEveryKindOfOperation) {
  std::set<std::string> kinds;
  std::set<std::string> deleted;
  const char* only = std::getenv("ESAAS_SCRIPT");
  for (const Script& script : all_scripts()) {
    if (only != nullptr && script.name != only) continue;
    for (const std::string& version : script.versions) {
      SCOPED_TRACE(script.name + " on " + version);
      Stage stage(GetParam(), version, script.name.starts_with("move"));
      stage.play(script.lines);
      kinds.merge(stage.kinds_compared);
      deleted.merge(stage.kinds_deleted);
    }
  }
  if (only != nullptr) return;
  EXPECT_THAT(deleted, testing::IsSupersetOf({"lifecycle index", "restore_snapshot index", "policies snapshot",
                                              "content template", "release cluster"}));
  // Only an agent of Mesos can be lost and found here.
  if (GetParam().platform != "mesos") kinds.insert({"restore_kept", "purge_kept"});
  const auto* all = model::Request::descriptor()->FindOneofByName("kind");
  for (int at = 0; at < all->field_count(); ++at)
    EXPECT_TRUE(kinds.contains(std::string(all->field(at)->name()))) << "scripts.h lacks " << all->field(at)->name();
}

INSTANTIATE_TEST_SUITE_P(Shapes, Previews, testing::ValuesIn(all_shapes()),
                         [](const auto& one) { return one.param.name; });

}  // namespace
}  // namespace esaas::simulation::previews
