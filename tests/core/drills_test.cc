// Twins, the keystores that they share, and the events of a drill.

#include "core/commands/drills.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/state/contents.h"
#include "core/state/node_files.h"
#include "reconcilers/loop/admission.h"
#include "tests/core/requests.h"
#include "tests/core/story.h"

namespace esaas {
namespace {

using testing::HasSubstr;

class DrillsTest : public testing::Test {
 protected:
  DrillsTest() {
    story_.given_search();
    story_.accept(command::CreateTenant{"games"});
  }

  test::Story story_;
  const command::BeginDrill begin_{"search", "nightly", "monday"};
};

TEST_F(DrillsTest, MarksOnlyTheClusterThatItCreatesAsItsTwin) {
  story_.accept(begin_);
  EXPECT_TRUE(state::is_drill_twin(story_.cluster("search-drill")));
  EXPECT_FALSE(state::is_drill_twin(story_.cluster()));
  EXPECT_TRUE(story_.cluster("search-drill").spec().has_policies()) << "or it would drill too";
  EXPECT_EQ(story_.refusal(begin_).rule, "one_drill");
  story_.accept(command::EndDrill{"search-drill", story_.now, "", 2, 70});
  EXPECT_EQ(story_.cluster().drill().documents(), 70U);
  EXPECT_NE(story_.cluster("search-drill").drill().finished_at_us(), 0);
}

TEST_F(DrillsTest, PassesTheGateOnlyToDeleteATwinThatIsDone) {
  story_.accept(begin_);
  story_.caller = command::caller_of_drill("olga");
  const auto may_delete = [&](const std::string& name) {
    command::SubmitOperation operation = test::submit_json(R"({"delete":{"confirm":")" + name + "\"}}");
    operation.cluster = name;
    std::vector<event::Event> events = story_.when(operation).value();
    return loop::admit_events(story_.state, {}, events).has_value();
  };
  EXPECT_FALSE(may_delete("search-drill"));
  story_.accept(command::EndDrill{"search", story_.now});
  EXPECT_TRUE(may_delete("search-drill"));
  EXPECT_FALSE(may_delete("search"));
}

TEST_F(DrillsTest, AKeptTwinIsAnOrdinaryClusterForGood) {
  story_.accept(test::submit_label("team", "web"));
  story_.accept(begin_);
  const auto ask = [](const std::string& request) {
    command::SubmitOperation operation = test::submit_json(request);
    operation.cluster = "search-drill";
    return operation;
  };
  story_.accept(ask(R"({"protect":{"enabled":true}})"));
  story_.finish("search-drill", story_.cluster("search-drill").side_operations(0));
  EXPECT_TRUE(state::is_drill_twin(story_.cluster("search-drill"))) << "its drill goes on";
  story_.accept(command::EndDrill{"search", story_.now});
  EXPECT_EQ(story_.cluster("search-drill").labels(0).value(), "web");
  story_.accept(command::DeclareFreeze{{}, {}, story_.now + std::chrono::hours{1}, "sales week"});
  EXPECT_EQ(story_.refusal(ask(R"({"protect":{"enabled":false}})")).rule, "frozen");
  story_.now += std::chrono::hours{1};
  story_.accept(ask(R"({"protect":{"enabled":false}})"));
  EXPECT_FALSE(story_.cluster("search-drill").is_protected());
  EXPECT_FALSE(state::is_drill_twin(story_.cluster("search-drill")));
}

TEST_F(DrillsTest, DoesNotBeginInAFreeze) {
  story_.accept(command::DeclareFreeze{{.cluster = "search"}, {}, story_.now + std::chrono::hours{1}, "sales week"});
  EXPECT_EQ(story_.refusal(begin_).rule, "frozen");
  story_.now += std::chrono::hours{1};
  story_.accept(begin_);
}

TEST_F(DrillsTest, LeavesSomebodysClusterOfThatNameAlone) {
  model::CreateCluster own = test::create_search();
  own.set_name("search-drill");
  story_.accept(test::submit(own));
  story_.accept(begin_);
  EXPECT_FALSE(story_.cluster("search-drill").has_drill());
  EXPECT_THAT(story_.cluster().drill().failure(), HasSubstr("search-drill exists"));
}

TEST_F(DrillsTest, AKeystoreIsSharedWithinItsTenantOnly) {
  model::CreateCluster create = test::create_search();
  create.set_name("vault");
  create.mutable_spec()->set_version("7.17.28");
  story_.accept(test::submit(create));
  story_.finish_active("vault");
  command::SubmitOperation set =
      test::submit_json(R"({"keystore":{"keystore":{"keys":["a.b"],"secret_id":"keystore/1","secret_version":1}}})");
  set.cluster = "vault";
  EXPECT_EQ(story_.refusal(set).rule, "secret_of_the_cluster");
  set.request.mutable_keystore()->mutable_keystore()->set_secret_id(state::keystore_id(story_.cluster("vault")));
  story_.accept(set);
  story_.finish_active("vault");
  EXPECT_THAT(story_.refusal(set).detail, HasSubstr("changed meanwhile"));
  model::CreateCluster twin;
  twin.set_name("twin");
  command::describe_twin(story_.cluster("vault"), twin);
  EXPECT_TRUE(story_.when(test::submit(twin)));
  twin.set_tenant("games");
  EXPECT_EQ(story_.refusal(test::submit(twin)).rule, "secret_of_the_cluster");
}

}  // namespace
}  // namespace esaas
