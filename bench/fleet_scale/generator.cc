#include "bench/fleet_scale/generator.h"

#include <fmt/format.h>

#include <random>
#include <thread>

#include "bench/fleet_scale/master_books.h"
#include "bench/fleet_scale/slots.h"
#include "bench/fleet_scale/stand_in_elasticsearch.h"
#include "core/base/assert.h"
#include "core/events/codec.h"
#include "core/model/ids.h"
#include "reconcilers/engines/rest/observation_parser.h"
#include "store/layout.h"
#include "store/log/rocksdb_event_log.h"
#include "store/os/durable_file.h"
#include "store/snapshots/recovery.h"
#include "tests/reconcilers/loop/fake_ports.h"
#include "tests/reconcilers/loop/on_mesos.h"

namespace esaas::bench {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::days kAge{30};
constexpr std::uint64_t kBehindSnapshot = 50'000;
constexpr std::size_t kEventsPerPart = 2'000;
constexpr int kStepsMax = 20;

command::SubmitOperation creation_of(const std::string& name, const std::string& tenant) {
  command::SubmitOperation operation;
  operation.cluster = name;
  auto& request = *operation.request.mutable_create();
  request.set_name(name);
  request.set_tenant(tenant);
  request.mutable_spec()->set_version(kEngineVersion);
  auto& group = *request.mutable_spec()->add_node_groups();
  group.set_name("data");
  group.add_roles(model::NODE_ROLE_MASTER);
  group.add_roles(model::NODE_ROLE_DATA);
  group.set_count(kClusterNodes);
  group.mutable_resources()->set_cpus_milli(1000);
  group.mutable_resources()->set_mem_mib(1024);
  group.mutable_resources()->set_disk_mib(1024);
  return operation;
}

Result<reconcile::Observation> observation_of(std::size_t cluster, Time now) {
  const std::string name = cluster_name(cluster);
  reconcile::Observation seen;
  seen.observed_at = now;
  ESAAS_TRY(seen.health, es::parse_health(elasticsearch_body(cluster, es::kHealthPath), name));
  ESAAS_CHECK(es::parse_cluster_state(elasticsearch_body(cluster, es::kStatePath), name, seen));
  ESAAS_CHECK(es::parse_settings(elasticsearch_body(cluster, es::kSettingsPath), seen));
  return seen;
}

class Founder {
 public:
  Founder(store::EventLog& log, MasterBooks& books, Time now)
      : books_(books),
        now_(now),
        writer_(store::make_immediate_writer(log)),
        controller_(options(), state::FleetState(), log, *writer_, published_, ports_) {}

  Result<state::FleetState> found(std::size_t clusters) {
    controller_.start(now_);
    for (std::size_t i = 0; i < tenants_of(clusters); ++i) submit(command::CreateTenant{tenant_name(i, clusters)});
    controller_.mesos().subscribed(MasterBooks::subscribed().subscribed(), true, now_);
    for (std::size_t i = 0; i < clusters; ++i) ESAAS_CHECK(create(i, tenant_name(i, clusters)));
    return controller_.state();
  }

 private:
  static loop::OptionsOnMesos options() {
    loop::OptionsOnMesos options;
    options.settings.catalogue.artifacts[kEngineVersion].uri = kEngineArchive;
    options.installation = "0badcafe";
    options.incarnation = "t8xk2o";
    options.task_user = "nobody";
    options.poll_idle = kAge;
    return options;
  }

  void submit(command::Command command) {
    loop::Submission submission;
    submission.command = std::move(command);
    submission.caller = {.token_id = "root", .tenant = "", .role = model::TOKEN_ROLE_ADMIN, .address = "127.0.0.1"};
    controller_.submit(
        {std::move(submission)}, [](const auto& answers) { ESAAS_ASSERT(answers[0], answers[0].error().detail); },
        now_);
    settle();
  }

  void settle() {
    now_ += std::chrono::milliseconds{1};
    for (controller_.turn(now_); !ports_.posted.empty() || !ports_.calls.empty(); controller_.turn(now_)) {
      ports_.run_posted();
      for (const auto& call : std::exchange(ports_.calls, {})) {
        for (const auto& event : books_.take(call)) controller_.mesos().take(event, now_);
      }
    }
    ports_.observed.clear();
    ports_.questions_asked.clear();
  }

  Result<void> create(std::size_t number, const std::string& tenant) {
    const std::string name = cluster_name(number);
    submit(creation_of(name, tenant));
    controller_.mesos().take(MasterBooks::offers_for(number, model::role_of_tenant(tenant)), now_);
    settle();
    const state::Cluster& cluster = *controller_.state().find_cluster(name);
    for (int step = 0; !cluster.active_operation().empty(); ++step) {
      if (step == kStepsMax) return fail(ErrorCode::kInternal, "never created: " + cluster.DebugString());
      now_ += std::chrono::milliseconds{1};
      ESAAS_TRY(auto seen, observation_of(number, now_));
      controller_.polls().answered(name, std::move(seen), now_);
      settle();
    }
    return {};
  }

  MasterBooks& books_;
  Time now_;
  std::unique_ptr<store::LogWriter> writer_;
  loop::PublishedState published_;
  loop::FakePorts ports_;
  loop::ControllerOnMesos controller_;
};

class History {
 public:
  History(state::FleetState& fleet, std::int64_t step_us) : fleet_(fleet), step_us_(step_us) {
    for (const auto& [name, cluster] : fleet.clusters) clusters_.push_back(&cluster);
  }

  void write_up_to(std::uint64_t seq, store::EventLog& log) {
    const auto writer = store::make_group_commit_writer(log, {.queued_events_max = 8 * kEventsPerPart});
    while (fleet_.seq() < seq) {
      part_.events.reserve(kEventsPerPart);
      while (part_.events.size() < kEventsPerPart && fleet_.seq() < seq)
        add_incident(*clusters_[random_() % clusters_.size()]);
      while (writer->room() < part_.events.size()) std::this_thread::sleep_for(std::chrono::milliseconds{2});
      const auto check = [](const auto& outcome) { ESAAS_ASSERT(outcome, outcome.error().detail); };
      check(writer->submit(std::exchange(part_, {}), check));
    }
  }

 private:
  void add(const state::Cluster& cluster, const auto& fill) {
    event::Event& event = part_.events.emplace_back();
    event.set_seq(fleet_.seq() + 1);
    event.set_time_at_us(fleet_.head.time_at_us() + step_us_);
    event.set_wall_at_us(event.time_at_us());
    event.set_leader_term(fleet_.head.leader_term());
    event.set_schema_version(event::kSchemaVersion);
    event.set_min_reader_version(event::kSchemaVersion);
    event.set_cluster(cluster.name());
    event.set_tenant(cluster.tenant());
    event.set_cause_seq(cluster.revision());
    event.mutable_actor()->set_kind(event::ACTOR_KIND_ELASTICSEARCH);
    fill(event);
    state::evolve(fleet_, event);
  }

  void add_health(const state::Cluster& cluster, model::HealthStatus status, std::uint32_t nodes) {
    add(cluster, [&](event::Event& event) {
      auto& changed = *event.mutable_cluster_health_changed();
      model::Health& after = *changed.mutable_after() = *changed.mutable_before() = cluster.health();
      after.set_status(status);
      after.set_nodes(nodes);
      after.set_data_nodes(nodes);
    });
  }

  void label(const state::Cluster& cluster, event::Event& event) {
    event.mutable_actor()->set_kind(event::ACTOR_KIND_USER);
    event.mutable_actor()->set_name("deploy-" + cluster.tenant());
    event.mutable_actor()->set_address("127.0.0.1");
    event.clear_cause_seq();
    event.set_operation_id(model::operation_id(event.seq()));
    auto& requested = *event.mutable_operation_requested();
    requested.set_id(event.operation_id());
    requested.set_method("PATCH");
    requested.set_url("/v1/clusters/" + cluster.name() + "/labels");
    *requested.mutable_fulfilment()->mutable_labels_before() = cluster.labels();
    model::Label& label = *requested.mutable_request()->mutable_label()->add_labels();
    label.set_key("release");
    label.set_value(std::to_string(random_() % 1000));
  }

  void add_incident(const state::Cluster& cluster) {
    const state::Node& node = cluster.nodes(static_cast<int>(random_() % kClusterNodes));
    // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): add() folds, which changes the node
    const std::string start = node.start_id();
    add(cluster, [&](event::Event& event) { event.mutable_node_left()->set_node(node.name()); });
    add_health(cluster, model::HEALTH_STATUS_YELLOW, kClusterNodes - 1);
    add(cluster, [&](event::Event& event) {
      event.mutable_node_joined()->set_node(node.name());
      event.mutable_node_joined()->set_task_id(node.task().task_id());
      event.mutable_node_joined()->set_start_id(start);
    });
    add_health(cluster, model::HEALTH_STATUS_GREEN, kClusterNodes);
    add(cluster, [&](event::Event& event) { label(cluster, event); });
  }

  state::FleetState& fleet_;
  const std::int64_t step_us_;
  std::vector<const state::Cluster*> clusters_;
  std::mt19937_64 random_{1};
  store::Batch part_;
};

Result<void> keep_state(const fs::path& data, const store::EventLog& log, const state::FleetState& fleet) {
  const auto begin = Steady::now();
  ESAAS_TRY(const store::Snapshot snapshot, store::take_snapshot(log, fleet));
  fmt::print("  a snapshot's {} bytes are encoded in {:.3f} s\n", snapshot.fleet.size(), seconds_between(begin));
  ESAAS_TRY(auto snapshots, store::SnapshotStore::open(store::snapshot_directory(data)));
  ESAAS_CHECK(snapshots.save(snapshot));
  const fs::path past = store::past_directory(data) / ("version-" + std::to_string(store::kStateVersion));
  fs::create_directories(past);
  return store::write_durably(past / (std::to_string(snapshot.seq) + ".state"), store::encode_snapshot(snapshot));
}

}  // namespace

Result<void> generate_fleet(const fs::path& folder, std::size_t clusters, std::uint64_t events) {
  const fs::path data = folder / "data";
  fs::remove_all(data);
  fs::create_directories(data);
  MasterBooks books;
  {
    ESAAS_TRY(const auto log, store::open_rocksdb_log({.directory = store::log_directory(data), .is_copy = true}));
    const Time now = std::chrono::floor<Duration>(std::chrono::system_clock::now());
    ESAAS_TRY(state::FleetState fleet, Founder(*log, books, now - kAge).found(clusters));
    const std::int64_t span_us = to_us(now - std::chrono::hours{1}) - fleet.head.time_at_us();
    History history(fleet, span_us / static_cast<std::int64_t>(events));
    history.write_up_to(events - std::min(kBehindSnapshot, events / 10), *log);
    ESAAS_CHECK(keep_state(data, *log, fleet));
    history.write_up_to(events, *log);
    ESAAS_CHECK(log->sync());
  }
  ESAAS_CHECK(store::acknowledge_all(store::log_directory(data)));
  return store::write_durably(folder / "books", books.save());
}

}  // namespace esaas::bench
