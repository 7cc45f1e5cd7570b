// A switch blocks writes only once no proxy passes bulk requests to the source.
#include <gmock/gmock.h>

#include "core/state/launch_inputs.h"
#include "reconcilers/fleet/preview/write_block.h"
#include "tests/core/following_fixture.h"

namespace esaas::reconcile {
namespace {

class DeferredBulks : public FollowingTest {
 protected:
  DeferredBulks() {
    model::NodeGroup& group = *source().mutable_spec()->add_node_groups();
    group.set_name("proxy");
    group.add_roles(model::NODE_ROLE_PROXY);
    state::Node& proxy = *source().add_nodes();
    proxy.set_name("proxy-0");
    proxy.set_group("proxy");
    proxy.mutable_task()->set_task_id("search.proxy-0.task-1");
    proxy.mutable_task()->set_state(model::TASK_STATE_RUNNING);
    proxy.mutable_task()->set_joined(true);
    proxy.mutable_task()->mutable_inputs()->set_serves_gateways(true);
  }

  state::Cluster& source() { return story_.state.clusters.at("search"); }

  state::Node& proxy() { return *source().mutable_nodes()->rbegin(); }

  void intend_servers() {
    event::Event event;
    event.set_cluster("search");
    event.mutable_servers_intended()->set_defers_bulks(true);
    story_.fold(event);
  }

  void take_the_order() {
    intend_servers();
    proxy().set_servers_applied_seq(source().servers_seq());
  }

  bool blocks_after(Duration time) {
    story_.now += time;
    return settle().copy.has_value();
  }

  [[nodiscard]] model::CopyStage stage() const { return story_.cluster("next").following().stage(); }
};

TEST_F(DeferredBulks, TheBlockWaitsUntilEveryProxyHasTheOrder) {
  until_the_last_pass();
  intend_servers();
  EXPECT_FALSE(blocks_after(std::chrono::seconds{45}));
  take_the_order();
  EXPECT_TRUE(blocks_after({}));
  intend_servers();
  EXPECT_TRUE(blocks_after(std::chrono::minutes{5})) << "a later list of servers changes nothing";
  EXPECT_EQ(stage(), model::COPY_STAGE_LAST_PASS);
}

TEST_F(DeferredBulks, AProxyOfAnOlderVersionIsRestartedFirst) {
  *proxy().mutable_task()->mutable_inputs() = state::wanted_inputs(source(), proxy());
  until_the_last_pass();
  EXPECT_TRUE(state::runs_as_wanted(source(), proxy())) << "a new controller restarts nothing by itself";
  EXPECT_THAT(older_proxies_outlook(story_.cluster("next"), source()),
              testing::ElementsAre(testing::HasSubstr("search/proxy-0")));
  take_the_order();
  EXPECT_FALSE(state::runs_as_wanted(source(), proxy()));
  EXPECT_FALSE(blocks_after(std::chrono::seconds{20}));
  *proxy().mutable_task()->mutable_inputs() = state::wanted_inputs(source(), proxy());
  EXPECT_TRUE(blocks_after({}));
}

TEST_F(DeferredBulks, AProxyThatDoesNotAnswerFailsTheSwitchAndIsNamed) {
  until_the_last_pass();
  intend_servers();
  proxy().mutable_task()->set_joined(false);
  EXPECT_FALSE(blocks_after(std::chrono::seconds{20}));
  proxy().mutable_task()->set_state(model::TASK_STATE_UNREACHABLE);
  EXPECT_FALSE(blocks_after(std::chrono::seconds{20}));
  blocks_after(std::chrono::seconds{20});
  EXPECT_THAT(ended_.ShortDebugString(), testing::HasSubstr("Proxy search/proxy-0 may still pass"));
}

TEST_F(DeferredBulks, ARequestThatDoesNotEndFailsTheSwitch) {
  until_the_last_pass();
  take_the_order();
  proxies_["search"]["proxy-0"].sessions[kBulks] = 1;
  EXPECT_FALSE(blocks_after(std::chrono::seconds{45}));
  blocks_after(std::chrono::seconds{15});
  EXPECT_EQ(stage(), model::COPY_STAGE_UNBLOCKING);
  EXPECT_THAT(ended_.ShortDebugString(), testing::HasSubstr("wait longer with --max-block"));
}

TEST_F(DeferredBulks, TheLimitOfTheBlockAlsoLimitsTheWait) {
  until_the_last_pass(R"({"copy":{"source":"search","max_block_s":600}})");
  take_the_order();
  proxies_["search"]["proxy-0"].sessions[kBulks] = 1;
  EXPECT_FALSE(blocks_after(std::chrono::minutes{5}));
  proxies_.clear();
  EXPECT_TRUE(blocks_after({}));
  EXPECT_EQ(stage(), model::COPY_STAGE_LAST_PASS);
}

}  // namespace
}  // namespace esaas::reconcile
