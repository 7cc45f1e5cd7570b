// Who may act when, among several controllers; and what a standby shows.

#include "reconcilers/runtime/ha/rules/standby.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/loop/owed_answers.h"
#include "reconcilers/runtime/ha/rules/handover.h"
#include "reconcilers/runtime/ha/rules/lease.h"
#include "store/snapshots/recovery.h"
#include "tests/store/memory_event_log.h"
#include "tests/store/sample_events.h"

namespace esaas::loop {
namespace {

using namespace std::chrono_literals;

constexpr Time kStart = from_us(1'000'000'000);
constexpr Duration kLease = 4s;

store::topic::Heartbeat heartbeat(std::uint64_t generation, std::uint64_t seq = 0, bool resigns = false) {
  store::topic::Heartbeat beat;
  beat.set_generation(generation);
  beat.set_lease_us(kLease.count());
  beat.set_seq(seq);
  beat.set_resigns(resigns);
  return beat;
}

TEST(Lease, RunsFromWhenTheHeartbeatWasSentAndNeverComesBack) {
  Lease lease(kLease, kStart);
  lease.renew(kStart + 1s);
  EXPECT_TRUE(lease.holds(kStart + 4999ms));
  EXPECT_FALSE(lease.holds(kStart + 5s));
  lease.renew(kStart + 4s);  // its acknowledgement came late
  EXPECT_FALSE(lease.holds(kStart + 5s));
}

TEST(Succession, WaitsLongerThanTheLeaderActs) {
  Succession others;
  others.take(heartbeat(3), kStart);
  EXPECT_TRUE(others.may_another_act(kStart + kLease));
  EXPECT_NE(others.leader(kStart + kLease), nullptr);
  EXPECT_FALSE(others.may_another_act(kStart + kLease + 50ms));
  EXPECT_EQ(others.leader(kStart + kLease + 50ms), nullptr);
}

TEST(Succession, AResignationEndsOnlyItsOwnLease) {
  Succession others;
  others.take(heartbeat(3), kStart);
  others.take(heartbeat(5), kStart + 1s);
  others.take(heartbeat(5, 0, true), kStart + 2s);
  others.take(heartbeat(9), kStart + 2s);
  EXPECT_TRUE(others.may_another_act(kStart + 3s, term_of(heartbeat(9)))) << "3 has not resigned";
  others.take(heartbeat(3, 0, true), kStart + 3s);
  EXPECT_FALSE(others.may_another_act(kStart + 3s, term_of(heartbeat(9))));
  EXPECT_EQ(others.leader(kStart + 3s)->generation(), 9U);
}

TEST(Succession, DoesNotWaitForItsOwnEndedTerm) {
  Succession others;
  others.take(heartbeat(3), kStart);
  others.end(term_of(heartbeat(3)));
  others.take(heartbeat(3), kStart + 1s);  // was still on its way
  EXPECT_FALSE(others.may_another_act(kStart + 1s));
}

TEST(Succession, KnowsANewLeaderWhoseGenerationHasFallen) {
  Succession others;
  auto own = heartbeat(30);
  own.set_controller("a");
  others.take(own, kStart);
  others.end(term_of(own));
  auto next = heartbeat(30);
  next.set_controller("b");
  others.take(next, kStart + 1s);
  EXPECT_TRUE(others.may_another_act(kStart + 2s));
  others.take(heartbeat(12), kStart + 9s);
  ASSERT_NE(others.leader(kStart + 10s), nullptr);
  EXPECT_EQ(others.leader(kStart + 10s)->generation(), 12U);
}

TEST(Succession, TellsTermsOfOneGenerationApart) {
  auto own = heartbeat(30);
  own.set_controller("a");
  auto of_another = own;
  of_another.set_controller("b");
  auto after_a_refill = own;
  after_a_refill.set_filling(7);
  for (const auto& next : {of_another, after_a_refill}) {
    Succession others;
    others.take(heartbeat(33), kStart);
    others.end(term_of(own));
    others.take(next, kStart + 9s);
    own.set_resigns(true);
    others.take(own, kStart + 9s);
    EXPECT_TRUE(others.may_another_act(kStart + 10s, term_of(own)));
  }
}

TEST(Succession, TheFirstAbleStandbyIsThereAndHasNoProblem) {
  Succession others;
  const auto hear = [&](const std::string& name, const std::string& problem, Time at) {
    store::topic::Presence presence;
    presence.set_controller(name);
    presence.set_problem(problem);
    others.take(presence, at);
  };
  hear("a", "", kStart);
  hear("b", "it is catching up", kStart + 5s);
  hear("c", "", kStart + 5s);
  hear("d", "", kStart + 5s);
  for (const std::string name : {"a", "b", "c", "d"})
    EXPECT_EQ(others.is_first_able(name, kStart + 6s), name == "c") << name;
}

TEST(Succession, ACopyIsCurrentAsOfTheNewestHeartbeatThatItHasReached) {
  Succession others;
  others.read_back(kStart);
  others.take(heartbeat(3, 10), kStart + 100ms);
  others.read_back(kStart + 1s);
  others.take(heartbeat(3, 20), kStart + 1100ms);
  EXPECT_EQ(others.current_at(9), std::nullopt);
  EXPECT_EQ(others.current_at(19), kStart);
  EXPECT_EQ(others.current_at(20), kStart + 1s);
}

TEST(Succession, AHeartbeatThatMayHaveWaitedDoesNotMakeACopyCurrent) {
  Succession others;
  others.take(heartbeat(3, 10), kStart);
  EXPECT_EQ(others.current_at(10), std::nullopt) << "it was in the topic before the start";
  others.read_back(kStart + 1s);
  others.take(heartbeat(3, 20), kStart + 9s);
  EXPECT_EQ(others.current_at(20), kStart + 1s) << "it came after a pause";
  others.read_back(kStart + 9s);
  others.take(heartbeat(4, 0), kStart + 10s);
  EXPECT_EQ(others.current_at(20), kStart + 1s) << "its writer has not caught up";
}

/// How long the leader of generation 3 stays beside one standby; a day: it does not make way.
struct Stay {
  Handover::Condition condition{.reaches_mesos = true};
  std::uint32_t handovers = 0;
  std::uint64_t standby_reaches = 3;
  std::string standby_problem = {};

  std::pair<Duration, std::string> run() const {
    Handover handover("a", 3, kLease, handovers, kStart);
    Succession others;
    store::topic::Presence standby;
    standby.set_controller("b");
    standby.set_reaches(standby_reaches);
    standby.set_problem(standby_problem);
    for (Duration stayed = 1s; stayed < 1h; stayed += 1s) {
      others.take(standby, kStart + stayed);
      if (const auto why = handover.look(condition, others, kStart + stayed)) return {stayed, *why};
    }
    return {24h, std::to_string(handover.handovers())};
  }
};

TEST(Handover, ComesAfterOneLeaseWithoutMesosOrStandbys) {
  using Ended = std::pair<Duration, std::string>;
  EXPECT_EQ(Stay{.handovers = 5}.run(), Ended(24h, "0"));
  EXPECT_EQ(Stay{.condition = {}}.run(), Ended(4s, "a could not reach the platform"));
  EXPECT_EQ(Stay{.standby_reaches = 0}.run(), Ended(4s, "no standby could reach a"));
  EXPECT_EQ((Stay{.condition = {.reaches_mesos = true, .can_write = false}}.run()),
            Ended(1s, "a could not write to its disk"));
}

TEST(Handover, NeedsASuccessorAndGrowsRarerWhileItDoesNotHelp) {
  EXPECT_EQ((Stay{.condition = {}, .standby_problem = "it is catching up"}.run().first), 24h);
  EXPECT_EQ((Stay{.condition = {.was_displaced = true}, .standby_problem = "it is catching up"}.run().first), 4s);
  EXPECT_EQ((Stay{.condition = {}, .handovers = 2}.run().first), 16s);
  EXPECT_EQ((Stay{.condition = {}, .handovers = 200}.run().first), 512s);
}

TEST(OwedAnswers, EachCallerHearsOnceAndLearnsWhetherALeaderSawIt) {
  OwedAnswers owed;
  std::vector<std::string> heard;
  const auto ask = [&] {
    return owed.owe<std::string>([&](const std::string& answer) { heard.push_back(answer); },
                                 [](const Error& why) { return why.rule; });
  };
  ask()("done");
  const auto late = ask();
  owed.end_term();
  late("too late");
  EXPECT_EQ(ask(), nullptr);
  EXPECT_THAT(heard, ::testing::ElementsAre("done", "outcome_unknown", "no_leader"));
}

TEST(Standby, PublishesWhatItsCopyGainsAndIsPromotedWithTheSameFold) {
  store::MemoryEventLog log;
  store::testing::SampleEvents samples;
  const reconcile::Settings settings;
  Standby standby({}, log, settings, nullptr);
  for (int round = 0; round < 20; ++round) {
    ASSERT_TRUE(log.append(samples.batch(97)));
    ASSERT_TRUE(standby.advance(false, kStart));
  }
  const state::FleetState folded = store::recover(log, nullptr)->fleet;
  EXPECT_EQ(standby.status().durable_seq, folded.seq());
  ASSERT_EQ(standby.fleet().clusters.size(), folded.clusters.size());
  for (const auto& [name, cluster] : folded.clusters) {
    EXPECT_EQ(standby.cluster(name)->SerializeAsString(), cluster.SerializeAsString());
  }
  EXPECT_EQ(state::encode(standby.promote()), state::encode(folded));
}

TEST(PublishedState, FindsATenantsClustersAlsoWhenANamePassesToAnother) {
  const auto of = [](const std::string& tenant) {
    auto cluster = std::make_shared<state::Cluster>();
    cluster->set_tenant(tenant);
    return cluster;
  };
  state::FleetState fleet;
  fleet.clusters = {{"a", *of("shop")}, {"b", *of("shop")}, {"c", *of("shops")}};
  PublishedState published;
  published.reset(fleet);
  EXPECT_EQ(published.fleet_of("shop").clusters.size(), 2U);
  const auto changed = of("shop");
  published.publish(
      {.seq = 1, .clusters = {{"a", of("blog")}, {"b", changed}, {"c", nullptr}}, .operations = {}, .head = {}});
  EXPECT_THAT(published.fleet_of("shop").clusters, ::testing::ElementsAre(changed));
  EXPECT_EQ(published.fleet_of("blog").clusters.size(), 1U);
  EXPECT_TRUE(published.fleet_of("shops").clusters.empty());
}

TEST(Standby, RefusesEveryChangeAndRelaysTheUseOfAToken) {
  const store::MemoryEventLog log;
  const reconcile::Settings settings;
  std::vector<std::string> relayed;
  Standby standby({}, log, settings, [&](const command::Caller& caller) { relayed.push_back(caller.token_id); });
  std::vector<Submission> submissions(2);
  submissions[0].command = command::NoteTokenUse{};
  submissions[0].caller.token_id = "tok-1";
  std::vector<Result<Accepted>> answers;
  standby.submit(std::move(submissions), [&](std::vector<Result<Accepted>> all) { answers = std::move(all); });
  ASSERT_EQ(answers.size(), 2U);
  EXPECT_EQ(answers[1].error().rule, "no_leader");
  EXPECT_THAT(relayed, ::testing::ElementsAre("tok-1"));
}

}  // namespace
}  // namespace esaas::loop
