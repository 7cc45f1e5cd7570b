// When an index whose shards were started empty takes writes again.

#include "reconcilers/before7/first_commit.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "core/model/rule_ids.h"
#include "core/state/evolve_elasticsearch.h"
#include "tests/reconcilers/scene.h"

namespace esaas::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

/// Indices "a" and "b" have the block, and their primaries have started.
struct AwaitingCommit : Scene {
  AwaitingCommit() : Scene(at_rest(2)) {
    observation.indices.clear();
    observation.shards.clear();
    for (const char* name : {"a", "b"}) {
      observation.indices.push_back(
          {.name = name, .shards = 1, .auto_expand_replicas = {}, .blocks_writes = true, .awaits_commit = true});
      observation.shards.push_back({.index = name,
                                    .primary = true,
                                    .state = model::ShardState::kStarted,
                                    .node = "data-0",
                                    .relocating_to = {}});
    }
  }

  /// Plans once, and returns "VERB INDICES" for each request. All are answered, and those about `refused` refused.
  std::vector<std::string> step(std::string_view refused = {}) {
    observation.observed_at = now;
    reconcile::Input given = input();
    if (close.has_request()) given.side_operations = {&close};
    reconcile::Draft draft(given);
    reconcile::reconcile_first_commit(reconcile::View(given), draft);
    reconcile::Plan made = draft.take();
    why = made.holds.empty() ? "" : made.holds.front().why;
    std::vector<std::string> requests;
    for (auto& action : made.actions) {
      event::Event& intent = action.events.front();
      const auto& request = intent.elasticsearch_request_intended();
      intent.set_seq(++seq);
      intent.set_time_at_us(to_us(now));
      state::apply(cluster, request, intent);
      event::ElasticsearchRequestAnswered answer;
      answer.set_request_seq(seq);
      answer.set_accepted(request.subject() != refused);
      if (!answer.accepted()) answer.set_why("no active shards");
      state::apply(cluster, answer, intent);
      requests.push_back((request.purpose() == state::kConfirmCommit ? "flush " : "unblock ") + request.subject());
    }
    return requests;
  }

  /// Plans once with a request about "a,b" whose answer was lost.
  reconcile::Plan plan_with_unanswered(std::string_view purpose, bool is_observed = true) {
    cluster.clear_requests();
    state::ElasticsearchRequest& request = *cluster.add_requests();
    request.set_seq(seq);
    request.set_purpose(std::string(purpose));
    request.set_subject("a,b");
    observation.observed_at = now;
    reconcile::Input given = input();
    if (!is_observed) given.observation = nullptr;
    reconcile::Draft draft(given);
    reconcile::reconcile_first_commit(reconcile::View(given), draft);
    return draft.take();
  }

  state::Operation close;
  std::uint64_t seq = 1000;
  std::string why;  ///< of the last plan's hold
};

TEST(FirstCommit, TheBlockIsLiftedAfterAFlushAndLeavesNothingInTheState) {
  AwaitingCommit scene;
  EXPECT_THAT(scene.step(), ElementsAre("flush a", "flush b"));
  EXPECT_THAT(scene.why, HasSubstr("Writes to a, b are refused"));
  EXPECT_THAT(scene.step(), ElementsAre("unblock a,b"));
  EXPECT_EQ(scene.cluster.requests_size(), 0);
}

TEST(FirstCommit, ASlowPrimaryIsWaitedForAndHoldsOnlyItsOwnIndex) {
  AwaitingCommit scene;
  scene.observation.shards[0].state = model::ShardState::kInitializing;
  EXPECT_THAT(scene.step(), ElementsAre("flush b"));
  EXPECT_THAT(scene.step(), ElementsAre("unblock b"));
  scene.observation.indices[1].awaits_commit = false;
  scene.now += std::chrono::hours{48};
  EXPECT_THAT(scene.step(), IsEmpty());
  scene.observation.shards[0].state = model::ShardState::kStarted;
  EXPECT_THAT(scene.step(), ElementsAre("flush a"));
}

TEST(FirstCommit, ARefusedFlushKeepsTheBlockAndIsRepeatedAfterAPause) {
  AwaitingCommit scene;
  scene.observation.indices.pop_back();
  EXPECT_THAT(scene.step("a"), ElementsAre("flush a"));
  EXPECT_THAT(scene.step(), IsEmpty());
  EXPECT_THAT(scene.why, HasSubstr("no active shards"));
  scene.now += std::chrono::minutes{1};
  EXPECT_THAT(scene.step(), ElementsAre("flush a"));
  EXPECT_THAT(scene.step(), ElementsAre("unblock a"));
}

TEST(FirstCommit, TheBlockStaysWhileACloseReliesOnIt) {
  AwaitingCommit scene;
  EXPECT_THAT(scene.step(), ElementsAre("flush a", "flush b"));
  scene.close.mutable_request()->mutable_close_indices();
  EXPECT_THAT(scene.step(), IsEmpty());
}

TEST(FirstCommit, AReadOnlyIndexDoesNotKeepAnotherBlocked) {
  AwaitingCommit scene;
  scene.observation.indices[0].is_read_only = true;
  EXPECT_THAT(scene.step(), ElementsAre("flush b"));
  EXPECT_THAT(scene.step(), ElementsAre("unblock b"));
}

TEST(FirstCommit, TheOwnersBlockIsLeftAlone) {
  AwaitingCommit scene;
  for (reconcile::IndexInfo& index : scene.observation.indices) index.awaits_commit = false;
  EXPECT_THAT(scene.step(), IsEmpty());
  EXPECT_THAT(scene.why, IsEmpty());
}

TEST(FirstCommit, ARepeatDoesNotReplaceABlockThatTheOwnerHasSetSince) {
  for (const std::string_view purpose : {state::kBlockUntilCommitted, state::kUnblockCommitted}) {
    AwaitingCommit scene;
    EXPECT_EQ(scene.plan_with_unanswered(purpose).repeats.size(), 1U);
    EXPECT_THAT(scene.plan_with_unanswered(purpose, false).repeats, IsEmpty()) << "the blocks are not known";
    scene.observation.indices[1].awaits_commit = false;
    const reconcile::Plan plan = scene.plan_with_unanswered(purpose);
    EXPECT_THAT(plan.repeats, IsEmpty());
    ASSERT_EQ(plan.actions.size(), 1U);
    EXPECT_EQ(plan.actions.front().events.front().elasticsearch_request_answered().request_seq(), scene.seq);
  }
}

TEST(FirstCommit, TheHoldOutlastsAGapInTheObservations) {
  AwaitingCommit scene;
  scene.cluster.add_holds()->set_rule(std::string(rule::kWaitsForFirstCommit));
  const reconcile::Plan plan = scene.plan_with_unanswered(state::kConfirmCommit, false);
  EXPECT_TRUE(std::ranges::contains(plan.holds, rule::kWaitsForFirstCommit, &reconcile::Hold::rule));
}

}  // namespace
}  // namespace esaas::test
