// The controller on a platform whose own scheduler places the tasks. Nothing of Mesos takes part.

#include "reconcilers/loop/platform.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/reconcilers/loop/controller_fixture.h"

namespace esaas::loop {
namespace {

/// Offers room under placeholder names, and then runs each node on the next of its machines.
class SelfPlacing final : public Platform {
 public:
  SelfPlacing(PlatformContext context, int rooms) : context_(std::move(context)) {
    for (int i = 0; i < rooms; ++i) {
      reconcile::Offer room;
      room.id = room.agent_id = room.hostname = "room-" + std::to_string(i);
      room.unreserved = {.cpus_milli = 1'000, .mem_mib = 512, .disk_mib = 512};
      room.ports = {{9'200, 9'300}};
      rooms_.add(std::move(room));
    }
  }

  void begin(Time, Time) override {}
  void connect() override { connected_ = true; }
  void before_plans(Time now) override {
    for (const auto& [cluster, intent] : std::exchange(performed_, {})) report(cluster, intent, now);
  }
  void after_plans(Time) override {}
  [[nodiscard]] std::optional<Time> next() const override { return std::nullopt; }
  [[nodiscard]] Capacity capacity_for(const state::Cluster&) const override { return {}; }
  [[nodiscard]] const reconcile::OfferSet* offers_for(const state::Cluster&) const override { return &rooms_; }
  Effect prepare(const std::string& cluster, const std::vector<event::Event>& intents) override {
    for (const event::Event& intent : intents) {
      for (std::size_t i = 0; i < rooms_.size(); ++i) {
        if (rooms_[i].id == intent.place_intended().offer_id()) rooms_.take(i);
      }
    }
    return [this, cluster](const model::Place&, const std::vector<event::Event>& durable) {
      for (const event::Event& intent : durable) {
        EXPECT_LE(intent.seq(), context_.log.last_seq());
        performed_.emplace_back(cluster, intent);
      }
    };
  }
  void planned(const std::string&, const reconcile::OfferSet&, Time) override {}
  void forget(const std::string&) override {}
  void tenants_changed(Time) override {}
  [[nodiscard]] Result<void> check(const command::Command&, const std::vector<event::Event>&) const override {
    return {};
  }
  void compare(std::function<void(Result<reconcile::Ledger>)> answer, Time) override { answer(ledger_); }
  [[nodiscard]] PlatformStatus status() const override { return {.connected = connected_, .ledger = ledger_}; }

 private:
  void report(const std::string& cluster, const event::Event& intent, Time now) {
    std::vector<event::Event> outcomes;
    if (intent.has_place_intended()) {
      auto& reserved = *outcomes.emplace_back().mutable_place_reserved();
      reserved.set_node(intent.place_intended().node());
      reserved.set_volume_id(intent.place_intended().place().volume_id());
      auto& moved = *outcomes.emplace_back().mutable_place_moved();
      moved.set_node(intent.place_intended().node());
      moved.set_volume_id(intent.place_intended().place().volume_id());
      moved.set_agent_id("machine-" + std::to_string(++machines_));
      moved.set_hostname(moved.agent_id());
      moved.set_address("10.0.0." + std::to_string(machines_));
    } else if (intent.has_task_launch_intended()) {
      auto& status = *outcomes.emplace_back().mutable_task_status_changed();
      status.set_node(intent.task_launch_intended().node());
      status.set_task_id(intent.task_launch_intended().task_id());
      status.set_state(model::TASK_STATE_RUNNING);
    }
    context_.journal.append(cluster, std::move(outcomes), event::ACTOR_KIND_MESOS, intent.seq(), now);
  }

  const PlatformContext context_;
  reconcile::OfferSet rooms_;
  reconcile::Ledger ledger_;
  std::vector<std::pair<std::string, event::Event>> performed_;
  bool connected_ = false;
  int machines_ = 0;
};

TEST(Platform, ThatPlacesTasksItselfRunsACluster) {
  store::MemoryEventLog log;
  const auto writer = store::make_immediate_writer(log);
  PublishedState published;
  FakePorts ports;
  ControllerOptions options;
  options.settings.catalogue.artifacts["2.3.3"].uri = "file:///archive.tar.gz";
  Controller controller(options, {}, log, *writer, published, ports,
                        [](const PlatformContext& context) { return std::make_unique<SelfPlacing>(context, 3); });
  Time now = from_us(1'475'000'000'000'000);
  controller.start(now);
  Submission search = create("search");
  auto& spec = *std::get<command::SubmitOperation>(search.command).request.mutable_create()->mutable_spec();
  spec.mutable_node_groups(0)->set_count(3);
  controller.submit({by_admin(command::CreateTenant{"shop"}), search}, [](const auto&) {}, now);
  for (int turn = 0; turn < 10; ++turn) {
    controller.turn(now += std::chrono::milliseconds{100});
    ports.run_posted();
  }

  EXPECT_TRUE(controller.platform().status().connected);
  const state::Cluster* cluster = controller.state().find_cluster("search");
  ASSERT_NE(cluster, nullptr);
  std::vector<std::string> hosts;
  for (const state::Node& node : cluster->nodes()) {
    EXPECT_EQ(node.task().state(), model::TASK_STATE_RUNNING) << node.name();
    hosts.push_back(node.place().hostname());
  }
  EXPECT_THAT(hosts, ::testing::UnorderedElementsAre("machine-1", "machine-2", "machine-3"));
  ASSERT_FALSE(ports.observed.empty());
  EXPECT_THAT(ports.observed.back().nodes, ::testing::Each(::testing::Key(::testing::StartsWith("10.0.0."))));
  EXPECT_TRUE(ports.calls.empty());
}

}  // namespace
}  // namespace esaas::loop
