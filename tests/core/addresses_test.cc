// A cluster's address: its ports, its way to an heir, and what the gateways are told of it.

#include "reconcilers/nodes/proxies/addresses.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/base/json_reading.h"
#include "core/commands/addresses.h"
#include "core/state/addresses.h"
#include "reconcilers/runtime/gateway/routes.h"
#include "tests/core/following_fixture.h"

namespace esaas::reconcile {
namespace {

using ::testing::ElementsAre;

class AddressesTest : public FollowingTest {
 protected:
  AddressesTest() { settings_.gateways = {.domain = "example.test", .first_port = 100, .last_port = 102}; }

  state::Cluster& edit(const std::string& name) { return story_.state.clusters.at(name); }

  /// One that serves, on a machine with the cluster's name.
  state::Node& add_proxy(const std::string& name) {
    model::NodeGroup& group = *edit(name).mutable_spec()->add_node_groups();
    group.set_name("proxy");
    group.add_roles(model::NODE_ROLE_PROXY);
    group.set_count(1);
    state::Node& proxy = *edit(name).add_nodes();
    proxy.set_name("proxy-0");
    proxy.set_group("proxy");
    proxy.set_ever_joined(true);
    proxy.set_place_status(state::PLACE_STATUS_RESERVED);
    proxy.mutable_place()->set_hostname(name);
    proxy.mutable_task()->set_state(model::TASK_STATE_RUNNING);
    proxy.mutable_task()->set_joined(true);
    proxy.mutable_task()->mutable_inputs()->set_serves_gateways(true);
    step(name, reconcile_addresses);
    return proxy;
  }

  Plan step(const std::string& name, const auto& reconciler) {
    const OfferSet none{std::vector<Offer>{}};
    Input input{.cluster = story_.cluster(name),
                .fleet = &story_.state,
                .offers = none,
                .settings = settings_,
                .now = story_.now};
    input.proxies = &proxies_;
    Draft draft(input);
    reconciler(View(input), draft);
    Plan plan = draft.take();
    for (const Action& action : plan.actions) {
      for (event::Event event : action.events) {
        if (event.cluster().empty()) event.set_cluster(name);
        story_.fold(event);
      }
    }
    return plan;
  }

  std::string refusal(const std::string& name, const std::string& request) {
    const command::Context context{.now = story_.now, .caller = {}, .gateways = &settings_.gateways};
    const auto checked =
        command::check_address(story_.state, &story_.cluster(name), on(name, request).request, context);
    return checked ? "" : checked.error().detail;
  }

  gateway::Routes routes() {
    std::vector<std::shared_ptr<const state::Cluster>> all;
    for (const auto& [name, cluster] : story_.state.clusters) all.push_back(std::make_shared<state::Cluster>(cluster));
    return gateway::routes_of(all, settings_.gateways, "key", [](const state::Cluster&) { return ""; });
  }

  /// The machines of its proxies; a spare one has a question mark.
  std::vector<std::string> behind(std::uint32_t port) {
    const boost::json::object route = routes().by_port.at(port);
    std::vector<std::string> hosts;
    for (const auto& one : array_at(route, {"proxies"}))
      hosts.push_back(text_at(one, {"host"}) + (is_true(one, {"is_spare"}) ? "?" : ""));
    return hosts;
  }

  ProxyObservations proxies_;
};

constexpr char kDeleteSearch[] = R"({"delete":{"confirm":"search"}})";

TEST_F(AddressesTest, PortsAreGivenInTurnAndNeverTwice) {
  EXPECT_TRUE(step("search", reconcile_addresses).actions.empty()) << "it has no proxies";
  add_proxy("search");
  add_proxy("next");
  EXPECT_TRUE(step("search", reconcile_addresses).actions.empty());
  story_.state.clusters.erase("search");
  for (const char* name : {"third", "fourth", "fifth"}) {
    create(name, "shop");
    add_proxy(name);
  }
  EXPECT_THAT(behind(102), ElementsAre("third"));
  EXPECT_THAT(behind(100), ElementsAre("fourth"));
  EXPECT_THAT(behind(101), ElementsAre("next"));
  EXPECT_EQ(state::own_address(story_.cluster("fifth")), nullptr);
}

TEST_F(AddressesTest, TheTableOutlastsARestartAndHasNoOlderProxy) {
  state::Node& proxy = add_proxy("search");
  const auto before = routes().by_port;
  proxy.mutable_task()->set_joined(false);
  proxy.mutable_task()->set_state(model::TASK_STATE_KILLED);
  EXPECT_EQ(routes().by_port, before);
  proxy.mutable_task()->mutable_inputs()->clear_serves_gateways();
  EXPECT_THAT(behind(100), ElementsAre());
}

TEST_F(AddressesTest, AFormerSourceIsDeletedOnlyWhenItsHeirAdmitsTheSameClients) {
  add_proxy("search");
  edit("search").mutable_spec()->mutable_access()->add_allowed("10.0.0.0/8");
  EXPECT_EQ(refusal("search", kDeleteSearch), "");
  force_switch();
  EXPECT_TRUE(refusal("search", kDeleteSearch).contains("passes to next"));
  add_proxy("next");
  EXPECT_TRUE(refusal("search", kDeleteSearch).contains("needs the same --allow:"));
  EXPECT_THAT(behind(100), ElementsAre("search"));
  edit("next").mutable_spec()->mutable_access()->add_allowed("10.0.0.0/8");
  EXPECT_EQ(refusal("search", kDeleteSearch), "");
  EXPECT_THAT(behind(100), ElementsAre("search", "next?"));
  settings_.gateways = {};
  edit("next").mutable_spec()->clear_access();
  EXPECT_EQ(refusal("search", kDeleteSearch), "") << "without gateways it is deleted as ever";
}

TEST_F(AddressesTest, TheHeirHasTheAddressUntilAnUndelete) {
  add_proxy("search");
  add_proxy("next");
  force_switch();
  delete_and_keep();
  EXPECT_THAT(behind(100), ElementsAre("search", "next?"));
  step("search", pass_addresses_on);
  EXPECT_THAT(behind(100), ElementsAre("next"));
  EXPECT_EQ(text_at(routes().by_port.at(100), {"names"}), R"(["search.example.test"])");
  EXPECT_EQ(state::own_address(story_.cluster("next"))->port(), 101U);
  proxies_["proxy-0"].callers = {{kThroughGateways, std::chrono::seconds{60}}};
  EXPECT_EQ(step("search", pass_addresses_on).holds.at(0).rule, rule::kClientsUseItsAddress);
  proxies_["proxy-0"].callers = {{kThroughGateways, kGatewaysMoveOn}};
  EXPECT_TRUE(step("search", pass_addresses_on).holds.empty());
  EXPECT_EQ(story_.cluster("next").addresses().items_size(), 2);
  edit("search").clear_deleted();
  EXPECT_THAT(behind(100), ElementsAre("search"));
}

TEST_F(AddressesTest, AStandbyThatNeverServedHasNoHeir) {
  add_proxy("next");
  story_.accept(on("next", R"({"copy":{"source":"search","standby":true}})"));
  EXPECT_EQ(answer({}), model::COPY_STAGE_FOLLOWING);
  EXPECT_EQ(state::heir_of(story_.state, story_.cluster("next")), nullptr);
}

TEST_F(AddressesTest, APlannedSwitchLeavesNoTransportClientBehind) {
  edit("search").mutable_spec()->mutable_access()->mutable_address()->set_transport(true);
  EXPECT_TRUE(refusal("next", R"({"copy":{"source":"search"}})").contains("--transport off"));
  story_.accept(on("next", R"({"copy":{"source":"search","standby":true}})"));
  EXPECT_EQ(answer({}), model::COPY_STAGE_FOLLOWING);
  EXPECT_TRUE(refusal("next", R"({"switch_over":{}})").contains("--transport off"));
  EXPECT_EQ(refusal("next", R"({"switch_over":{"force":true,"confirm":"next"}})"), "");
}

TEST_F(AddressesTest, OptionsNeedWhatServesThem) {
  const auto with = [&](const std::string& options) {
    return refusal("search", R"({"proxies":{"count":1,"access":{"address":{)" + options + "}}}}");
  };
  EXPECT_EQ(with(R"("tls":true,"transport":true,"names":["www.bank.test"])"), "");
  edit("search").mutable_spec()->set_version("7.17.28");
  EXPECT_TRUE(with(R"("transport":true)").contains("before 7"));
  settings_.gateways.authority_file = "ca.pem";
  settings_.gateways.authority_domains = {"shop.test"};
  EXPECT_EQ(with(R"("names":["a.shop.test","10.0.0.1"])"), "");
  EXPECT_TRUE(with(R"("names":["workshop.test"])").contains("authority_domains"));
  settings_.gateways = {};
  EXPECT_TRUE(with(R"("tls":true)").contains("needs gateways"));
  EXPECT_EQ(story_.refusal(on("search", R"({"proxies":{"count":1,"access":{"address":{"names":["a b"]}}}})")).rule,
            "host_name");
}

}  // namespace
}  // namespace esaas::reconcile
