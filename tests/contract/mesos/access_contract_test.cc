// What a master says to whom its operator does not allow something, by --roles and --acls. Both masters have the lists
// of access.json; the flags of the real one are in CMakeLists.txt here.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <iterator>
#include <map>

#include "reconcilers/mesos/embedded/embedded_config.h"
#include "tests/contract/mesos/masters.h"
#include "tests/support/source_dir.h"

namespace esaas::contract {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::StartsWith;

constexpr const char* kRole = "es-open";

class AccessContract : public MasterTest {
 protected:
  [[nodiscard]] std::vector<embedded::AgentSpec> agents() const override { return {embedded::testing::agent_spec(1)}; }
  [[nodiscard]] embedded::Access access() const override {
    std::ifstream file(test::source_dir() + "/tests/contract/mesos/access.json");
    const std::string text{std::istreambuf_iterator<char>(file), {}};
    return {.roles = {{"es-barred", "es-hidden", kRole}}, .acls = embedded::parse_acls(text).value()};
  }

  /// The ERROR that ends the stream of a subscription.
  std::string refusal(const std::string& role) {
    Call call;
    call.set_type(Call::SUBSCRIBE);
    *call.mutable_subscribe()->mutable_framework_info() = describe(role);
    RawStream stream(master_, call, encoding());
    EXPECT_EQ(stream.head().status, 200U);
    const auto error = stream.wait(Event::ERROR);
    EXPECT_TRUE(stream.wait_for_end());
    return error ? error->error().message() : "no ERROR came";
  }

  /// Reserves, creates, destroys and unreserves in one ACCEPT: what became of each, by the operation's id.
  std::map<std::string, wire::OperationStatus> outcomes(const std::string& principal) {
    Framework ours(master_, kRole, encoding());
    ours.info = describe(kRole, principal);
    ours.subscribe();
    const auto offer = ours.take_offer(1);
    EXPECT_TRUE(offer);
    if (!offer) return {};
    const auto disk = reserved(scalar("disk", 64, kRole), kRole, principal, principal);
    const auto made = volume(disk, "of-" + principal, principal);
    ours.accept(*offer, {reserve({disk}, "reserve"), create(made, "create"), destroy(made, "destroy"),
                         unreserve({disk}, "unreserve")});
    std::map<std::string, wire::OperationStatus> seen;
    while (seen.size() < 4) {
      const auto event = ours.next([](const Event& each) { return each.type() == Event::UPDATE_OPERATION_STATUS; });
      EXPECT_TRUE(event) << seen.size() << " of 4";
      if (!event) break;
      const auto& status = event->update_operation_status().status();
      seen[status.operation_id().value()] = status;
    }
    return seen;
  }
};

/// How a master names the disk that `principal` reserved.
std::string object_of(const std::string& value, const std::string& principal, const std::string& disk = "") {
  return R"( on object {"value":")" + value +
         R"(","resource":{"name":"disk","type":"SCALAR","scalar":{"value":64.0},"allocation_info":{"role":"es-open"},)"
         R"("reservations":[{"type":"DYNAMIC","role":"es-open","principal":")" +
         principal + R"(","labels":{"labels":[{"key":"node","value":")" + principal + R"("}]}}])" + disk + "}}";
}

std::string volume_of(const std::string& principal) {
  return R"(,"disk":{"persistence":{"id":"of-)" + principal + R"(","principal":")" + principal +
         R"("},"volume":{"mode":"RW","container_path":"data"}})";
}

TEST_P(AccessContract, RolesThatAreNotListedAreRefusedByName) {
  EXPECT_EQ(refusal("es-other"), "Roles { es-other } are not present in the master's --roles");
  auto ours = framework(kRole);
  Call update = ours->make(Call::UPDATE_FRAMEWORK);
  auto* info = update.mutable_update_framework()->mutable_framework_info();
  *info = ours->info;
  info->mutable_id()->set_value(ours->id());
  for (const char* role : {"es-other", "es-another"}) info->add_roles(role);
  const RawReply reply = ours->send(update);
  EXPECT_EQ(reply.status, 400U);
  EXPECT_EQ(reply.body,
            "Supplied FrameworkInfo is not valid: Roles { es-another, es-other } are not present in the master's "
            "--roles");
}

TEST_P(AccessContract, OneRoleThatIsNotAllowedRefusesAllOfThem) {
  EXPECT_EQ(refusal("es-barred"), "Not authorized to register framework  with roles { es-barred }");
  auto ours = framework(kRole);
  Call update = ours->make(Call::UPDATE_FRAMEWORK);
  auto* info = update.mutable_update_framework()->mutable_framework_info();
  *info = ours->info;
  info->mutable_id()->set_value(ours->id());
  info->add_roles("es-barred");
  const RawReply reply = ours->send(update);
  EXPECT_EQ(reply.status, 403U);
  EXPECT_EQ(reply.body, "Not authorized to register framework " + ours->id() + " with roles { es-barred, es-open }");
  EXPECT_TRUE(ours->take_offer()) << "it goes on as it was";
}

TEST_P(AccessContract, WhatFollowsARefusedReservationFailsBecauseThereIsNone) {
  const auto seen = outcomes("no-reserve");
  for (const auto& [id, status] : seen) {
    EXPECT_EQ(status.state(), wire::OPERATION_ERROR) << id;
    EXPECT_FALSE(status.has_uuid() || status.has_agent_id()) << id;
  }
  EXPECT_EQ(seen.at("reserve").message(), "Principal 'no-reserve' no authorized to perform action RESERVE_RESOURCES" +
                                              object_of(kRole, "no-reserve"));
  const std::string lacks =
      " does not contain disk(allocated: es-open)(reservations: [(DYNAMIC,es-open,no-reserve,{node: ";
  EXPECT_THAT(seen.at("create").message(), HasSubstr(lacks));
  EXPECT_THAT(seen.at("destroy").message(), StartsWith("Persistent volumes not found; on agent "));
  EXPECT_THAT(seen.at("unreserve").message(), HasSubstr(lacks));
}

TEST_P(AccessContract, ARefusedVolumeLeavesTheReservationToBeTakenBack) {
  const auto seen = outcomes("no-create");
  EXPECT_EQ(seen.at("reserve").state(), wire::OPERATION_FINISHED);
  EXPECT_EQ(seen.at("create").message(), "Principal 'no-create' no authorized to perform action CREATE_VOLUME" +
                                             object_of(kRole, "no-create", volume_of("no-create")));
  EXPECT_THAT(seen.at("destroy").message(), StartsWith("Persistent volumes not found; on agent "));
  EXPECT_EQ(seen.at("unreserve").state(), wire::OPERATION_FINISHED);
}

TEST_P(AccessContract, WhoMayNotUnreserveOrDestroyLeavesThingsBehind) {
  auto seen = outcomes("no-unreserve");
  EXPECT_EQ(seen.at("destroy").state(), wire::OPERATION_FINISHED);
  EXPECT_EQ(seen.at("unreserve").message(),
            "Principal 'no-unreserve' no authorized to perform action UNRESERVE_RESOURCES" +
                object_of("no-unreserve", "no-unreserve"));
  seen = outcomes("no-destroy");
  EXPECT_EQ(seen.at("create").state(), wire::OPERATION_FINISHED);
  EXPECT_EQ(seen.at("destroy").message(), "Principal 'no-destroy' no authorized to perform action DESTROY_VOLUME" +
                                              object_of("no-destroy", "no-destroy", volume_of("no-destroy")));
  EXPECT_THAT(seen.at("unreserve").message(), HasSubstr(" does not contain disk("));
  // Others of the role may.
  Framework ours(master_, kRole, encoding());
  ours.subscribe();
  const auto offer = ours.take_offer(1);
  ASSERT_TRUE(offer);
  const auto left = [&](const std::string& principal) {
    return reserved(scalar("disk", 64, kRole), kRole, principal, principal);
  };
  ours.accept(*offer, {destroy(volume(left("no-destroy"), "of-no-destroy", "no-destroy"), "destroy"),
                       unreserve({left("no-destroy"), left("no-unreserve")}, "unreserve")});
  EXPECT_EQ(ours.next_operation("destroy")->state(), wire::OPERATION_FINISHED);
  EXPECT_EQ(ours.next_operation("unreserve")->state(), wire::OPERATION_FINISHED);
}

TEST_P(AccessContract, ListsLeaveOutWhatIsReservedForAHiddenRoleAsIfTheAgentWereSmaller) {
  auto ours = framework("es-hidden");
  const auto offer = ours->take_offer(1);
  ASSERT_TRUE(offer);
  const auto held = reserved(scalar("mem", 96, "es-hidden"), "es-hidden", "n1");
  ours->accept(*offer, {reserve({held}, "reserve")});
  ASSERT_EQ(ours->next_operation("reserve")->state(), wire::OPERATION_FINISHED);
  const auto agent = operate(wire::master::Call::GET_AGENTS).get_agents().agents(0);
  std::vector<double> mem;
  for (const auto& each : agent.total_resources()) {
    if (each.name() == "mem") mem.push_back(each.scalar().value());
  }
  EXPECT_THAT(mem, ElementsAre(4000));
  std::vector<std::string> names;
  const auto roles = operate(wire::master::Call::GET_ROLES).get_roles();
  for (const auto& each : roles.roles()) names.push_back(each.name());
  EXPECT_THAT(names, ElementsAre("*", "es-barred", kRole));

  const auto again = ours->take_offer(0, [](const wire::Offer& each) { return sum(each, "mem", true) == 96; });
  ASSERT_TRUE(again);
  ours->accept(*again, {unreserve({held}, "unreserve")});
  EXPECT_EQ(ours->next_operation("unreserve")->state(), wire::OPERATION_FINISHED);
}

INSTANTIATE_TEST_SUITE_P(Masters, AccessContract, kMasters, name_of_master);

}  // namespace
}  // namespace esaas::contract
