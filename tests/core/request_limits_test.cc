// What one request or one tenant may put into the log and the state, and which patterns the controller compiles.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/commands/validate_group.h"
#include "tests/core/requests.h"
#include "tests/core/story.h"

namespace esaas::test {
namespace {

using testing::HasSubstr;

class RequestLimits : public testing::Test {
 protected:
  RequestLimits() {
    story.given_search();
    story.accept(command::CreateTenant{"other"});
  }

  Story story;
};

TEST_F(RequestLimits, ARequestHasAtMostOneMebibyte) {
  auto command = submit_json(R"({"replicas":{"replicas":1}})");
  command.request.mutable_replicas()->set_confirm(std::string(1'000'000, 'x'));
  EXPECT_TRUE(story.when(command));
  command.request.mutable_replicas()->set_confirm(std::string(1U << 20U, 'x'));
  EXPECT_THAT(story.refusal(command).detail, HasSubstr("more than 1 MiB"));
}

TEST_F(RequestLimits, IndexSettingsHaveAtMost32Filters) {
  auto command = submit_json(R"({"index_settings":{"indices":["*"]}})");
  auto& wanted = *command.request.mutable_index_settings();
  for (int i = 0; i < 32; ++i) wanted.add_routing()->set_key("require.a" + std::to_string(i));
  EXPECT_TRUE(story.when(command));
  wanted.add_routing()->set_key("require.b");
  EXPECT_THAT(story.refusal(command).detail, HasSubstr("the maximum is 32"));
}

TEST_F(RequestLimits, OneTenantCannotUseUpAllTokens) {
  const auto issue = [](const std::string& tenant) {
    return command::IssueToken{"tok-new", tenant, model::TOKEN_ROLE_VIEWER, "hash", kNoon + std::chrono::days{1}, ""};
  };
  for (int i = 1; i < 10'000; ++i) story.state.head.add_tokens()->set_tenant("shop");
  EXPECT_TRUE(story.when(issue("shop")));
  story.state.head.add_tokens()->set_tenant("shop");
  EXPECT_THAT(story.refusal(issue("shop")).detail, HasSubstr("tenant shop has 10000 tokens"));
  EXPECT_TRUE(story.when(issue("other")));
  EXPECT_TRUE(story.when(issue("")));
}

TEST_F(RequestLimits, TheAdministratorOfOneTenantCannotUseUpAllAccounts) {
  const auto create = [](const std::string& tenant) {
    command::CreateAccount command{.account = {}, .secret_version = 1};
    command.account.set_name("zoe");
    command.account.add_grants()->set_tenant(tenant);
    command.account.mutable_grants(0)->set_role(model::TOKEN_ROLE_VIEWER);
    return command;
  };
  for (int i = 0; i < 5'000; ++i) story.state.head.add_people()->mutable_account()->add_grants()->set_tenant("shop");
  EXPECT_TRUE(story.when(create("shop"))) << "the administrator of all tenants may";
  story.caller.tenant = "shop";
  EXPECT_THAT(story.refusal(create("shop")).detail, HasSubstr("tenant shop has 5,000 accounts"));
  story.caller.tenant = "other";
  EXPECT_TRUE(story.when(create("other")));
}

/// The limit of the parser does not hold for a log that was written before it.
TEST_F(RequestLimits, ALogWithVeryManyRepositoriesIsFolded) {
  event::Event found;
  found.set_cluster("search");
  for (int i = 0; i < 40'000; ++i) found.mutable_repositories_found()->add_repositories()->set_name(std::to_string(i));
  const std::uint64_t first = story.fold(found);
  found.mutable_repositories_found()->mutable_repositories(7)->set_read_only(true);
  const std::uint64_t second = story.fold(found);
  EXPECT_EQ(story.cluster().repositories(7).since_seq(), second);
  EXPECT_EQ(std::ranges::count(story.cluster().repositories(), first, &model::Repository::since_seq), 39'999);
}

/// Why so many constraints with this pattern are refused; empty: they are not.
std::string refusal_of_patterns(const std::string& pattern, int count) {
  command::Constraints constraints;
  for (int i = 0; i < count; ++i) {
    model::Constraint& constraint = *constraints.Add();
    constraint.set_attribute("@hostname");
    constraint.set_operator_(model::CONSTRAINT_OPERATOR_LIKE);
    constraint.set_value(pattern);
  }
  const auto valid = command::validate_constraints(constraints, "constraints");
  return valid ? "" : valid.error().detail;
}

TEST(ConstraintPatterns, UsualOnesAreAccepted) {
  EXPECT_EQ(refusal_of_patterns(R"((es|search)-[a-z0-9]{1,20}\.rack-\d+\.example\.com|.*-spare)", 32), "");
  EXPECT_EQ(refusal_of_patterns(".{1,255}", 1), "");
  EXPECT_EQ(refusal_of_patterns(R"(\pL+-\d+)", 2), "");
}

TEST(ConstraintPatterns, HugeProgramsAreRefusedAloneAndTogether) {
  EXPECT_THAT(refusal_of_patterns(R"(\pL{300})", 1), HasSubstr("5000 RE2 instructions"));
  EXPECT_THAT(refusal_of_patterns(".{1,255}", 32), HasSubstr("5000 RE2 instructions"));
}

}  // namespace
}  // namespace esaas::test
