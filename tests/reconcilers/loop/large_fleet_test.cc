// A large fleet is taken in by and by, and what rests costs nothing.

#include <algorithm>

#include "bench/converged_cluster.h"
#include "core/model/rule_ids.h"
#include "core/state/fleet_codec.h"
#include "tests/reconcilers/loop/controller_fixture.h"

namespace esaas::loop {
namespace {

using namespace std::chrono_literals;

class LargeFleet : public ControllerFixture {
 protected:
  state::FleetState fleet_of(std::size_t clusters) {
    state::FleetState fleet = controller_->state();
    fleet.head.add_tenants()->set_name("shop");
    for (std::size_t i = 0; i < clusters; ++i) {
      const std::string name = "c" + std::to_string(i);
      fleet.clusters.emplace(name, bench::converged_cluster(name, 1));
    }
    return fleet;
  }
  void pass(Duration time) {
    now_ += time;
    settle();
  }
  [[nodiscard]] std::vector<event::Event> logged_of(const std::string& cluster) const {
    std::vector<event::Event> events;
    for (std::uint64_t seq = 1; seq <= log_.last_seq(); ++seq) {
      if (auto event = log_.read_one(seq); event->cluster() == cluster) events.push_back(std::move(*event));
    }
    return events;
  }
  [[nodiscard]] std::size_t polls_of(const std::string& cluster) const {
    return static_cast<std::size_t>(std::ranges::count(ports_.observed, cluster, &ClusterAddress::cluster));
  }
  /// Each as it was.
  void answer_all() {
    for (const std::size_t end = ports_.observed.size(); answered_ < end; ++answered_) {
      const std::string name = ports_.observed[answered_].cluster;
      reconcile::Observation seen;
      seen.observed_at = now_;
      seen.health = controller_->state().find_cluster(name)->health();
      seen.nodes = {"data-0"};
      controller_->polls().answered(name, seen, now_);
    }
  }

  std::size_t answered_ = 0;
};

TEST_F(LargeFleet, AStartAsksTheTroubledFirstAndTheOthersByAndBy) {
  state::FleetState fleet = fleet_of(2'000);
  fleet.clusters.at("c999").mutable_health()->set_status(model::HEALTH_STATUS_RED);
  begin(std::move(fleet));
  EXPECT_EQ(polls_of("c999"), 1U);
  EXPECT_LT(ports_.observed.size(), 200U);
  pass(400ms);
  EXPECT_EQ(ports_.observed.size(), 128U + 100U);
  for (int i = 0; i < 76; ++i) {
    answer_all();
    pass(100ms);
  }
  EXPECT_EQ(ports_.observed.size() - polls_of("c999"), 1'999U);
}

TEST_F(LargeFleet, PollsThatAreNotAnsweredDoNotTakeASocketForEveryCluster) {
  state::FleetState fleet = fleet_of(2'000);
  for (auto& [name, cluster] : fleet.clusters) cluster.set_tenant("of-" + name);
  begin(std::move(fleet));
  pass(8s);
  EXPECT_EQ(ports_.observed.size(), 512U);
  answer_all();
  pass(1ms);
  EXPECT_EQ(ports_.observed.size(), 1'024U);
}

TEST_F(LargeFleet, ATenantWhoseClustersDoNotAnswerLeavesRoomForTheOthers) {
  state::FleetState fleet = fleet_of(2'000);
  fleet.clusters.at("c999").set_tenant("games");  // the last to be due
  begin(std::move(fleet));
  pass(8s);
  EXPECT_EQ(polls_of("c999"), 1U);
  EXPECT_NEAR(static_cast<double>(ports_.observed.size()), 512 * 2 / 3.0, 2);
}

TEST_F(LargeFleet, AConfiguredIntervalSpreadsThePollsOverItself) {
  options_.poll_at_rest = 100s;
  begin(fleet_of(1'000));
  answer_all();
  const std::size_t at_once = ports_.observed.size();
  pass(30s);
  EXPECT_NEAR(static_cast<double>(ports_.observed.size() - at_once), 300, 2);
  EXPECT_EQ(polls_of("c0"), 1U);
}

TEST_F(LargeFleet, AtRestItIsAskedLessOftenButBeforeObservationsAreTooOld) {
  options_.poll_idle = 100ms;
  options_.settings.observation_age_max = 900ms;
  begin(fleet_of(1'000));
  answer_all();
  pass(300ms);
  answer_all();
  pass(200ms);
  answer_all();
  EXPECT_EQ(polls_of("c0"), 1U);
  pass(100ms);
  EXPECT_EQ(polls_of("c0"), 2U);
}

TEST_F(LargeFleet, ADryRunGoesByTheLastAnswerOfAClusterThatIsAskedRarely) {
  options_.poll_at_rest = 100s;
  begin(fleet_of(1));
  answer_all();
  pass(60s);
  command::SubmitOperation restart;
  restart.cluster = "c0";
  restart.request.mutable_restart();
  Result<Preview> shown = fail(ErrorCode::kInternal, "no answer");
  controller_->preview(by_admin(restart), [&](const Result<Preview>& preview) { shown = preview; }, now_);
  settle();
  ASSERT_TRUE(shown) << shown.error().detail;
  EXPECT_EQ(std::ranges::count(shown->holds, rule::kHealthUnknown, &state::Hold::rule), 0);
}

TEST_F(LargeFleet, AStartLooksAtEveryClusterThoughNotInOneTurn) {
  state::FleetState fleet = fleet_of(2'000);
  // The last by name. It looks as if it rested.
  fleet.clusters.at("c999").mutable_spec()->mutable_node_groups(0)->set_count(2);
  begin(std::move(fleet));
  EXPECT_EQ(controller_->state().find_cluster("c999")->nodes_size(), 1);
  pass(1s);
  EXPECT_EQ(controller_->state().find_cluster("c999")->nodes_size(), 2);
}

TEST_F(LargeFleet, AnEvacuationHasEveryClusterLookedAtThoughNotInOneTurn) {
  state::FleetState fleet = fleet_of(2'000);
  const std::string agent = fleet.clusters.at("c999").nodes(0).place().agent_id();
  begin(std::move(fleet));
  pass(1s);
  const auto is_touched = [&](const char* name) { return !logged_of(name).empty(); };
  ASSERT_FALSE(is_touched("c0"));
  ASSERT_TRUE(submit(command::EvacuateAgent{agent, "repair"}));
  EXPECT_TRUE(is_touched("c0"));
  EXPECT_FALSE(is_touched("c999"));
  pass(1s);
  EXPECT_TRUE(is_touched("c999"));
}

TEST_F(LargeFleet, APageLooksAtNoClusterBeyondItsOwn) {
  begin(fleet_of(2'000));
  for (const char* tenant : {"", "shop"}) {
    std::size_t looked_at = 0;
    const auto is_even = [&](const state::Cluster&) { return ++looked_at % 2 == 0; };
    const FleetView view = published_.clusters_in({tenant, "c5", 2, is_even});
    ASSERT_EQ(view.clusters.size(), 2U);
    EXPECT_EQ(view.clusters[0]->name(), "c50");
    EXPECT_EQ(view.clusters[1]->name(), "c501");
    EXPECT_EQ(looked_at, 4U);
  }
  EXPECT_TRUE(published_.clusters_in({"bank", "", 2, [](const state::Cluster&) { return true; }}).clusters.empty());
}

TEST_F(LargeFleet, ASnapshotFromThePublishedObjectsIsTheStateAtItsEvent) {
  place_search();
  std::map<std::uint64_t, std::string> states;
  std::vector<Picture> pictures;
  const auto ask = [&] {
    controller_->picture_when_durable([&](Picture picture) { pictures.push_back(std::move(picture)); });
  };
  const auto sequence = [&](const char* name) { controller_->submit({create(name)}, [](const auto&) {}, now_); };
  const auto turn = [&] {
    controller_->turn(now_);
    states[controller_->state().seq()] = state::encode(controller_->state());
  };
  turn();
  ask();  // all is durable
  sequence("first");
  turn();
  ask();  // a part is on its way
  sequence("second");
  ask();  // another is pending, and grows
  sequence("third");
  turn();
  settle();
  ASSERT_EQ(pictures.size(), 3U);
  EXPECT_EQ(states.size(), 3U);
  for (const Picture& picture : pictures)
    EXPECT_TRUE(state::encode(*picture.head, picture.clusters, picture.operations) == states[picture.seq])
        << picture.seq;
}

TEST_F(LargeFleet, ARoleThatHasRestedIsRevivedAndSuppressedAgain) {
  for (const char* tenant : {"shop", "bank"}) ASSERT_TRUE(submit(command::CreateTenant{tenant}));
  subscribe();
  pass(options_.suppress_after);
  EXPECT_EQ(ports_.calls_of(Call::SUPPRESS).size(), 2U);
  pass(1min);
  ports_.calls.clear();
  ASSERT_TRUE(submit(create("search")));
  ASSERT_EQ(ports_.calls_of(Call::REVIVE).size(), 1U);
  offer("offer-1");
  pass(options_.suppress_after);
  ASSERT_EQ(ports_.calls_of(Call::SUPPRESS).size(), 1U);
  EXPECT_EQ(ports_.calls_of(Call::SUPPRESS)[0].suppress().roles(0), "es-shop");
}

}  // namespace
}  // namespace esaas::loop
