// A cluster that cannot be planned is set aside, and the others go on.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <stdexcept>

#include "core/base/assert.h"
#include "core/model/rule_ids.h"
#include "reconcilers/reconcile.h"
#include "store/log/record_codec.h"
#include "tests/reconcilers/loop/controller_fixture.h"

namespace esaas::loop {
namespace {

using ::testing::HasSubstr;

reconcile::Plan throws_for_search(const reconcile::Input& input) {
  if (input.cluster.name() == "search") throw std::out_of_range("no such shard");
  return reconcile::reconcile(input);
}

reconcile::Plan asserts_for_search(const reconcile::Input& input) {
  ESAAS_ASSERT(input.cluster.name() != "search", "no such shard");
  return reconcile::reconcile(input);
}

reconcile::Plan deletes_search_unasked(const reconcile::Input& input) {
  if (input.cluster.name() != "search") return reconcile::reconcile(input);
  reconcile::Plan plan;
  plan.actions.push_back({"delete_unasked", std::vector<event::Event>(1)});
  plan.actions.back().events.back().mutable_cluster_deletion_began();
  return plan;
}

/// For the first ten seconds of the controller's life.
reconcile::Plan throws_for_search_at_first(const reconcile::Input& input) {
  return input.now < input.started_at + std::chrono::seconds{10} ? throws_for_search(input)
                                                                 : reconcile::reconcile(input);
}

class SetAsideTest : public ControllerFixture {
 protected:
  SetAsideTest() {
    EXPECT_TRUE(submit(command::CreateTenant{"shop"}));
    EXPECT_TRUE(submit(create("search")));
    EXPECT_TRUE(submit(create("other")));
  }

  void start_anew() {
    restart();
    subscribe();
  }

  /// Enough for both clusters.
  void offer_twice() {
    for (int i = 0; i < 2; ++i) offer("o" + std::to_string(++offers_));
  }

  void plan_by(reconcile::Planner planner) {
    options_.planner = planner;
    start_anew();
    offer_twice();
  }

  /// Later lives know of the hang only from the log.
  void start_after_a_hang() {
    options_.hung_clusters = {"search"};
    start_anew();
    options_.hung_clusters.clear();
  }

  [[nodiscard]] const state::Cluster& cluster(const std::string& name) const {
    return *controller_->state().find_cluster(name);
  }

  [[nodiscard]] bool is_placed(const std::string& name) const {
    return std::ranges::any_of(cluster(name).nodes(), &state::Node::has_place);
  }

  /// Empty: there is no such hold.
  [[nodiscard]] std::string why(std::string_view rule, const std::string& name = "search") const {
    for (const state::Hold& hold : cluster(name).holds()) {
      if (hold.rule() == rule) return hold.why();
    }
    return {};
  }

  void expect_only_search_set_aside(const std::string& cause) const {
    EXPECT_THAT(why(rule::kPlanningFailed), HasSubstr(cause));
    EXPECT_FALSE(is_placed("search"));
    EXPECT_EQ(why(rule::kPlanningFailed, "other"), "");
    EXPECT_TRUE(is_placed("other"));
  }

 private:
  int offers_ = 0;
};

TEST_F(SetAsideTest, AnExceptionStopsOnlyItsCluster) {
  plan_by(throws_for_search);
  expect_only_search_set_aside("no such shard");
}

TEST_F(SetAsideTest, AFailedAssertionStopsOnlyItsCluster) {
  plan_by(asserts_for_search);
  expect_only_search_set_aside("no such shard");
}

TEST_F(SetAsideTest, APlanThatTheGateRefusesStopsOnlyItsClusterAndIsNotLogged) {
  plan_by(deletes_search_unasked);
  expect_only_search_set_aside("destroying a volume is refused");
  EXPECT_TRUE(logged(event::Event::kClusterDeletionBegan).empty());
}

TEST_F(SetAsideTest, AQueuedOperationThatCannotBeginStopsOnlyItsCluster) {
  state::FleetState state = controller_->state();
  state::Operation& queued = state.operations["op-queued"];
  queued.set_id("op-queued");
  queued.set_cluster("search");
  state::Cluster& search = state.clusters.at("search");
  queued.mutable_request()->mutable_configure()->set_group(search.spec().node_groups(0).name());
  model::Setting& setting = *queued.mutable_request()->mutable_configure()->add_settings();
  setting.set_key("node.note");
  setting.mutable_value()->resize(store::kRecordBytesMax, 'x');
  search.clear_active_operation();
  search.add_queued_operations(queued.id());
  controller_.reset();
  begin(std::move(state));
  subscribe();
  offer_twice();
  expect_only_search_set_aside("which the log does not take");
}

TEST_F(SetAsideTest, AFaultThatLastsIsLoggedOnceAlsoOverARestart) {
  plan_by(throws_for_search);
  now_ += std::chrono::seconds{11};
  settle();
  start_anew();
  const auto is_of_the_fault = [](const event::Event& event) {
    return event.hold_began().rule() == rule::kPlanningFailed;
  };
  EXPECT_EQ(std::ranges::count_if(logged(event::Event::kHoldBegan), is_of_the_fault), 1);
  EXPECT_NE(why(rule::kPlanningFailed), "");
}

TEST_F(SetAsideTest, AClusterGoesOnByItselfWhenTheFaultIsGone) {
  plan_by(throws_for_search_at_first);
  ASSERT_NE(why(rule::kPlanningFailed), "");
  now_ += std::chrono::seconds{11};
  settle();
  EXPECT_EQ(why(rule::kPlanningFailed), "");
  offer_twice();
  EXPECT_TRUE(is_placed("search"));
}

TEST_F(SetAsideTest, AClusterThatHungStaysAsideOverRestartsUntilItIsReinstated) {
  start_after_a_hang();
  now_ += std::chrono::hours{1};
  start_anew();
  offer_twice();
  EXPECT_THAT(why(rule::kPlanningHung), HasSubstr("esaas cluster resume --planning search"));
  EXPECT_FALSE(is_placed("search"));
  EXPECT_TRUE(is_placed("other"));
  ASSERT_TRUE(submit(command::ReinstateCluster{"search"}).has_value());
  offer_twice();
  EXPECT_EQ(why(rule::kPlanningHung), "");
  EXPECT_TRUE(is_placed("search"));
}

TEST_F(SetAsideTest, OnlyAnAdministratorOfAllTenantsReinstatesAndOnlyWhatHung) {
  start_after_a_hang();
  Submission by_tenant = by_admin(command::ReinstateCluster{"search"});
  by_tenant.caller.tenant = "shop";
  const auto denied = submit(std::move(by_tenant));
  ASSERT_FALSE(denied.has_value());
  EXPECT_EQ(denied.error().code, ErrorCode::kPermissionDenied);
  const auto needless = submit(command::ReinstateCluster{"other"});
  ASSERT_FALSE(needless.has_value());
  EXPECT_EQ(needless.error().code, ErrorCode::kConflict);
}

TEST_F(SetAsideTest, AClusterThatHungCanBeDeleted) {
  start_after_a_hang();
  command::SubmitOperation operation;
  operation.cluster = "search";
  operation.request.mutable_delete_()->set_confirm("search");
  ASSERT_TRUE(submit(command::Command{operation}).has_value());
  EXPECT_EQ(controller_->state().find_cluster("search"), nullptr);
}

}  // namespace
}  // namespace esaas::loop
