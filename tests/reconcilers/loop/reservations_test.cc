// What is reserved for us: places whose machine is another agent now, agents that are gone, and the ledger.
#include <gtest/gtest.h>

#include "tests/reconcilers/loop/controller_fixture.h"

namespace esaas::loop {
namespace {

namespace wire = mesos::wire;

class ReservationsTest : public ControllerFixture {
 protected:
  /// The books of a master that knows agent-1 and nothing that is reserved on it.
  static wire::master::Response::GetAgents empty_books() {
    wire::master::Response::GetAgents agents;
    auto& agent = *agents.add_agents();
    agent.mutable_agent_info()->mutable_id()->set_value("agent-1");
    agent.mutable_agent_info()->set_hostname("127.0.0.11");
    agent.set_active(true);
    agent.set_version("1.11.0");
    return agents;
  }
  /// The master does not know of the creation of the node's volume.
  void say_unknown() {
    Event event;
    event.set_type(Event::UPDATE_OPERATION_STATUS);
    auto& status = *event.mutable_update_operation_status()->mutable_status();
    status.mutable_operation_id()->set_value(search_node().create_operation());
    status.set_state(wire::OPERATION_UNKNOWN);
    give(event);
  }
  /// Its agent becomes unreachable and a person declares it lost, while no other agent has room.
  void lose_the_node() {
    place_search();
    report(wire::TASK_UNREACHABLE);
    settle();
    ASSERT_TRUE(submit(command::DeclareLost{{}, "search", search_node().name(), {}}));
    settle();
  }
};

TEST_F(ReservationsTest, AMachineThatIsAnotherAgentNowKeepsItsNodesPlace) {
  place_search();
  const auto place = search_node().place();
  report(wire::TASK_UNREACHABLE);
  settle();
  offer_reserved("o2", "agent-2", place);
  EXPECT_EQ(search_node().place().agent_id(), "agent-2");
  EXPECT_EQ(search_node().place().volume_id(), place.volume_id());
  // What ran under the old name is gone, so the node is launched again, on what the offer shows.
  const auto accepts = ports_.calls_of(Call::ACCEPT);
  ASSERT_EQ(accepts.size(), 2U);
  EXPECT_EQ(accepts.back().accept().operations(0).type(), wire::Offer::Operation::LAUNCH);
}

TEST_F(ReservationsTest, AnOfferIsNoProofAgainstATaskThatMesosHoldsForRunning) {
  place_search();
  const auto place = search_node().place();
  report(wire::TASK_RUNNING);
  settle();
  offer_reserved("o2", "agent-2", place);
  EXPECT_EQ(search_node().place().agent_id(), "agent-1");
}

TEST_F(ReservationsTest, AnUnknownReservationIsAskedAboutAgainWhileItsTaskIsOutOfSight) {
  subscribe();
  ASSERT_TRUE(submit(command::CreateTenant{"shop"}));
  ASSERT_TRUE(submit(create("search")));
  offer("o1");
  ASSERT_EQ(search_node().place_status(), state::PLACE_STATUS_INTENDED);
  ASSERT_TRUE(search_node().has_task()) << "launched in the same call";
  report(wire::TASK_UNKNOWN);
  settle();
  say_unknown();
  EXPECT_EQ(search_node().place_status(), state::PLACE_STATUS_INTENDED) << "where the task is must not be forgotten";
  // It never came to be.
  report(wire::TASK_GONE);
  settle();
  say_unknown();
  EXPECT_TRUE(logged(event::Event::kPlaceFailed).empty())
      << "just after an agent came back the master may not know yet";
  now_ += std::chrono::seconds{5};
  say_unknown();
  EXPECT_EQ(logged(event::Event::kPlaceFailed).size(), 1U);
}

TEST_F(ReservationsTest, AReservationThatNeverReachedTheMasterFailsFiveSecondsAfterAFailover) {
  subscribe();
  ASSERT_TRUE(submit(command::CreateTenant{"shop"}));
  ASSERT_TRUE(submit(create("search")));
  offer("o1");
  restart();
  ports_.calls.clear();
  subscribe();
  report(wire::TASK_GONE);
  const Time deadline = now_ + std::chrono::seconds{5};
  for (; now_ <= deadline; now_ += std::chrono::milliseconds{100}) {
    ASSERT_TRUE(logged(event::Event::kPlaceFailed).empty());
    settle();
    const bool is_asked = !ports_.calls_of(Call::RECONCILE_OPERATIONS).empty();
    ports_.calls.clear();
    if (is_asked) say_unknown();
  }
  EXPECT_EQ(logged(event::Event::kPlaceFailed).size(), 1U);
}

TEST_F(ReservationsTest, ThatAnAgentIsGoneForGoodIsNewsOfAStoppedNodesPlace) {
  place_search();
  report(wire::TASK_FAILED);
  settle();
  report(wire::TASK_GONE_BY_OPERATOR);
  settle();
  EXPECT_EQ(search_node().place_status(), state::PLACE_STATUS_NONE) << search_node().ShortDebugString();
}

TEST_F(ReservationsTest, ASupersededTaskIsKilledOnlyWhenAKillCanReachIt) {
  place_search();
  const std::string first = search_node().task().task_id();
  const auto place = search_node().place();
  report(wire::TASK_UNREACHABLE);
  settle();
  offer_reserved("o2", "agent-2", place);
  ASSERT_NE(search_node().task().task_id(), first);
  const auto say = [&](wire::TaskState state) {
    Event event;
    event.set_type(Event::UPDATE);
    auto& status = *event.mutable_update()->mutable_status();
    status.mutable_task_id()->set_value(first);
    status.mutable_agent_id()->set_value("agent-1");
    status.set_state(state);
    give(event);
    return ports_.calls_of(Call::KILL).size();
  };
  const std::uint64_t before = log_.last_seq();
  EXPECT_EQ(say(wire::TASK_UNREACHABLE), 0U);
  EXPECT_EQ(say(wire::TASK_UNKNOWN), 0U);
  EXPECT_EQ(log_.last_seq(), before);
  EXPECT_EQ(say(wire::TASK_RUNNING), 1U);
}

TEST_F(ReservationsTest, ANodeThatWasDeclaredLostDoesNotWaitForItsFormerTaskAgain) {
  lose_the_node();
  ASSERT_EQ(search_node().place_status(), state::PLACE_STATUS_NONE);
  const std::string former = search_node().task().task_id();
  report(wire::TASK_UNREACHABLE);  // the answer to a reconciliation, before any agent has room
  settle();
  offer("o2");
  EXPECT_NE(search_node().task().task_id(), former);
}

TEST_F(ReservationsTest, TheTaskOfANodeThatWasDeclaredLostIsKilledWhenItReturns) {
  lose_the_node();
  report(wire::TASK_RUNNING);
  settle();
  ASSERT_EQ(ports_.calls_of(Call::KILL).size(), 1U);
  EXPECT_EQ(ports_.calls_of(Call::KILL)[0].kill().task_id().value(), search_node().task().task_id());
  report(wire::TASK_KILLED);
  settle();
  EXPECT_EQ(search_node().task().state(), model::TASK_STATE_KILLED);
}

TEST_F(ReservationsTest, TheLedgerIsOneQuestionForAllWhoAskAndNeedsAMaster) {
  std::vector<Result<reconcile::Ledger>> answers;
  const auto keep = [&answers](Result<reconcile::Ledger> ledger) { answers.push_back(std::move(ledger)); };
  controller_->mesos().audit().ask(keep, now_);
  ASSERT_EQ(answers.size(), 1U);
  EXPECT_EQ(answers[0].error().code, ErrorCode::kUnavailable);
  place_search();
  controller_->mesos().audit().ask(keep, now_);
  controller_->mesos().audit().ask(keep, now_);
  EXPECT_EQ(ports_.agents_asked, 1);
  list_agents(empty_books());
  settle();
  ASSERT_EQ(answers.size(), 3U);
  ASSERT_TRUE(answers[2].has_value());
  ASSERT_EQ(answers[2]->lines.size(), 1U);
  EXPECT_EQ(answers[2]->lines[0].status, reconcile::LedgerStatus::kMissing);
}

TEST_F(ReservationsTest, TheLedgerIsComparedEveryFewMinutesWhileThereIsAMaster) {
  now_ += std::chrono::hours{1};
  settle();
  EXPECT_EQ(ports_.agents_asked, 0);
  subscribe();
  now_ += std::chrono::minutes{11};
  settle();
  EXPECT_EQ(ports_.agents_asked, 1);
  controller_->mesos().audit().answered(fail(ErrorCode::kUnavailable, "away"), now_);
  settle();
  EXPECT_EQ(ports_.agents_asked, 1);
  now_ += std::chrono::minutes{11};
  settle();
  EXPECT_EQ(ports_.agents_asked, 2);
}

TEST_F(ReservationsTest, TheLedgerIsComparedMoreOftenWhileANodeIsUnreachable) {
  const auto comparisons_in_eight_minutes = [this] {
    const int before = ports_.agents_asked;
    for (int second = 0; second < 480; ++second) {
      now_ += std::chrono::seconds{1};
      settle();
      controller_->mesos().audit().answered(fail(ErrorCode::kUnavailable, "away"), now_);
    }
    return ports_.agents_asked - before;
  };
  place_search();
  report(wire::TASK_RUNNING);
  EXPECT_EQ(comparisons_in_eight_minutes(), 1);
  report(wire::TASK_UNREACHABLE);
  EXPECT_GE(comparisons_in_eight_minutes(), 4) << "its machine may be back as a new agent";
}

TEST_F(ReservationsTest, TheLedgerIsAnsweredWhenWhatItTellsIsDurable) {
  place_search();
  std::size_t answers = 0;
  controller_->mesos().audit().ask([&answers](const Result<reconcile::Ledger>&) { ++answers; }, now_);
  report(wire::TASK_FAILED);
  list_agents(empty_books());
  EXPECT_EQ(answers, 0U);
  settle();
  EXPECT_EQ(answers, 1U);
}

TEST_F(ReservationsTest, NotEverybodyMayWaitForTheLedgerAtOnce) {
  place_search();
  std::size_t refused = 0;
  for (int i = 0; i < 1'001; ++i) {
    controller_->mesos().audit().ask([&refused](const Result<reconcile::Ledger>& ledger) { refused += ledger ? 0 : 1; },
                                     now_);
  }
  EXPECT_EQ(refused, 1U);
}

}  // namespace
}  // namespace esaas::loop
