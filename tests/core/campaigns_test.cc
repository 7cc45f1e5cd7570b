// Who may start and steer campaigns, what they select, and what freezes refuse.

#include <gmock/gmock.h>

#include "core/base/proto_json.h"
#include "core/commands/campaign_targets.h"
#include "core/state/timetable.h"
#include "tests/core/requests.h"
#include "tests/core/story.h"

namespace esaas::test {
namespace {

using namespace std::chrono_literals;
using command::CampaignVerb;
using testing::ElementsAre;
using testing::HasSubstr;

template <typename Message>
Message from_text(const std::string& text) {
  Message message;
  EXPECT_TRUE(from_json(parse_json(text).value(), message)) << text;
  return message;
}

command::StartCampaign start(const std::string& plan) { return {from_text<model::CampaignPlan>(plan)}; }

class Campaigns : public testing::Test {
 protected:
  void SetUp() override {
    story.given_search();
    story.accept(command::CreateTenant{"games"});
    create("logs", "shop", "7.17.28");
    create("scores", "games", "2.4.6");
  }
  void create(const std::string& name, const std::string& tenant, const std::string& version) {
    model::CreateCluster request = create_search();
    request.set_name(name);
    request.set_tenant(tenant);
    request.mutable_spec()->set_version(version);
    story.accept(submit(request));
    story.finish_active(name);
  }
  void act_as(model::TokenRole role, const std::string& tenant) { story.caller = {"tok-other", tenant, role, {}}; }
  std::vector<std::string> selected(const std::string& selector) {
    Story copy = story;
    copy.accept(start(R"({"request": {"restart": {}}, "selector": )" + selector + "}"));
    std::vector<std::string> names;
    for (const model::Campaign& campaign : copy.state.head.campaigns()) {
      for (const model::Target& target : campaign.waiting()) names.push_back(target.name());
    }
    std::ranges::sort(names);
    return names;
  }
  std::uint64_t freeze(const command::CalendarOwner& owner) {
    story.accept(command::DeclareFreeze{owner, {}, story.now + 1h, "sales week"});
    return story.state.seq();
  }

  Story story;
};

TEST_F(Campaigns, AClusterMustFitEveryPartOfTheSelector) {
  story.accept(submit_label("stage", "test"));
  EXPECT_THAT(selected("{}"), ElementsAre("logs", "scores", "search"));
  EXPECT_THAT(selected(R"({"version": "2"})"), ElementsAre("scores", "search"));
  EXPECT_THAT(selected(R"({"version": "<2.4.6"})"), ElementsAre("search"));
  EXPECT_THAT(selected(R"({"version": ">=2.4", "tenants": ["shop"]})"), ElementsAre("logs"));
  EXPECT_THAT(selected(R"({"labels": [{"key": "stage"}], "engine": "elasticsearch"})"), ElementsAre("search"));
  EXPECT_FALSE(story.when(start(R"({"request": {"restart": {}}, "selector": {"version": "7.1"}})")))
      << "7.1 is not 7.17";
}

TEST_F(Campaigns, ATenantSelectsAndSteersOnlyItsOwn) {
  story.accept(start(R"({"request": {"restart": {}}})"));
  const std::string of_platform = story.state.head.campaigns(0).id();
  act_as(model::TOKEN_ROLE_ADMIN, "games");
  EXPECT_EQ(story.refusal(command::ControlCampaign{of_platform, CampaignVerb::kCancel}).code, ErrorCode::kNotFound);
  const auto refusal_of = [&](const std::string& cluster) {
    const std::string detail =
        story.refusal(start(R"({"request": {"restart": {}}, "selector": {"clusters": [")" + cluster + "\"]}}")).detail;
    return detail.substr(0, detail.find(cluster)) + detail.substr(detail.find(cluster) + cluster.size());
  };
  EXPECT_EQ(refusal_of("logs"), refusal_of("lost")) << "another tenant's cluster is like one that is not there";
  EXPECT_EQ(story.refusal(start(R"({"agents": {}})")).code, ErrorCode::kPermissionDenied);
  story.accept(start(R"({"request": {"restart": {}}})"));
  ASSERT_EQ(story.state.head.campaigns(1).waiting_size(), 1);
  EXPECT_EQ(story.state.head.campaigns(1).waiting(0).name(), "scores");
}

TEST_F(Campaigns, PausesWhenTheTokenThatStartedItIsRevoked) {
  for (const char* id : {"tok-root", "tok-else"}) {
    event::Event issued;
    issued.mutable_token_issued()->set_token_id(id);
    story.fold(issued);
  }
  story.accept(start(R"({"request": {"restart": {}}})"));
  EXPECT_THAT(story.accept(command::RevokeToken{"tok-else"}), ElementsAre("token_revoked"));
  story.accept(command::RevokeToken{"tok-root"});
  EXPECT_EQ(story.state.head.campaigns(0).status(), model::CAMPAIGN_STATUS_PAUSED);
}

TEST_F(Campaigns, PausesWhenThePersonWhoStartedItLosesARole) {
  const auto grants = [](std::initializer_list<const char*> tenants) {
    std::vector<model::Grant> all;
    for (const char* tenant : tenants) {
      all.emplace_back().set_tenant(tenant);
      all.back().set_role(model::TOKEN_ROLE_ADMIN);
    }
    return all;
  };
  command::CreateAccount zoe{.account = {}, .secret_version = 1};
  zoe.account.set_name("zoe");
  *zoe.account.add_grants() = grants({"shop"})[0];
  story.accept(zoe);
  auto events = story.when(start(R"({"request": {"restart": {}}})")).value();
  for (event::Event& event : events) {
    event.mutable_actor()->set_name("zoe");
    story.fold(event);
  }
  story.accept(command::ChangeAccount{.name = "zoe", .grants = grants({"shop", "games"})});
  EXPECT_EQ(story.state.head.campaigns(0).status(), model::CAMPAIGN_STATUS_RUNNING);
  story.accept(command::ChangeAccount{.name = "zoe", .grants = grants({"games"})});
  EXPECT_EQ(story.state.head.campaigns(0).status(), model::CAMPAIGN_STATUS_PAUSED);
}

TEST_F(Campaigns, ATenantsEmergencyDoesNotReplaceThePlatforms) {
  act_as(model::TOKEN_ROLE_ADMIN, "shop");
  story.accept(start(R"({"request": {"restart": {}}})"));
  const command::ControlCampaign override{
      story.state.head.campaigns(0).id(), CampaignVerb::kOverride, {}, "an exploit"};
  act_as(model::TOKEN_ROLE_ADMIN, "");
  story.accept(override);
  act_as(model::TOKEN_ROLE_ADMIN, "shop");
  EXPECT_EQ(story.refusal(override).rule, "changes_something");
}

TEST_F(Campaigns, AConfirmationIsTheNumberOfClusters) {
  command::StartCampaign command = start(R"({"request": {"delete": {"confirm": "search"}}})");
  command.confirm = 2;
  EXPECT_EQ(story.refusal(command).rule, "confirm_counts_the_clusters");
  command.confirm.reset();
  story.accept(command);
  EXPECT_EQ(story.state.head.campaigns(0).plan().request().delete_().confirm(), "")
      << "a name does not confirm for all";
}

TEST_F(Campaigns, AStepThatChangesNothingIsToldFromOneThatIsRefused) {
  const auto in_campaign = [](command::SubmitOperation operation) {
    operation.campaign = "campaign-1";
    return operation;
  };
  story.accept(submit_label("stage", "test"));
  EXPECT_TRUE(story.when(submit_label("stage", "test")));
  EXPECT_EQ(story.refusal(in_campaign(submit_label("stage", "test"))).rule, "changes_something");
  EXPECT_EQ(story.refusal(in_campaign(submit_label("owner", ""))).rule, "changes_something");
  EXPECT_TRUE(story.when(in_campaign(submit_label("stage", "live"))));

  story.state.clusters.at("search").set_phase(state::CLUSTER_PHASE_SUSPENDED);
  EXPECT_EQ(story.refusal(in_campaign(submit_json(R"({"upgrade": {"version": "2.3.3"}})"))).rule, "changes_something");
  EXPECT_NE(story.refusal(in_campaign(submit_json(R"({"upgrade": {"version": "2.4.6"}})"))).rule, "changes_something");
}

TEST_F(Campaigns, TheCanarysRackIsFinishedFirst) {
  std::vector<command::ListedAgent> listed;
  for (const std::string name : {"a1", "a2", "b1", "b2", "c1"}) {
    model::Label& rack = listed.emplace_back(name, name).attributes.emplace_back();
    rack.set_key("rack");
    rack.set_value(name.substr(0, 1));
  }
  const auto targets =
      command::select_agents(start(R"({"agents": {"by": "rack"}, "waves": {"canaries": ["b2"]}})").plan, listed);
  std::vector<std::string> order;
  for (const model::Target& target : targets.value()) order.push_back(target.name());
  EXPECT_THAT(order, ElementsAre("b2", "b1", "a1", "a2", "c1"));
}

TEST_F(Campaigns, AFreezeRefusesChangesOfWhatItCoversUntilItEnds) {
  for (const command::CalendarOwner& owner : {command::CalendarOwner{.cluster = "search"}, {.tenant = "shop"}, {}}) {
    freeze(owner);
    const Error error = story.refusal(submit_scale("data", 4));
    EXPECT_EQ(error.rule, state::kFrozen);
    EXPECT_THAT(error.detail, HasSubstr("sales week"));
    EXPECT_TRUE(story.when(submit_label("a", "b")));
    command::SubmitOperation elsewhere = submit_scale("data", 4);
    elsewhere.cluster = "scores";
    EXPECT_EQ(story.when(elsewhere).has_value(), !owner.cluster.empty() || !owner.tenant.empty());
    story.now += 1h;
    EXPECT_TRUE(story.when(submit_scale("data", 4)));
  }
}

TEST_F(Campaigns, OnlyAnAdministratorOverridesAFreezeAndOnlyThePlatformItsOwn) {
  const std::uint64_t of_platform = freeze({.tenant = "shop"});
  act_as(model::TOKEN_ROLE_ADMIN, "shop");
  story.caller.emergency = "the disks are full";
  EXPECT_EQ(story.refusal(submit_scale("data", 4)).rule, state::kFrozen);
  EXPECT_EQ(story.refusal(command::LiftFreeze{of_platform, {}}).code, ErrorCode::kPermissionDenied);
  story.now += 1h;
  freeze({.tenant = "shop"});
  story.caller.role = model::TOKEN_ROLE_OPERATOR;
  EXPECT_EQ(story.refusal(submit_scale("data", 4)).code, ErrorCode::kPermissionDenied);
  story.caller.role = model::TOKEN_ROLE_ADMIN;
  EXPECT_THAT(story.accept(submit_scale("data", 4)), testing::Contains("rule_overridden"));
}

TEST_F(Campaigns, AFreezeNeedsAReasonAndAnEnd) {
  EXPECT_EQ(story.refusal(command::DeclareFreeze{{}, {}, story.now + 1h, " "}).field, "reason");
  EXPECT_EQ(story.refusal(command::DeclareFreeze{{}, {}, story.now, "x"}).field, "expires_at");
  EXPECT_EQ(story.refusal(command::DeclareFreeze{{}, {}, story.now + std::chrono::days{91}, "x"}).rule, "range");
}

TEST_F(Campaigns, WorkBeginsOnlyIfItFitsTheWindowAndEndsBeforeAFreeze) {
  const auto windows = [](const std::string& from, const std::string& until) {
    return from_text<model::Windows>(R"({"items": [{"from": ")" + from + R"(", "until": ")" + until + "\"}]}");
  };
  const auto closure = [&](Duration takes) {
    return state::Timetable(story.state.head).closure(story.cluster(), story.now, takes);
  };
  story.accept(command::SetWindows{{.tenant = "shop"}, windows("22:00", "02:00"), {}});
  EXPECT_EQ(closure(0s).value().until, kNoon + 10h);
  story.accept(command::SetWindows{{.cluster = "search"}, windows("11:00", "12:30"), {}});
  EXPECT_FALSE(closure(30min)) << "its own windows replace its tenant's";
  EXPECT_EQ(closure(31min).value().until, kNoon + 23h);
  story.accept(command::DeclareFreeze{{}, kNoon + 10min, kNoon + 1h, "a release"});
  EXPECT_FALSE(closure(9min));
  EXPECT_EQ(closure(11min).value().rule, state::kFrozen);
}

TEST_F(Campaigns, WindowsThatMakeNoSenseAreRefusedByField) {
  for (const auto& [text, field] :
       {std::pair{R"({"items": [{"from": "25:00", "until": "02:00"}]})", "from"},
        {R"({"items": [{"from": "02:00", "until": "02:10"}]})", "items"},
        {R"({"items": [{"days": ["someday"], "from": "02:00", "until": "04:00"}]})", "days"},
        {R"({"items": [{"from": "02:00", "until": "04:00"}], "time_zone": "Mars/Olympus"})", "time_zone"}})
    EXPECT_THAT(story.refusal(command::SetWindows{{.tenant = "shop"}, from_text<model::Windows>(text), {}}).field,
                HasSubstr(field));
}

}  // namespace
}  // namespace esaas::test
