#include "reconcilers/nodes/placement/containerizer.h"

#include <gtest/gtest.h>

namespace esaas::reconcile {
namespace {

class ContainerizerChoice : public testing::Test {
 protected:
  // As an agent of Mesos 1.11.0 reports them.
  static constexpr const char* kNoImageProvider =
      "Failed to launch container: Unsupported container image type: DOCKER";
  static constexpr const char* kNotEnabled = "Abnormal executor termination: unknown container";

  state::Task& ran(const std::string& agent, model::Containerizer containerizer, const std::string& failure = {}) {
    state::Task& task = *cluster_.add_nodes()->mutable_task();
    task.set_agent_id(agent);
    task.set_launch_seq(static_cast<std::uint64_t>(cluster_.nodes_size()));
    task.set_state(failure.empty() ? model::TASK_STATE_RUNNING : model::TASK_STATE_FAILED);
    task.set_message(failure);
    task.mutable_inputs()->set_containerizer(containerizer);
    return task;
  }

  model::Containerizer choice_on(const std::string& agent) {
    place_.set_agent_id(agent);
    return choose_containerizer(cluster_, {}, place_, isolation_);
  }

  state::Cluster cluster_;
  model::Place place_;
  state::Isolation isolation_;
};

TEST_F(ContainerizerChoice, StartsWithMesosAndSwitchesWhileTheAgentLacksIt) {
  EXPECT_EQ(choice_on("a"), model::CONTAINERIZER_MESOS);
  ran("a", model::CONTAINERIZER_MESOS, kNoImageProvider);
  EXPECT_EQ(choice_on("a"), model::CONTAINERIZER_DOCKER);
  ran("a", model::CONTAINERIZER_DOCKER, kNotEnabled);
  EXPECT_EQ(choice_on("a"), model::CONTAINERIZER_MESOS);
}

TEST_F(ContainerizerChoice, OtherFailuresAndTasksWithoutAnImageChangeNothing) {
  ran("a", model::CONTAINERIZER_DOCKER, "Container exited with status 1");
  EXPECT_FALSE(lacked_containerizer(ran("a", model::CONTAINERIZER_UNSPECIFIED, kNotEnabled)));
  EXPECT_EQ(choice_on("a"), model::CONTAINERIZER_DOCKER);
}

TEST_F(ContainerizerChoice, OtherAgentsCountOnlyForANewOne) {
  ran("a", model::CONTAINERIZER_MESOS);
  ran("b", model::CONTAINERIZER_DOCKER);
  EXPECT_EQ(choice_on("a"), model::CONTAINERIZER_MESOS);
  EXPECT_EQ(choice_on("c"), model::CONTAINERIZER_DOCKER);
}

TEST_F(ContainerizerChoice, AnUnansweredLaunchDoesNotHideAFailure) {
  ran("a", model::CONTAINERIZER_MESOS, kNoImageProvider);
  ran("a", model::CONTAINERIZER_MESOS).set_state(model::TASK_STATE_INTENDED);
  EXPECT_EQ(choice_on("a"), model::CONTAINERIZER_DOCKER);
}

TEST_F(ContainerizerChoice, BehindTheFirewallItIsDockerEvenWhereThatIsLacking) {
  isolation_.firewall = true;
  ran("a", model::CONTAINERIZER_DOCKER, kNotEnabled);
  model::Label& attribute = *place_.add_attributes();
  attribute.set_key("containerizer");
  attribute.set_value("mesos");
  EXPECT_EQ(choice_on("a"), model::CONTAINERIZER_DOCKER);
}

TEST_F(ContainerizerChoice, AValidAttributeWins) {
  ran("a", model::CONTAINERIZER_MESOS);
  model::Label& attribute = *place_.add_attributes();
  attribute.set_key("containerizer");
  attribute.set_value("other");
  EXPECT_EQ(choice_on("a"), model::CONTAINERIZER_MESOS);
  attribute.set_value("docker");
  EXPECT_EQ(choice_on("a"), model::CONTAINERIZER_DOCKER);
}

}  // namespace
}  // namespace esaas::reconcile
