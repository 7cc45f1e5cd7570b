#include "tests/simulation/simulation.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "core/model/address.h"
#include "core/model/rule_ids.h"
#include "core/model/task_state.h"
#include "core/state/following.h"
#include "core/state/kept.h"
#include "core/state/node_facts.h"
#include "core/state/outside.h"
#include "core/state/timers.h"
#include "reconcilers/clusters/policies/policy_lifecycle.h"
#include "reconcilers/mesos/protocol/resources.h"
#include "reconcilers/mesos/scheduler/quota_work.h"
#include "reconcilers/nodes/proxies/shielding.h"
#include "tests/reconcilers/loop/on_mesos.h"
#include "tests/simulation/condition_checks.h"
#include "tests/simulation/controller_process.h"
#include "tests/simulation/features/companions.h"
#include "tests/simulation/features/features.h"
#include "tests/simulation/lacks.h"
#include "tests/simulation/replicated/replica_faults.h"
#include "tests/simulation/two_masters.h"

namespace esaas::simulation {
namespace {

namespace wire = mesos::wire;

/// What happened last may look settled until somebody could have seen it. Part of the time to settle, not beside it.
constexpr Duration kSeenAfter = std::chrono::seconds{30};

/// As a large fleet may be configured: what was seen of a cluster at rest is mostly too old to act on.
std::optional<Duration> poll_at_rest(const SimulationOptions& options) {
  if (!options.has_campaigns || options.seed % 3 != 0) return std::nullopt;
  return std::chrono::minutes{3};
}
Duration answer_delay(const SimulationOptions& options) { return std::chrono::seconds{options.is_slow ? 20 : 0}; }
ElasticsearchTimings timings_of(const SimulationOptions& options) {
  ElasticsearchTimings timings;
  timings.recovery.peer_min += options.recovery;
  timings.recovery.peer_max += options.recovery;
  return timings;
}
Duration seen_after(const SimulationOptions& options) {
  return kSeenAfter + 2 * answer_delay(options) + poll_at_rest(options).value_or(Duration{});
}
using std::chrono::minutes;
using std::chrono::seconds;

embedded::DiskSpec make_disk(wire::Resource::DiskInfo::Source::Type type, const std::string& root, std::int64_t mib) {
  embedded::DiskSpec disk;
  disk.source.set_type(type);
  if (type == wire::Resource::DiskInfo::Source::MOUNT) {
    disk.source.mutable_mount()->set_root(root);
  } else {
    disk.source.mutable_path()->set_root(root);
  }
  disk.mib = mib;
  return disk;
}

/// In so many zones; none: without fault domains.
std::vector<embedded::AgentSpec> make_agents(std::uint64_t count, std::uint64_t zones, bool are_reached_by_pods) {
  using Source = wire::Resource::DiskInfo::Source;
  std::vector<embedded::AgentSpec> agents;
  for (std::uint64_t i = 1; i <= count; ++i) {
    embedded::AgentSpec spec;
    spec.name = "agent-" + std::to_string(i);
    spec.hostname = (are_reached_by_pods ? "10.0.0." : "127.0.0.") + std::to_string(10 + i);
    spec.attributes = {{"rack", "r" + std::to_string(i % 2)}};
    if (zones != 0) {
      spec.region = "here";
      spec.zone = "z" + std::to_string(i % zones);
    }
    if (i % 2 == 0) spec.disks = {make_disk(Source::MOUNT, "/mnt/1", 2000), make_disk(Source::MOUNT, "/mnt/2", 9000)};
    if (i % 3 != 0) spec.disks.push_back(make_disk(Source::PATH, "/disk/1", 4000));
    spec.cpus_milli = 16'000;
    spec.mem_mib = 32'768;
    spec.disk_mib = 65'536;
    if (i % 2 == 1) spec.revocable_cpus_milli = 1'000;
    if (i % 4 == 1) spec.revocable_mem_mib = 2'048;
    spec.port_begin = 12'100;
    spec.port_end = 12'199;
    spec.resizes_volumes = i % 4 != 3;
    agents.push_back(std::move(spec));
  }
  return agents;
}

constexpr std::array kVersions{"2.3.3", "2.4.6", "5.6.16", "6.8.23", "7.0.1", "7.17.28", +kSecuredVersion};

loop::OptionsOnMesos controller_options() {
  loop::OptionsOnMesos options;
  es::Artifact artifact;
  artifact.profile = es::Profile::kSmall;
  artifact.repository_root = kRepositoryRoot;
  for (const char* version : kVersions) {
    artifact.uri = std::string("file:///cache/elasticsearch-") + version + ".tar.gz";
    options.settings.catalogue.artifacts[version] = artifact;
  }
  options.settings.haproxy.controller_certificate = "-----BEGIN CERTIFICATE-----\n-----END CERTIFICATE-----\n";
  options.settings.companions = companion_catalogue();
  artifact.uri = "file:///cache/opensearch-2.19.4.tar.gz";
  options.settings.catalogue.artifacts["opensearch 2.19.4"] = artifact;
  options.settings.kibana.artifacts["7.17.28"] = {
      .version = "7.17.28", .uri = "file:///cache/kibana.tar.gz", .elasticsearch = "7.17.28"};
  options.settings.remotes = {{.url = kOutsideUrl, .tenants = {"*"}, .take_over = true}};
  options.settings.keep_for = seconds{90};  // so that what is kept also expires
  options.settings.proxy_move_max = seconds{120};
  options.ledger_period = seconds{20};  // often enough to be in the way of everything
  return options;
}

}  // namespace

SimulationOptions replicated(SimulationOptions options) {
  options.is_replicated = true;
  options.active = minutes{3};
  options.retries_seen = minutes{3};
  options.quiet = minutes{1};
  return options;
}

SimulationOptions with_time_for_features(SimulationOptions options) {
  if (!options.has_copies && !options.has_security && !options.has_lifecycle && !options.has_campaigns) return options;
  options.active = minutes{10};
  options.quiet = minutes{2};
  return options;
}

Simulation::Simulation(SimulationOptions options)
    : options_(options),
      prng_(options.seed),
      elasticsearch_(clock_, prng_.fork(), timings_of(options)),
      proxies_(clock_, prng_.fork()),
      mesos_(clock_, prng_.fork(), elasticsearch_, proxies_, journal_,
             make_agents(options.agents != 0 ? options.agents : prng_.between(5, 8), options.seed % 4,
                         options.has_kubernetes)),
      append_fault_([](const store::Batch&) { return AppendFault::kNone; }),
      around_{.clock = clock_,
              .ledger = ledger_,
              .journal = journal_,
              .mesos = &mesos_link_,
              .elasticsearch = &elasticsearch_link_,
              .proxies = &proxy_link_,
              .read_log = [this](const std::string& task) { return mesos_.runner().log_of(task); }},
      process_(make_controllers()),
      mesos_link_(clock_, prng_.fork(), mesos_, journal_,
                  {.to_controller = [this](const MesosLink::Input& input) { process_->input(input); },
                   .check_call = [this](const auto& call) { check_call(call); },
                   .seen = [this](const auto& event) { effects_.seen(event); },
                   .is_reachable = [this] { return process_->reaches_mesos(); }}),
      elasticsearch_link_(clock_, prng_.fork(), elasticsearch_, journal_,
                          [this](const ElasticsearchLink::Input& input) { process_->input(input); }),
      proxy_link_(clock_, prng_.fork(), proxies_, [this](const ProxyLink::Input& input) { process_->input(input); }),
      workload_(clock_, prng_.fork(), *process_, ledger_, elasticsearch_, journal_),
      owners_(clock_, prng_.fork(), ledger_, elasticsearch_, journal_),
      faults_(clock_, prng_.fork(), *process_, mesos_, mesos_link_, elasticsearch_link_, proxy_link_, elasticsearch_,
              journal_),
      operators_(clock_, prng_.fork(), workload_, ledger_, journal_),
      neighbours_(clock_, test::Prng(~options.seed), mesos_, mesos_link_, journal_),
      began_(clock_.now()) {
  journal_.set_verbose(options.verbose);
  elasticsearch_link_.set_answer_delay(answer_delay(options));
  elasticsearch_link_.on_answer([this](const std::string& cluster, const auto& seen) { effects_.told(cluster, seen); });
  around_.check_kill = [this](const std::string& task) { check_kill(task); };
  if (pair_ != nullptr) replica_faults_ = std::make_unique<ReplicaFaults>(*pair_, prng_.fork());
  features_ = make_features(options_, {around_, *process_, workload_, mesos_, elasticsearch_, proxies_});
}

Simulation::~Simulation() = default;

void Simulation::check_call(const wire::scheduler::Call& call) {
  call.has_kill() ? check_kill(call.kill().task_id().value()) : effects_.check(call);
}

void Simulation::check_kill(const std::string& task) {
  // A released cluster stops as a whole, with its votes and its last copies.
  const state::Cluster* cluster = ledger_.state().find_cluster(task.substr(0, task.find('.')));
  if (cluster == nullptr || !ledger_.kill_intended(task)) return effects_.check_kill(task);
  // So does one whose only master a person sends to a kept volume.
  const state::Node* node = state::find_node_by_task(*cluster, task);
  const bool swaps = ledger_.kill_is_a_swap(task) ||
                     (node != nullptr && node->has_kept_volume() && node->kept_volume() != node->place().volume_id());
  if (!state::is_released(*cluster) && !swaps) effects_.check_kill(task);
}

void Simulation::check_event(const event::Event& event) {
  effects_.check(event);
  losses_.check(event);
  for (const auto& feature : features_) feature->check(event);
}

std::unique_ptr<Controllers> Simulation::make_controllers() {
  AppendHooks hooks{.fault = [this](const store::Batch& batch) { return append_fault_(batch); },
                    .delay = [this] { return faults_.append_delay(); },
                    .durable = [this](const event::Event& event) { check_event(event); }};
  loop::OptionsOnMesos options = controller_options();
  options.poll_at_rest = poll_at_rest(options_);
  if (options_.has_gateways || options_.seed % 3 == 0) options.settings.gateways.domain = "search.example";
  if (!options_.is_replicated)
    return std::make_unique<ControllerProcess>(around_, log_, std::move(options), std::move(hooks));
  // These two are most of the work of a life in which a cluster waits.
  options.poll_fast = seconds{1};
  options.ledger_period = minutes{1};
  auto pair =
      std::make_unique<ReplicaPair>(around_, log_, std::move(options), std::move(hooks), prng_.fork(), options_.flaw);
  pair_ = pair.get();
  return pair;
}

void Simulation::run_control(const Control& control) {
  elasticsearch_.replay(*control.tape, test::Prng(control.variation));
  clock_.run_until(control.tape->back().first + minutes{1});
  journal_.violate("the control run is over");
}

void Simulation::boot() {
  if (options_.control) clock_.at(options_.control->from, [this] { run_control(*options_.control); });
  process_->start();
  watch();
}

void Simulation::pass(Duration duration) {
  const Time end = clock_.now() + duration;
  while (journal_.violations().empty() && clock_.run_one(end)) ++steps_;
  clock_.run_until(std::min(end, clock_.next_deadline().value_or(end)));
}

bool Simulation::until(const std::function<bool()>& is_so, Duration limit) {
  const Time end = clock_.now() + limit;
  while (!is_so()) {
    if (!journal_.violations().empty() || clock_.now() >= end) return false;
    pass(std::min<Duration>(seconds{1}, end - clock_.now()));
  }
  return true;
}

SimulationReport Simulation::run() {
  boot();
  append_fault_ = [this](const store::Batch&) { return faults_.at_append(); };
  const Appetite smaller{.clusters_max = 2, .says_where = options_.seed % 5 == 0};
  Appetite appetite = options_.is_replicated ? smaller : Appetite{};
  for (const auto& feature : features_) feature->shape(appetite);
  workload_.start(prng_.between(1, 3), appetite);
  owners_.start();
  faults_.start();
  if (options_.evacuates) operators_.start();
  if (options_.has_neighbours) neighbours_.start();
  if (replica_faults_) replica_faults_->start();
  for (const auto& feature : features_) feature->start();
  pass(options_.active);
  for (const auto& feature : features_) feature->stop();
  if (replica_faults_) replica_faults_->stop();
  faults_.stop();
  workload_.stop();
  owners_.stop();
  operators_.stop();
  neighbours_.stop();
  settle(options_.retries_seen);
  if (correct_settings() || !stands_still()) settle(options_.settle_max);
  note_holds();
  if (options_.leads_out) {
    lead_out();
    check_exits();
  }
  if (journal_.violations().empty()) check_settled();
  if (replica_faults_ && journal_.violations().empty()) check_failovers();
  workload_.stop_documents();
  pass(minutes{2} + poll_at_rest(options_).value_or(Duration{}));
  for (const auto& feature : features_) {
    if (journal_.violations().empty()) feature->check_at_rest();
  }
  if (journal_.violations().empty()) check_quotas();
  if (journal_.violations().empty()) check_proxies();
  if (journal_.violations().empty()) check_quiet();
  if (features_.empty()) workload_.delete_all();
  if (!features_.empty()) delete_until_empty();
  settling_since_ = clock_.now();
  until([this] { return is_empty() || stands_still(); }, options_.settle_max);
  pass(minutes{2});
  if (journal_.violations().empty()) check_empty();
  if (journal_.violations().empty()) neighbours_.check();
  return report();
}

/// A cluster that is followed or protected refuses the first request.
void Simulation::delete_until_empty() {
  if (ledger_.state().clusters.empty()) return;
  for (const auto& feature : features_) feature->allow_deletes();
  workload_.delete_all();
  clock_.after(seconds{20}, [this] { delete_until_empty(); });
}

/// What is looked at again and again, because no single step would show it.
void Simulation::watch() {
  clock_.after(seconds{1}, [this] {
    for (const auto& [name, cluster] : ledger_.state().clusters) {
      if (elasticsearch_.masters_of(name) > masters_allowed(cluster, elasticsearch_))
        journal_.violate("cluster " + name + " has two masters");
    }
    losses_.watch();
    check_restarts();
    watch();
  });
}

/// Members of a cluster go one at a time, except when all do.
void Simulation::check_restarts() {
  for (const auto& [name, cluster] : ledger_.state().clusters) {
    const state::Cluster& one = cluster;
    const auto restarts = std::ranges::count_if(
        one.nodes(), [&](const state::Node& node) { return node.restart().prepared() && !has_kind(one, node); });
    if (restarts > 1) journal_.violate("two nodes of cluster " + name + " are restarted at once");
  }
}

/// What was set for a restart is gone with it: from Elasticsearch too.
void Simulation::check_allocation(const state::Cluster& cluster) {
  if (!cluster.allocation_intended().empty() || !cluster.allocation_applied().empty()) {
    journal_.violate("cluster " + cluster.name() + " is at rest and its allocation is held back");
  }
  const ElectedCluster* led = elasticsearch_.led_cluster(cluster.name());
  if (led != nullptr && led->is_read_only())
    journal_.violate("cluster " + cluster.name() + " is at rest and read-only");
  if (led == nullptr || led->allocation_enable().empty() || led->allocation_enable() == "all") return;
  journal_.violate("cluster " + cluster.name() + " is at rest and allocates " + led->allocation_enable());
}

/// Nobody is kept from voting at the end, and nobody's vote counts who is not there. Before 7.8 Elasticsearch excludes
/// only members, so the vote of one that was lost counts until another master takes its place.
void Simulation::check_votes(const state::Cluster& cluster) {
  const ElectedCluster* led = elasticsearch_.led_cluster(cluster.name());
  if (led == nullptr || !led->keeps_votes()) return;
  for (const auto& [id, name] : led->metadata().voting_exclusions) {
    journal_.violate("cluster " + cluster.name() + " is at rest and " + name + " is kept from voting");
  }
  if (led->oldest_version() < model::Version{.major = 7, .minor = 8, .patch = 0}) return;
  for (const std::string& id : led->metadata().voting) {
    // Of one that was named for the first election and never came Elasticsearch keeps the place until a third joins.
    if (led->members().contains(id) || id.starts_with("{bootstrap-placeholder}")) continue;
    journal_.violate("cluster " + cluster.name() + " is at rest and counts the vote of " + id + ", which is not there");
  }
}

bool Simulation::settled() const {
  if (!ledger_.state().operations.empty() || workload_.unanswered() > 0 || process_->controller() == nullptr)
    return false;
  if (!std::ranges::all_of(features_, [](const auto& feature) { return feature->is_settled(); })) return false;
  // The recovery guard of an index that was just opened ends by itself, and only then can its shards be read.
  return std::ranges::all_of(ledger_.state().clusters, [](const auto& entry) {
    return lack_of(entry.second).empty() && !state::timer_since(entry.second, event::Timer::NEWEST_COPY);
  });
}

/// Longer than anything waits by itself: every back-off, hold and period is over, and still nothing has come of it.
bool Simulation::stands_still() const {
  return clock_.now() - std::max(ledger_.newest_at(), settling_since_) > options_.stands_still_after;
}

bool Simulation::is_empty() const { return ledger_.state().clusters.empty() && workload_.unanswered() == 0; }

void Simulation::settle(Duration limit) {
  settling_since_ = clock_.now();
  pass(seen_after(options_));
  // On 2.x the controller repeats an owner's value as a transient one, and follows the owner at its next look.
  const auto has_seen_owners = [this] { return clock_.now() >= owners_.released_at() + seen_after(options_); };
  until([&] { return has_seen_owners() && (settled() || stands_still()); }, limit - seen_after(options_));
}

/// Of every cluster that is not as wanted a rule says why.
void Simulation::note_holds() {
  for (const std::string& wrong : check_conditions(ledger_.state(), clock_.now())) journal_.violate(wrong);
  for (const auto& [name, cluster] : ledger_.state().clusters) {
    const std::string lack = lack_of(cluster);
    if (lack.empty()) continue;
    if (cluster.holds().empty()) journal_.violate("cluster " + name + " stays unfinished and holds nothing: " + lack);
    for (const auto& hold : cluster.holds()) {
      journal_.note(fmt::format("HELD {} {} by {}: {}", name, hold.node(), hold.rule(), lack));
      ++holds_at_the_end_[hold.rule()];
    }
  }
}

/// Of clusters that lack something: else their nodes are tried again for ever.
bool Simulation::correct_settings() {
  bool is_corrected = false;
  for (const auto& [name, cluster] : ledger_.state().clusters) {
    if (!lack_of(cluster).empty()) is_corrected |= way_out_.correct_settings(cluster);
  }
  return is_corrected;
}

void Simulation::lead_out() {
  for (int step = 0; step < WayOut::kSteps && !settled() && journal_.violations().empty(); ++step) {
    for (const auto& [name, cluster] : ledger_.state().clusters) {
      if (!lack_of(cluster).empty()) way_out_.help(cluster, step);
    }
    settle(options_.settle_max);
  }
  if (correct_settings()) settle(options_.settle_max);  // a cancelled correction has put the old ones back
}

/// A cluster that never had a node has no data to keep: to delete it is as good as to go on.
bool Simulation::keeps_data(const state::Cluster& cluster) {
  return std::ranges::any_of(cluster.nodes(), [](const state::Node& node) { return node.ever_joined(); });
}

void Simulation::check_exits() {
  for (const auto& [name, cluster] : ledger_.state().clusters) {
    const std::string lack = lack_of(cluster);
    const bool needs_machine = std::ranges::any_of(
        cluster.holds(), [](const state::Hold& hold) { return hold.rule() == rule::kWaitsForOffer; });
    if (lack.empty() || needs_machine || !keeps_data(cluster)) continue;
    std::string rules;
    for (const auto& hold : cluster.holds()) rules += " " + hold.rule();
    journal_.violate(fmt::format("only a delete leads on from cluster {}: {}, held by{}", name, lack, rules));
  }
}

/// Clusters that are as they are wanted have nothing left of the way there.
void Simulation::check_settled() {
  losses_.check_at_rest();
  for (const auto& [name, cluster] : ledger_.state().clusters) {
    if (cluster.phase() != state::CLUSTER_PHASE_RUNNING || !lack_of(cluster).empty()) continue;
    check_allocation(cluster);
    check_votes(cluster);
    owners_.check(name);
  }
  if (workload_.unanswered() > 0) journal_.violate("a request was never answered");
  check_same_state();
  check_places();
  check_ledger();
}

/// The master holds the quotas that the log says, whoever else set them meanwhile.
void Simulation::check_quotas() {
  const auto mesos = mesos_.model().state();
  for (const state::Tenant& tenant : ledger_.state().head.tenants()) {
    if (tenant.has_quota_intended()) journal_.violate("the quota of " + tenant.name() + " never came to be");
    if (!tenant.has_quota()) continue;
    const auto ours = mesos::to_config(tenant.name(), tenant.quota());
    const auto found = std::ranges::find(mesos.quotas(), ours.role(), &wire::quota::QuotaConfig::role);
    const auto theirs = found == mesos.quotas().end() ? wire::quota::QuotaConfig{} : *found;
    if (mesos::is_same_quota(ours, theirs) || !tenant.quota_refused().empty()) continue;
    journal_.violate(fmt::format("the master holds another quota for {} than the log: {}", tenant.name(),
                                 theirs.ShortDebugString()));
  }
}

/// The controller's own ledger finds what check_places finds.
void Simulation::check_ledger() {
  const auto answer = std::make_shared<std::optional<Result<reconcile::Ledger>>>();  // it may come after all
  for (int tries = 0; tries < 12 && (!*answer || !**answer); ++tries) {              // the master may be away
    process_->input([this, answer](loop::ControllerOnMesos& controller) {
      controller.mesos().audit().ask([answer](Result<reconcile::Ledger> ledger) { *answer = std::move(ledger); },
                                     clock_.now());
    });
    pass(seconds{10});
  }
  if (!*answer || !**answer) return journal_.violate("the ledger was not answered");
  for (const auto& line : (**answer)->lines) {
    if (!is_imbalance(line.status)) continue;
    journal_.violate(fmt::format("the ledger says that {} is {}: {}", line.place, name_of(line.status), line.why));
  }
}

void Simulation::check_same_state() {
  if (process_->controller() == nullptr ||
      process_->controller()->durable_seq() != process_->controller()->state().seq())
    return;
  if (state::encode(process_->controller()->state()) != state::encode(ledger_.state())) {
    journal_.violate("the controller's state is not the fold of the log");
  }
}

/// While nothing goes wrong but controllers and Kafka, clusters at rest keep their tasks.
void Simulation::check_failovers() {
  std::set<std::string> tasks;
  for (const auto& [name, cluster] : ledger_.state().clusters) {
    if (cluster.phase() != state::CLUSTER_PHASE_RUNNING || !lack_of(cluster).empty()) continue;
    for (const state::Node& node : cluster.nodes()) tasks.insert(node.task().task_id());
  }
  pair_->crash("killed", seconds{10});
  replica_faults_->start();
  pass(minutes{1});
  replica_faults_->stop();
  settle(minutes{1});
  pair_->ground().counts["tasks_kept"] += tasks.size();
  for (const std::string& task : mesos_.runner().live_tasks()) {
    if (!ledger_.kill_intended(task)) tasks.erase(task);
  }
  for (const std::string& task : tasks) journal_.violate("task " + task + " did not outlive the failovers");
}

void Simulation::check_quiet() {
  const std::uint64_t before = log_.last_seq();
  // A lifecycle rule whose snapshot has failed tries again after a pause, and then catches up.
  std::set<std::string> retrying;
  for (const auto& [name, cluster] : ledger_.state().clusters) {
    const bool is_held = std::ranges::count(cluster.holds(), "policy_lifecycle", &state::Hold::rule) > 0;
    if (is_held || reconcile::has_lifecycle_work(cluster)) retrying.insert(name);
  }
  pass(options_.quiet);
  for (std::uint64_t seq = before + 1; seq <= log_.last_seq(); ++seq) {
    const auto event = log_.read_one(seq);
    // By chance more offers are on hand at once than ever before: that is told once for each agent at the most.
    if (event && event->hold_began().rule() == rule::kWaitsForOffer) continue;
    if (event && retrying.contains(event->cluster()) && event->DebugString().contains("policy_lifecycle")) continue;
    journal_.violate(fmt::format("the log grew from {} to {} while nothing happened", before, log_.last_seq()));
    return;
  }
}

/// Its time is not over, a node is to start on it, or the cluster cannot show that it has every shard without it.
bool Simulation::is_rightly_kept(const state::Cluster& cluster, const model::Kept& kept) const {
  if (clock_.now() < from_us(kept.until_at_us()) + seen_after(options_)) return true;
  if (kept.purge_seq() != 0) return false;
  if (const auto id = model::parse_id(kept.name()); id && id->seq < cluster.metadata_lost_seq()) return true;
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING || state::node_assigned_to(cluster, kept.name()) != nullptr)
    return true;
  const ElectedCluster* led = elasticsearch_.led_cluster(cluster.name());
  return led == nullptr || led->health().status() == model::HEALTH_STATUS_RED ||
         std::ranges::any_of(led->metadata().indices, [](const auto& index) { return index.second.closed; });
}

/// What is reserved is what the log says: nothing leaked, nothing lost.
void Simulation::check_places() {
  std::set<std::string> wanted;
  std::set<std::string> kept;
  for (const auto& [name, cluster] : ledger_.state().clusters) {
    for (const model::Kept& one : cluster.kept().items()) {
      if (is_rightly_kept(cluster, one)) kept.insert(one.name());
    }
    for (const auto& node : cluster.nodes()) {
      // What was on an agent that is gone for good is given up when the cluster can afford it.
      const bool is_reserved = node.place_status() != state::PLACE_STATUS_NONE &&
                               node.place_status() != state::PLACE_STATUS_TRANSIENT && !state::lost_its_agent(node);
      if (is_reserved && !state::is_outside(node)) wanted.insert(node.place().volume_id());
    }
  }
  std::set<std::string> reserved;
  for (const auto& feature : features_) feature->add_reserved(reserved);
  for (const auto& agent : mesos_.model().agents()) {
    for (const auto& [key, item] : agent.total.items()) {
      if (item.is_reserved()) reserved.insert(mesos::reservation_label(*item.kind, "place"));
    }
  }
  for (const std::string& place : reserved) {
    if (!wanted.contains(place) && !kept.contains(place) && !Neighbours::made(place))
      journal_.violate("the reservation " + place + " belongs to nobody");
  }
  for (const std::string& place : wanted) {
    if (!reserved.contains(place)) journal_.violate("the place " + place + " is not reserved");
  }
}

/// Each proxy of a cluster at rest sends requests to exactly the nodes that take them: coordinating ones where there
/// are some, else those that hold data.
void Simulation::check_proxies() {
  for (const auto& [id, process] : proxies_.processes()) {
    const state::Cluster* cluster = ledger_.state().find_cluster(process.launch.cluster);
    if (cluster == nullptr || cluster->phase() != state::CLUSTER_PHASE_RUNNING || !lack_of(*cluster).empty()) continue;
    const state::Cluster* serving = cluster->has_following() ? state::source_of(ledger_.state(), *cluster) : cluster;
    if (serving == nullptr || !runs_at_rest(*serving)) continue;
    std::set<std::string> coordinating;
    std::set<std::string> data;
    for (const state::Node& node : serving->nodes()) {
      const model::NodeGroup* group = state::find_group(serving->spec(), node.group());
      if (state::is_companion(*group) || node.task().kill_intended()) continue;
      const std::string server = fmt::format("{} {}:{}", reconcile::server_name(*cluster, node.name()),
                                             model::address_of(node.place()), node.place().http_port());
      if (state::holds_data(*group)) {
        data.insert(server);
      } else if (!state::is_master_eligible(*group)) {
        coordinating.insert(server);
      }
    }
    std::set<std::string> used;
    for (const auto& [node, server] : process.servers) {
      if (!server.drained) used.insert(fmt::format("{} {}:{}", node, server.host, server.port));
    }
    const std::set<std::string>& wanted = coordinating.empty() ? data : coordinating;
    if (used == wanted) continue;
    journal_.violate(
        fmt::format("proxy {} sends to {} and not to {}", id, fmt::join(used, ", "), fmt::join(wanted, ", ")));
  }
}

void Simulation::check_empty() {
  for (const auto& [name, cluster] : ledger_.state().clusters) {
    std::string why;
    for (const auto& hold : cluster.holds()) why += " " + hold.rule();
    journal_.violate("cluster " + name + " is not deleted:" + why);
  }
  if (!ledger_.state().operations.empty()) journal_.violate("an operation is open though there is no cluster");
  for (const auto& task : mesos_.runner().live_tasks()) journal_.violate("task " + task + " is left over");
  for (const auto& [volume, directory] : elasticsearch_.directories()) {
    if (!mesos_.volumes_lost_for_good().contains(volume)) journal_.violate("the data of " + volume + " is left over");
  }
  check_places();
  check_same_state();
}

SimulationReport Simulation::report() const {
  SimulationReport report;
  report.violations = journal_.violations();
  report.events = log_.last_seq();
  report.documents = workload_.documents_written();
  report.operations = workload_.accepted();
  report.steps = steps_;
  report.virtual_time = clock_.now() - began_;
  report.faults = faults_.counts();
  report.faults.insert(neighbours_.counts().begin(), neighbours_.counts().end());
  for (const auto& feature : features_) report.faults.insert(feature->counts().begin(), feature->counts().end());
  if (pair_ != nullptr) report.replication = pair_->ground().counts;
  report.event_counts = ledger_.counts();
  report.holds_at_the_end = holds_at_the_end_;
  report.notes.assign(journal_.notes().begin(), journal_.notes().end());
  report.ties = losses_.ties();
  report.splits = losses_.splits();
  report.stale_primary = losses_.stale_primary();
  if (report.stale_primary) report.tape = elasticsearch_.tape();
  return report;
}

}  // namespace esaas::simulation
