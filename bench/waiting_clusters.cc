// What clusters cost that wait for places which nothing offers.
//
//   idle/clusters/C/N     C clusters of N nodes wait, as an installation that is full has them. Every 10 s a few full
//                         agents offer what is left of them. One iteration is one second of virtual time, so that the
//                         CPU time beside it is what the controller's thread works in a second. Aim: under 10 ms, 1 %
//                         of a core, with 5,000 clusters as with one of 1,000 nodes.
//   create/clusters/C/N   from one more `create` to its answer, as many clusters waiting. Aim: under 5 ms.
//
// One thread, the whole controller with ports that do nothing and a log in memory. Each is run at a tenth of its size
// too: what grows faster than the clusters do shows between the two. The clock is driven by hand, from one moment that
// the controller wants to be woken at to the next.

#include <benchmark/benchmark.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "bench/smoke.h"
#include "core/base/assert.h"
#include "reconcilers/mesos/protocol/resources.h"
#include "tests/reconcilers/loop/fake_ports.h"
#include "tests/reconcilers/loop/on_mesos.h"
#include "tests/store/memory_event_log.h"

namespace esaas::bench {
namespace {

namespace wire = mesos::wire;

constexpr double kIdleAimMs = 10;
constexpr double kCreateAimMs = 5;
constexpr const char* kRole = "es-shop";
constexpr int kFullAgents = 8;
constexpr std::chrono::seconds kOffersEvery{10};
/// Every wait has been looked at again by then, and what is told once has been told.
constexpr std::chrono::seconds kWarmUp{90};
constexpr int kSeconds = 60;

loop::Submission by_admin(command::Command command) {
  loop::Submission submission;
  submission.command = std::move(command);
  submission.caller = {.token_id = "root", .tenant = "", .role = model::TOKEN_ROLE_ADMIN, .address = "127.0.0.1"};
  return submission;
}

loop::Submission create(const std::string& name, std::uint32_t nodes) {
  command::SubmitOperation operation;
  operation.cluster = name;
  auto& request = *operation.request.mutable_create();
  request.set_name(name);
  request.set_tenant("shop");
  request.mutable_spec()->set_version("2.3.3");
  auto& group = *request.mutable_spec()->add_node_groups();
  group.set_name("data");
  group.add_roles(model::NODE_ROLE_MASTER);
  group.add_roles(model::NODE_ROLE_DATA);
  group.set_count(nodes);
  group.mutable_resources()->set_cpus_milli(1000);
  group.mutable_resources()->set_mem_mib(2048);
  group.mutable_resources()->set_disk_mib(4096);
  return by_admin(std::move(operation));
}

/// What is left of agents that are full: too little of everything.
wire::scheduler::Event leftovers(int round) {
  wire::scheduler::Event event;
  event.set_type(wire::scheduler::Event::OFFERS);
  for (int i = 0; i < kFullAgents; ++i) {
    auto& offer = *event.mutable_offers()->add_offers();
    offer.mutable_id()->set_value("O" + std::to_string(round) + "-" + std::to_string(i));
    offer.mutable_agent_id()->set_value("S" + std::to_string(i));
    offer.mutable_framework_id()->set_value("fw-1");
    offer.set_hostname("agent-" + std::to_string(i) + ".example.org");
    offer.mutable_allocation_info()->set_role(kRole);
    for (auto resource : {mesos::scalar_resource("cpus", 0.2, kRole), mesos::scalar_resource("mem", 256, kRole),
                          mesos::scalar_resource("disk", 512, kRole), mesos::port_resource(31000, 31500, kRole)}) {
      resource.clear_allocation_info();
      *offer.add_resources() = std::move(resource);
    }
  }
  return event;
}

class Fleet {
 public:
  Fleet(std::int64_t clusters, std::uint32_t nodes) {
    loop::OptionsOnMesos options;
    options.settings.catalogue.artifacts["2.3.3"].uri = "file:///archive.tar.gz";
    controller_ = std::make_unique<loop::ControllerOnMesos>(std::move(options), state::FleetState(), log_, *writer_,
                                                            published_, ports_);
    controller_->start(now_);
    settle();
    submit(by_admin(command::CreateTenant{"shop"}));
    wire::scheduler::Event::Subscribed subscribed;
    subscribed.mutable_framework_id()->set_value("fw-1");
    controller_->mesos().subscribed(subscribed, false, now_);
    settle();
    for (std::int64_t i = 0; i < clusters; ++i) submit(create("c" + std::to_string(i), nodes));
    pass(kWarmUp);
  }

  void submit(loop::Submission submission) {
    bool answered = false;
    std::vector<loop::Submission> one;
    one.push_back(std::move(submission));
    controller_->submit(
        std::move(one),
        [&answered](const auto& answers) {
          ESAAS_ASSERT(answers.front().has_value(), answers.front().error().detail);
          answered = true;
        },
        now_);
    settle();
    ESAAS_ASSERT(answered, "a command is answered once it is in the log");
  }

  /// Lets time pass.
  void pass(Duration span) {
    const Time end = now_ + span;
    while (true) {
      const Time next = std::max(std::min(wake_at_.value_or(next_offers_), next_offers_), now_);
      if (next > end) break;
      now_ = next;
      if (now_ >= next_offers_) {
        controller_->mesos().take(leftovers(round_++), now_);
        next_offers_ += kOffersEvery;
      }
      settle();
      ESAAS_ASSERT(!wake_at_ || *wake_at_ > now_, "the controller wants to be woken later");
    }
    now_ = end;
  }

  [[nodiscard]] bool all_wait() const {
    return std::ranges::all_of(controller_->state().clusters, [](const auto& item) {
      return item.second.holds_size() >= item.second.nodes_size() &&
             std::ranges::none_of(item.second.nodes(), [](const auto& node) { return node.has_place(); });
    });
  }

 private:
  void settle() {
    wake_at_ = controller_->turn(now_);
    while (!ports_.posted.empty()) {
      ports_.run_posted();
      wake_at_ = controller_->turn(now_);
    }
    ports_.calls.clear();
  }

  Time now_ = from_us(1'475'000'000'000'000);
  Time next_offers_ = now_;
  std::optional<Time> wake_at_;
  int round_ = 0;
  store::MemoryEventLog log_;
  std::unique_ptr<store::LogWriter> writer_ = store::make_immediate_writer(log_);
  loop::PublishedState published_;
  loop::FakePorts ports_;
  std::unique_ptr<loop::ControllerOnMesos> controller_;
};

void idle(benchmark::State& state) {
  Fleet fleet(state.range(0), static_cast<std::uint32_t>(state.range(1)));
  for (auto iteration : state) {
    (void)iteration;
    fleet.pass(std::chrono::seconds{1});
  }
  ESAAS_ASSERT(fleet.all_wait(), "nothing has a place");
  state.counters["aim_ms"] = kIdleAimMs;
}

void create_one_more(benchmark::State& state) {
  const auto nodes = static_cast<std::uint32_t>(state.range(1));
  Fleet fleet(state.range(0), nodes);
  int number = 0;
  for (auto iteration : state) {
    (void)iteration;
    fleet.submit(create("more-" + std::to_string(number++), 3));
  }
  state.counters["aim_ms"] = kCreateAimMs;
}

void fleets(benchmark::internal::Benchmark* bench) {
  const auto clusters = static_cast<std::int64_t>(size_of_run(5'000, 40));
  const auto nodes = static_cast<std::int64_t>(size_of_run(1'000, 40));
  bench->Args({clusters / 10, 3})->Args({clusters, 3})->Args({1, nodes / 10})->Args({1, nodes});
  bench->Unit(benchmark::kMillisecond);
}

BENCHMARK(idle)->Name("idle/clusters")->Apply(fleets)->Iterations(static_cast<std::int64_t>(size_of_run(kSeconds, 10)));
BENCHMARK(create_one_more)
    ->Name("create/clusters")
    ->Apply(fleets)
    ->Iterations(static_cast<std::int64_t>(size_of_run(50, 2)));

}  // namespace
}  // namespace esaas::bench

BENCHMARK_MAIN();
