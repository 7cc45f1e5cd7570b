// A certificate authority is replaced in steps, none of which may cut off a node that runs.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/state/launch_inputs.h"
#include "core/state/security.h"
#include "tests/core/requests.h"
#include "tests/core/story.h"

namespace esaas {
namespace {

class AuthoritySteps : public testing::Test {
 protected:
  AuthoritySteps() {
    story_.given_search();
    fold([](event::Event& event) { event.mutable_security_changed()->set_enabled(true); });
    for (const char* node : {"data-0", "data-1"}) {
      fold([&](event::Event& event) {
        event.mutable_node_added()->set_node(node);
        event.mutable_node_added()->set_group("data");
      });
      start(node);
    }
  }

  template <typename Fill>
  void fold(Fill fill) {
    event::Event event;
    event.set_cluster("search");
    fill(event);
    story_.fold(event);
  }

  void start(const std::string& node) {
    const std::string task = node + "." + std::to_string(story_.state.seq());
    fold([&](event::Event& event) {
      event::TaskLaunchIntended& launch = *event.mutable_task_launch_intended();
      launch.set_node(node);
      launch.set_task_id(task);
      *launch.mutable_inputs() = state::wanted_inputs(story_.cluster(), *state::find_node(story_.cluster(), node));
      launch.mutable_inputs()->set_renew_at_us(1);
    });
    fold([&](event::Event& event) {
      event.mutable_task_status_changed()->set_node(node);
      event.mutable_task_status_changed()->set_task_id(task);
      event.mutable_task_status_changed()->set_state(model::TASK_STATE_RUNNING);
    });
    fold([&](event::Event& event) {
      event.mutable_node_joined()->set_node(node);
      event.mutable_node_joined()->set_task_id(task);
    });
  }

  static command::SubmitOperation step(const std::string& name) {
    return test::submit_json(R"({"restart":{"authority":")" + name + "\"}}");
  }

  state::Authorities take(const std::string& name) {
    story_.accept(step(name));
    start("data-0");
    start("data-1");
    story_.finish_active("search");
    return state::authorities_of(state::keys_of(story_.cluster()));
  }

  test::Story story_;
};

TEST_F(AuthoritySteps, TrustTheNewOneBeforeItSignsAndTheOldOneUntilNothingIsSignedByIt) {
  const std::string first = state::keys_id(story_.cluster());
  EXPECT_THAT(take("add"), testing::FieldsAre(first, first + "/1"));
  EXPECT_THAT(take("use"), testing::FieldsAre(first + "/1", first));
  EXPECT_THAT(take("drop"), testing::FieldsAre(first + "/1", ""));
  EXPECT_THAT(take("add"), testing::FieldsAre(first + "/1", first + "/2"));
}

TEST_F(AuthoritySteps, ComeInOrder) {
  EXPECT_EQ(story_.refusal(step("use")).rule, "steps_in_order");
  take("add");
  EXPECT_EQ(story_.refusal(step("add")).rule, "steps_in_order");
  EXPECT_EQ(story_.refusal(step("drop")).rule, "steps_in_order");
}

TEST_F(AuthoritySteps, WaitForANodeThatACancelledStepLeftBehind) {
  story_.accept(step("add"));
  start("data-0");
  story_.finish_active("search");
  EXPECT_THAT(story_.refusal(step("use")).detail, testing::StartsWith("data-1 has not taken the step before"));
  start("data-1");
  EXPECT_TRUE(story_.when(step("use")));
}

TEST_F(AuthoritySteps, NeedSecurityAndAllNodes) {
  EXPECT_EQ(story_.refusal(test::submit_json(R"({"restart":{"authority":"add","group":"data"}})")).rule,
            "authority_restarts_all");
  fold([](event::Event& event) { event.mutable_security_changed()->set_enabled(false); });
  EXPECT_EQ(story_.refusal(step("add")).rule, "fits_security");
}

}  // namespace
}  // namespace esaas
