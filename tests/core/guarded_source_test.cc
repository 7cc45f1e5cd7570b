// A former source stays blocked while clients use its nodes, and every way out lifts that block.

#include "core/model/rule_ids.h"
#include "core/state/following.h"
#include "reconcilers/engines/copy/index_names.h"
#include "reconcilers/nodes/proxies/upstream.h"
#include "tests/core/following_fixture.h"

namespace esaas::reconcile {
namespace {

class GuardedSourceTest : public FollowingTest {
 protected:
  GuardedSourceTest() {
    until_the_last_pass();
    answer({});
    answer({}, "search");
    story_.now += std::chrono::seconds{10};
    answer(CopyResult{.direct_clients = DirectClients{true, 2, {"10.0.0.7 (spark)"}}}, "search");
  }

  [[nodiscard]] const model::Following& following() { return story_.cluster().following(); }

  void expect_block_is_left() {
    ASSERT_EQ(story_.cluster().write_blocks().indices_size(), 1);
    EXPECT_EQ(story_.cluster().write_blocks().indices(0), "books");
    EXPECT_FALSE(story_.cluster("next").has_write_blocks());
  }
};

TEST_F(GuardedSourceTest, NamesItsClientsAndCopiesNothing) {
  const Plan plan = settle("search");
  ASSERT_EQ(plan.holds.size(), 1U);
  EXPECT_EQ(plan.holds[0].rule, rule::kDirectClientsAreSeen);
  EXPECT_TRUE(plan.holds[0].why.contains("Direct clients: 10.0.0.7 (spark).")) << plan.holds[0].why;
  EXPECT_EQ(plan.copy.value().task, CopyTask::kGuard);
  EXPECT_TRUE(following().has_lost_writes());
}

TEST_F(GuardedSourceTest, ListsANewIndexBeforeItIsBlocked) {
  answer(CopyResult{.writable = {"today"}, .direct_clients = DirectClients{true}}, "search");
  EXPECT_EQ(following().blocked_size(), 2);
  EXPECT_TRUE(state::is_guarded(following()));
}

TEST_F(GuardedSourceTest, ItsOwnKibanaPausesAndIsWaitedFor) {
  state::Cluster& former = story_.state.clusters.at("search");
  model::NodeGroup& group = *former.mutable_spec()->add_node_groups();
  group.set_name("kibana");
  group.add_roles(model::NODE_ROLE_KIBANA);
  state::Node& kibana = *former.add_nodes();
  kibana.set_group("kibana");
  kibana.mutable_task()->set_state(model::TASK_STATE_RUNNING);
  const auto pauses = [&] {
    const OfferSet none{std::vector<Offer>{}};
    const Input input{
        .cluster = former, .fleet = &story_.state, .offers = none, .settings = settings_, .now = story_.now};
    return pauses_for_switch(View(input), kibana);
  };
  EXPECT_TRUE(pauses());
  EXPECT_FALSE(settle("search").copy);
  kibana.mutable_task()->set_state(model::TASK_STATE_KILLED);
  answer({}, "search");
  EXPECT_FALSE(pauses());
}

TEST_F(GuardedSourceTest, IsBlockedAgainWhenAPassFindsDirectWrites) {
  answer({}, "search");
  ASSERT_EQ(answer({}, "search"), model::COPY_STAGE_FOLLOWING);
  for (int time = 0; time < 2; ++time) {
    answer(CopyResult{.writable = {"books"}, .notes = {copy::kDirectWritesAreKept}}, "search");
    EXPECT_TRUE(state::is_guarded(following()));
    EXPECT_TRUE(settle("search").copy.value().guard.was_written_to);
    answer({}, "search");
    EXPECT_EQ(answer({}, "search"), model::COPY_STAGE_FOLLOWING);
    EXPECT_EQ(following().findings(0), copy::kDirectWritesAreKept);
  }
}

TEST_F(GuardedSourceTest, FollowsAnywayWhenTheRuleIsOverridden) {
  EXPECT_EQ(story_.refusal(on("search", R"({"copy":{"source":"next"}})")).rule, "fits_following");
  EXPECT_EQ(story_.refusal(on("search", R"({"copy":{"source":"next","standby":true,"failover":true}})")).rule,
            "fits_following");
  story_.accept(on("search", R"({"copy":{"source":"next","standby":true}})"));
  EXPECT_FALSE(settle("search").copy.value().guard.is_overridden);
  event::Event event;
  event.set_cluster("search");
  event.set_operation_id(story_.cluster().side_operations(0));
  event.mutable_rule_overridden()->set_id(event.operation_id());
  event.mutable_rule_overridden()->set_rule(rule::kDirectClientsAreSeen);
  story_.fold(event);
  EXPECT_TRUE(settle("search").copy.value().guard.is_overridden);
  answer({}, "search");
  EXPECT_EQ(answer({}, "search"), model::COPY_STAGE_FOLLOWING);
  EXPECT_TRUE(ended_.detail().starts_with("The standby follows next.")) << ended_.detail();
}

TEST_F(GuardedSourceTest, AForcedSwitchBackLiftsItsOwnBlock) {
  story_.accept(on("search", R"({"switch_over":{"force":true,"confirm":"search"}})"));
  settle("search");
  expect_block_is_left();
  EXPECT_TRUE(story_.cluster("next").following().blocked().empty());
}

TEST_F(GuardedSourceTest, ADetachLiftsItsOwnBlock) {
  story_.accept(on("search", R"({"release":{"detach":true,"confirm":"search"}})"));
  settle("search");
  event::Event unblocked;
  unblocked.set_cluster("search");
  unblocked.mutable_elasticsearch_request_answered()->set_request_seq(story_.cluster().requests().at(0).seq());
  unblocked.mutable_elasticsearch_request_answered()->set_accepted(true);
  story_.fold(unblocked);
  settle("search");
  EXPECT_FALSE(story_.cluster().has_following());
  expect_block_is_left();
}

TEST_F(GuardedSourceTest, AReleaseDoesNotWaitAndLeavesTheLeaderAlone) {
  set_health(model::HEALTH_STATUS_GREEN);
  story_.accept(on("search", R"({"release":{"confirm":"search"}})"));
  const OfferSet none{std::vector<Offer>{}};
  const Input input{.cluster = story_.cluster(),
                    .side_operations = state::side_operations_of(story_.state, story_.cluster()),
                    .fleet = &story_.state,
                    .offers = none,
                    .settings = settings_,
                    .now = story_.now};
  Draft draft(input);
  reconcile_following(View(input), draft);
  const Plan plan = draft.take();
  EXPECT_EQ(plan.actions.at(0).events.at(0).following_changed().after().stage(), model::COPY_STAGE_RELEASED);
  for (const event::Event& event : plan.actions[0].events) EXPECT_FALSE(event.has_write_blocks_left());
}

}  // namespace
}  // namespace esaas::reconcile
