// On which platform a cluster may be created, and where it may move.

#include <gmock/gmock.h>

#include "core/state/platforms.h"
#include "tests/core/story.h"

namespace esaas::test {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;

class MoveCommand : public testing::Test {
 protected:
  MoveCommand() { story_.platforms.scheduled = {{.name = "near", .reaches = {"mesos"}}, {.name = "far"}}; }

  static command::SubmitOperation move_to(const std::string& platform) {
    command::SubmitOperation move = submit_suspend();
    move.request.mutable_move()->set_platform(platform);
    return move;
  }

  void given_search_at(const std::string& address) {
    story_.given_search();
    event::Event event;
    event.set_cluster("search");
    event.mutable_node_added()->set_node("data-0");
    event.mutable_node_added()->set_group("data");
    story_.fold(event);
    event.mutable_place_intended()->set_node("data-0");
    model::Place& place = *event.mutable_place_intended()->mutable_place();
    place.set_agent_id("A");
    place.set_address(address);
    story_.fold(event);
  }

  Story story_;
};

TEST_F(MoveCommand, ANewClusterIsOnTheDefaultPlatformUnlessItNamesOne) {
  story_.platforms.default_name = "near";
  story_.given_search();
  EXPECT_EQ(story_.cluster().spec().platform(), "near");
  model::CreateCluster other = create_search();
  other.set_name("other");
  other.mutable_spec()->set_platform("elsewhere");
  EXPECT_THAT(story_.refusal(submit(other)).detail, HasSubstr("mesos"));
  other.mutable_spec()->set_platform("mesos");
  story_.accept(submit(other));
  EXPECT_FALSE(story_.cluster("other").spec().has_platform()) << "as in the logs of earlier versions";
}

TEST_F(MoveCommand, AClusterIsOnBothPlatformsUntilItsNodesHaveLeft) {
  given_search_at("10.0.0.1");
  EXPECT_EQ(story_.refusal(move_to("mesos")).rule, "changes_something");
  EXPECT_THAT(story_.accept(move_to("near")), Contains("cluster_platform_changed"));
  EXPECT_THAT(state::platforms_of(story_.cluster()), ElementsAre("mesos", "near"));
}

TEST_F(MoveCommand, NetworksThatDoNotReachEachOtherLeadToACopy) {
  given_search_at("10.0.0.1");
  EXPECT_THAT(story_.refusal(move_to("far")).detail, HasSubstr("esaas cluster follower create"));
  EXPECT_EQ(story_.refusal(move_to("unknown")).rule, "known_platform");
}

TEST_F(MoveCommand, NoPodReachesANodeOnLoopback) {
  given_search_at("127.0.0.11");
  EXPECT_THAT(story_.refusal(move_to("near")).detail, HasSubstr("loopback"));
}

}  // namespace
}  // namespace esaas::test
