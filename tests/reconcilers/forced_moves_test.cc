// When the controller moves the shards of a draining node itself.

#include "reconcilers/before7/forced_moves.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json/parse.hpp>

#include "core/base/json_reading.h"
#include "core/state/evolve_cluster.h"
#include "core/state/evolve_elasticsearch.h"
#include "reconcilers/loop/attribution.h"
#include "reconcilers/nodes/rerouting.h"
#include "tests/reconcilers/scene.h"
#include "tests/reconcilers/timers.h"

namespace esaas::test {
namespace {

using reconcile::ShardState;
using std::chrono::minutes;
using std::chrono::seconds;
using testing::ElementsAre;
using testing::IsEmpty;

/// The drain of data-2 has just begun. It has three shards, and data-0 has a copy of the second.
class ForcedMoves : public testing::Test {
 protected:
  ForcedMoves() {
    scene_.observation.shards = {started(0, "data-2"), started(1, "data-2"), started(1, "data-0"),
                                 started(2, "data-2")};
    scene_.node("data-2").set_removing(true);
    state::Hold& hold = *scene_.cluster.add_holds();
    hold.set_rule(rule::kDrainWaitsForShards);
    hold.set_node("data-2");
    start_timer(scene_.cluster, event::Timer::SHARD_COPIES, "", scene_.now);
  }

  static reconcile::ShardCopy started(std::uint32_t shard, const std::string& node) {
    return {.index = "logs", .shard = shard, .state = ShardState::kStarted, .node = node, .relocating_to = {}};
  }

  /// Plans after that time, on a new observation unless the cluster is slow, and appends what is requested.
  std::vector<event::Event> requests_after(Duration time, bool is_observed = true) {
    scene_.now += time;
    if (is_observed) scene_.observation.observed_at = scene_.now;
    const reconcile::Input input = scene_.input();
    reconcile::Draft draft(input);
    reconcile::reconcile_rerouting(reconcile::View(input), draft);
    reconcile::reconcile_forced_moves(reconcile::View(input), draft);
    const reconcile::Plan plan = draft.take();
    repeats_ += static_cast<std::size_t>(std::ranges::count(plan.repeats, state::kMoveShards, purpose_of));
    std::vector<event::Event> intents;
    for (const reconcile::Action& action : plan.actions) {
      event::Event& intent = intents.emplace_back(action.events.front());
      EXPECT_TRUE(loop::is_of_a_policy(intent));
      intent.set_seq(++seq_);
      intent.set_time_at_us(to_us(scene_.now));
      state::apply(scene_.cluster, intent.elasticsearch_request_intended(), intent);
    }
    return intents;
  }

  static std::string_view purpose_of(const event::Event& intent) {
    return intent.elasticsearch_request_intended().purpose();
  }

  void answer(const event::Event& intent, bool is_accepted = true) {
    event::Event event;
    event.set_time_at_us(to_us(scene_.now));
    event::ElasticsearchRequestAnswered& answer = *event.mutable_elasticsearch_request_answered();
    answer.set_request_seq(intent.seq());
    answer.set_accepted(is_accepted);
    state::apply(scene_.cluster, answer, event);
  }

  /// The moves that are requested after that time, as "SHARD to NODE". Each request is accepted at once.
  std::vector<std::string> moves_after(Duration time) {
    const std::vector<event::Event> intents = requests_after(time);
    if (intents.empty()) return {};
    EXPECT_EQ(intents.size(), 1U);
    const event::Event& intent = intents.front();
    answer(intent);
    if (purpose_of(intent) == state::kReroute) return moves_after(Duration{1});

    const boost::json::value body = boost::json::parse(intent.elasticsearch_request_intended().body());
    std::vector<std::string> moves;
    for (const boost::json::value& command : array_at(body, {"commands"})) {
      EXPECT_EQ(string_at(command, {"move", "from_node"}), "data-2");
      moves.push_back(text_at(command, {"move", "shard"}) + " to " + text_at(command, {"move", "to_node"}));
    }
    return moves;
  }

  Scene scene_ = Scene::at_rest(3);
  std::uint64_t seq_ = 0;
  std::size_t repeats_ = 0;  ///< of moves
};

TEST_F(ForcedMoves, AfterAMinuteTwoCopiesAreOfferedToEachNodeThatLacksThemTheEmptiestFirst) {
  EXPECT_THAT(moves_after(seconds{59}), IsEmpty());
  EXPECT_THAT(moves_after(seconds{1}), ElementsAre("0 to data-1", "0 to data-0", "1 to data-1"));
}

TEST_F(ForcedMoves, TheyWaitUntilAnObservationShowsWhatTheRetryOfFailedShardsDid) {
  const auto retry = requests_after(minutes{1});
  ASSERT_THAT(retry, ElementsAre(testing::ResultOf(purpose_of, state::kReroute)));
  EXPECT_THAT(requests_after(seconds{20}), IsEmpty()) << "the retry has no answer";
  answer(retry.front());
  EXPECT_THAT(requests_after(seconds{1}, false), IsEmpty()) << "the observation is older than the answer";
  EXPECT_THAT(moves_after(seconds{1}), testing::SizeIs(3));
}

TEST_F(ForcedMoves, TheyAlsoFollowARetryThatWasRefused) {
  const auto retry = requests_after(minutes{1});
  ASSERT_EQ(retry.size(), 1U);
  answer(retry.front(), false);
  EXPECT_THAT(moves_after(seconds{1}), testing::SizeIs(3));
}

TEST_F(ForcedMoves, TheRetryOfAnEarlierWaitDoesNotCount) {
  const auto retry = requests_after(minutes{1});
  ASSERT_EQ(retry.size(), 1U);
  answer(retry.front());
  scene_.cluster.clear_timers();
  start_timer(scene_.cluster, event::Timer::SHARD_COPIES, "", scene_.now += seconds{1});
  EXPECT_THAT(moves_after(seconds{59}), IsEmpty());
  EXPECT_THAT(moves_after(seconds{1}), testing::SizeIs(3));
}

TEST_F(ForcedMoves, TheNextCopiesFollowAsSoonAsNothingMoves) {
  ASSERT_THAT(moves_after(minutes{1}), testing::SizeIs(3));
  auto& shards = scene_.observation.shards;
  shards[0].node = "data-1";
  shards[1].state = ShardState::kRelocating;
  shards[1].relocating_to = "data-1";
  EXPECT_THAT(moves_after({}), IsEmpty());
  shards[1] = started(1, "data-1");
  EXPECT_THAT(moves_after({}), ElementsAre("2 to data-0", "2 to data-1"));
  EXPECT_EQ(std::ranges::count(scene_.cluster.requests(), state::kMoveShards, &state::ElasticsearchRequest::purpose), 1)
      << "the state must not grow with the number of shards";

  event::HoldEnded ended;
  ended.set_rule(rule::kDrainWaitsForShards);
  ended.set_node("data-2");
  state::apply(scene_.cluster, ended, {});
  EXPECT_EQ(scene_.cluster.requests_size(), 0);
}

TEST_F(ForcedMoves, MovesThatTheEngineSkipsAreRepeatedAtDoublingIntervalsWithoutEvents) {
  ASSERT_THAT(moves_after(minutes{1}), testing::SizeIs(3));
  std::vector<int> tries;
  for (int minute = 2; minute <= 200; ++minute) {
    repeats_ = 0;
    EXPECT_THAT(moves_after(minutes{1}), IsEmpty());
    if (repeats_ > 0) tries.push_back(minute);
  }
  EXPECT_THAT(tries, ElementsAre(2, 3, 5, 9, 17, 33, 65, 125, 185));
}

TEST_F(ForcedMoves, LaterEnginesMoveTheirShardsThemselves) {
  for (const char* version : {"2.4.0", "7.17.28", "opensearch-1.3.20"}) {
    scene_.run_version(version);
    EXPECT_THAT(moves_after(minutes{1}), IsEmpty()) << version;
  }
}

TEST_F(ForcedMoves, NothingIsMovedForADrainThatIsPausedOrCancelled) {
  scene_.node("data-2").set_removing(false);
  EXPECT_THAT(moves_after(minutes{1}), IsEmpty());
  scene_.node("data-2").set_removing(true);
  scene_.cluster.mutable_holds(0)->set_rule(rule::kOperationPaused);
  EXPECT_THAT(moves_after(minutes{1}), IsEmpty());
}

}  // namespace
}  // namespace esaas::test
