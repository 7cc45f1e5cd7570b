// Accounts, passwords, sessions and personal tokens over HTTP.

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <boost/json/serialize.hpp>

#include "core/state/people.h"
#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

constexpr const char* kPassword = "a long example password";

class PeopleRoutes : public ::testing::Test {
 protected:
  static std::string account(const std::string& name,
                             const std::string& grants = R"({"tenant":"shop","role":"operator"})",
                             const std::string& password = kPassword) {
    return R"({"name":")" + name + R"(","display_name":"Shop Operator","grants":[)" + grants + R"(],"password":")" +
           password + "\"}";
  }
  void SetUp() override { ASSERT_EQ(admin_->request("POST", "/v1/people", account("operator")).status, 202U); }

  TestResponse attempt(const std::string& name, const std::string& password) {
    return api_.connect("")->request(
        "POST", "/v1/session", boost::json::serialize(boost::json::object{{"name", name}, {"password", password}}));
  }
  static std::string cookie_of(const TestResponse& response) {
    const std::string& line = response.headers.at("set-cookie");
    return line.substr(0, line.find(';'));
  }
  std::unique_ptr<TestClient> sign_in(const std::string& name = "operator") {
    const TestResponse response = attempt(name, kPassword);
    EXPECT_EQ(response.status, 200U) << response.body;
    auto client = api_.connect("");
    client->always = {{"Cookie", "theme=dark; " + cookie_of(response)},
                      {"X-CSRF-Token", std::string(response.json().at("csrf_token").as_string())}};
    return client;
  }
  static bool is_in(TestClient& client) { return client.request("GET", "/v1/session").status == 200; }
  TestResponse change(const std::string& body) { return admin_->request("PATCH", "/v1/people/operator", body); }

  TestApi api_;
  std::unique_ptr<TestClient> admin_ = api_.connect();
};

TEST_F(PeopleRoutes, SignInSetsACookieThatScriptsAndOtherSitesCannotUse) {
  EXPECT_EQ(api_.connect("")->request("GET", "/v1/sign-in").body, "{}");
  const TestResponse response = attempt(" Operator ", kPassword);
  EXPECT_THAT(response.headers.at("set-cookie"), HasSubstr("; Path=/; HttpOnly; Max-Age=43200; SameSite=Strict"));
  EXPECT_EQ(response.json().at("role"), "operator");
  EXPECT_EQ(response.json().at("tenant"), "shop");
  EXPECT_TRUE(api_.secrets.get("password/operator", 1)->starts_with("$argon2id$"));
}

TEST_F(PeopleRoutes, AWrongPasswordAndAnUnknownNameLookTheSameAndAreLockedAlike) {
  for (int i = 0; i < 5; ++i) {
    const TestResponse wrong = attempt("operator", "wrong");
    EXPECT_EQ(wrong.status, 401U);
    EXPECT_FALSE(wrong.headers.contains("set-cookie"));
    EXPECT_EQ(attempt("nobody", "wrong").body, wrong.body);
  }
  const TestResponse locked = attempt("OPERATOR", kPassword);
  EXPECT_EQ(locked.status, 429U);
  EXPECT_EQ(attempt("nobody", kPassword).body, locked.body);
  api_.ahead = std::chrono::minutes{15};
  EXPECT_EQ(attempt("operator", kPassword).status, 200U);
}

TEST_F(PeopleRoutes, ANewPasswordEndsTheLockOutAndAllSessions) {
  const auto session = sign_in();
  for (int i = 0; i < 5; ++i) attempt("operator", "wrong");
  EXPECT_TRUE(is_in(*session));
  ASSERT_EQ(change(R"({"password":"another example password"})").status, 202U);
  EXPECT_FALSE(is_in(*session));
  EXPECT_EQ(attempt("operator", kPassword).status, 401U);
  EXPECT_EQ(attempt("operator", "another example password").status, 200U);
}

TEST_F(PeopleRoutes, APasswordIsWhatItLooksLike) {
  EXPECT_EQ(change(R"({"password":"an example password "})").problem_rule(), "password_is_visible");
  ASSERT_EQ(change(R"({"password":"an example\u00a0cafe\u0301"})").status, 202U);
  EXPECT_EQ(attempt("operator", "an example caf\u00e9").status, 200U);
}

TEST_F(PeopleRoutes, AnAddressThatTriesManyNamesIsLocked) {
  for (int i = 0; i < 30; ++i) ASSERT_EQ(attempt("name-" + std::to_string(i), "wrong").status, 401U);
  EXPECT_EQ(attempt("operator", kPassword).problem_rule(), "sign_in_locked");
  EXPECT_EQ(attempt("operator", kPassword).headers.at("retry-after"), "60");
  api_.ahead = std::chrono::minutes{1};
  EXPECT_EQ(attempt("operator", kPassword).status, 200U);
}

TEST_F(PeopleRoutes, SessionsEndBySignOutAndByTime) {
  const auto first = sign_in();
  const auto second = sign_in();
  const auto third = sign_in();
  EXPECT_THAT(first->request("DELETE", "/v1/session").headers.at("set-cookie"), HasSubstr("Max-Age=0"));
  EXPECT_FALSE(is_in(*first));
  EXPECT_TRUE(is_in(*third));
  second->request("DELETE", "/v1/session?everywhere=true");
  EXPECT_FALSE(is_in(*third));
  const auto fourth = sign_in();
  admin_->request("DELETE", "/v1/people/operator/sessions");
  EXPECT_FALSE(is_in(*fourth));
  const auto fifth = sign_in();
  api_.ahead = std::chrono::hours{12};
  EXPECT_FALSE(is_in(*fifth));
}

TEST_F(PeopleRoutes, ACookieIsGoodForItsOwnPersonOnlyAndSessionsAreBounded) {
  const auto oldest = api_.connect_as("boss", model::TOKEN_ROLE_ADMIN, "");
  const auto forged = sign_in();
  std::string& cookie = forged->always[0].second;
  cookie.replace(cookie.find("operator"), 8, "boss");
  EXPECT_FALSE(is_in(*forged));
  for (int i = 0; i < state::kSessionsMax; ++i) (void)api_.connect_as("boss", model::TOKEN_ROLE_ADMIN, "");
  EXPECT_FALSE(is_in(*oldest));
}

TEST_F(PeopleRoutes, AnEventStreamEndsWhenTheRoleChanges) {
  const auto session = sign_in();
  session->send("GET /v1/events HTTP/1.1\r\nHost: test\r\nCookie: " + session->always[0].second + "\r\n\r\n");
  ASSERT_EQ(session->read_head().status, 200U);
  session->read_until("retry: 1000\n\n\r\n");
  change(R"({"grants":[{"tenant":"other","role":"viewer"}]})");
  EXPECT_TRUE(session->closed_by_server());
}

TEST_F(PeopleRoutes, ChangingOnesPasswordNeedsTheCurrentOneAndKeepsThisSessionOnly) {
  const auto here = sign_in();
  const auto elsewhere = sign_in();
  const auto put = [&](const std::string& current) {
    return here->request("PUT", "/v1/me/password",
                         R"({"current_password":")" + current + R"(","password":"another example password"})");
  };
  EXPECT_EQ(put("wrong").problem_field(), "current_password");
  EXPECT_EQ(put(kPassword).status, 202U);
  EXPECT_TRUE(is_in(*here));
  EXPECT_FALSE(is_in(*elsewhere));
}

TEST_F(PeopleRoutes, APersonSwitchesBetweenOwnGrantsOnly) {
  change(R"({"grants":[{"tenant":"shop","role":"operator"},{"tenant":"other","role":"billing"}]})");
  const auto session = sign_in();
  EXPECT_EQ(session->request("PUT", "/v1/session", R"({"tenant":"other","role":"admin"})").status, 403U);
  const std::string chosen =
      cookie_of(session->request("PUT", "/v1/session", R"({"tenant":"other","role":"billing"})"));
  EXPECT_EQ(session->request("GET", "/v1/session", {}, {{"Cookie", chosen}}).json().at("tenant"), "other");
  EXPECT_EQ(session->request("GET", "/v1/session", {}, {{"Cookie", "esaas_grant=admin:"}}).json().at("role"),
            "operator");
}

TEST_F(PeopleRoutes, APersonalTokenNeverHasMoreRightsThanItsOwner) {
  const auto session = sign_in();
  const auto issue = [&](const std::string& role) {
    return session->request("POST", "/v1/me/tokens", R"({"role":")" + role + "\"}");
  };
  const auto connect = [&](const TestResponse& issued) {
    return api_.connect(std::string(issued.json().at("token").as_string()));
  };
  EXPECT_EQ(issue("admin").status, 403U);
  const auto writes = connect(issue("operator"));
  const auto reads = connect(issue("viewer"));
  EXPECT_EQ(writes->request("GET", "/v1/session").json().at("user"), "operator");
  const std::string spare(issue("viewer").json().at("token_id").as_string());
  EXPECT_EQ(session->request("DELETE", "/v1/me/tokens/" + spare).status, 200U);
  EXPECT_EQ(session->request("GET", "/v1/me/tokens").json().at("items").as_array().size(), 2U);
  change(R"({"grants":[{"tenant":"shop","role":"viewer"}]})");
  EXPECT_FALSE(is_in(*writes));
  EXPECT_TRUE(is_in(*reads));
  change(R"({"disabled":true})");
  EXPECT_FALSE(is_in(*reads));
  EXPECT_FALSE(is_in(*session));
  EXPECT_EQ(attempt("operator", kPassword).problem_rule(), "account_disabled");
  change(R"({"disabled":false})");
  const auto last = connect(sign_in()->request("POST", "/v1/me/tokens", R"({"role":"viewer"})"));
  admin_->request("DELETE", "/v1/people/operator");
  EXPECT_FALSE(is_in(*last));
}

TEST_F(PeopleRoutes, ATenantsAdministratorManagesThoseWhoHaveNoRoleElsewhere) {
  const auto boss = api_.connect_as("boss", model::TOKEN_ROLE_ADMIN, "shop");
  EXPECT_EQ(boss->request("POST", "/v1/people", account("wide", R"({"tenant":"","role":"viewer"})")).status, 403U);
  EXPECT_EQ(api_.secrets.size(), 1U) << "the hash of a refused password is erased";
  EXPECT_THAT(boss->request("GET", "/v1/people?text=SHOP").body, HasSubstr("operator"));
  EXPECT_EQ(boss->request("DELETE", "/v1/people/boss").problem_rule(), "not_own_account");
  change(R"({"grants":[{"tenant":"shop","role":"viewer"},{"tenant":"other","role":"admin"}]})");
  EXPECT_EQ(boss->request("PATCH", "/v1/people/operator", R"({"password":"another example password"})").status, 404U);
  EXPECT_THAT(boss->request("GET", "/v1/audit").body, Not(HasSubstr("other")));
}

TEST_F(PeopleRoutes, ATenantThatIsCreatedAgainDoesNotInheritPeople) {
  const auto session = sign_in();
  admin_->request("DELETE", "/v1/tenants/shop");
  ASSERT_EQ(admin_->request("POST", "/v1/tenants", R"({"name":"shop"})").status, 201U);
  EXPECT_FALSE(is_in(*session));
  EXPECT_EQ(attempt("operator", kPassword).problem_rule(), "no_role");
}

TEST_F(PeopleRoutes, WrongAccountsAreRefusedByField) {
  const std::string viewer = R"({"tenant":"shop","role":"viewer"})";
  const std::vector<std::pair<std::string, std::string>> bad{
      {account("Operator"), "name"},
      {account("tok-1"), "name"},
      {account("a b"), "name"},
      {account(""), "name"},
      {account("a", ""), "grants"},
      {account("a", R"({"role":"admin"})"), "grants"},
      {account("a", R"({"tenant":"none","role":"admin"})"), "grants"},
      {account("a", viewer, "五个字太短"), "password"},
      {R"({"name":"a","identity":"x"})", "identity"}};
  for (const auto& [body, field] : bad)
    EXPECT_EQ(admin_->request("POST", "/v1/people", body).problem_field(), field) << body;
}

TEST_F(PeopleRoutes, TheAuditsFiltersKnowCalendarsCampaignsAndReboots) {
  ASSERT_EQ(admin_->request("POST", "/v1/freezes", R"({"fleet":true,"lasts_s":60,"reason":"sales week"})").status,
            202U);
  EXPECT_THAT(admin_->request("GET", "/v1/audit?changes_only=true").body, HasSubstr("sales week"));
  EXPECT_EQ(admin_->request("GET", "/v1/audit?action=freeze").json().at("count"), 1);
  for (const std::string action :
       {"start_campaign", "override_campaign", "reboot_agent", "evacuate_agent", "reinstate"})
    EXPECT_EQ(admin_->request("GET", "/v1/audit?action=" + action).status, 200U) << action;
}

TEST_F(PeopleRoutes, ReportsShowNamesAndNoSecret) {
  api_.front.notes_refusals = true;
  attempt(kPassword, "operator");  // in each other's field
  const auto session = sign_in();
  const std::string id(
      session->request("POST", "/v1/clusters", create_body("logs")).json().at("operation_id").as_string());
  for (const std::string& target :
       std::vector<std::string>{"/v1/audit?action=create", "/v1/audit?action=create&format=csv", "/v1/trace/" + id,
                                "/v1/trace/" + id + "?format=text", "/v1/trace/" + id + "?format=otlp",
                                "/v1/operations/" + id, "/v1/operations/" + id + "/why"}) {
    EXPECT_THAT(admin_->request("GET", target).body, HasSubstr("Shop Operator")) << target;
  }
  const auto changes = admin_->request("GET", "/v1/audit?user=shop+operator&changes_only=true&details=true").json();
  ASSERT_EQ(changes.at("count"), 1);
  EXPECT_TRUE(changes.at("items").at(0).at("change").as_string().starts_with("create: name logs"));
  const std::string last = std::to_string(api_.front.log.last_seq());
  for (const std::string& target :
       std::vector<std::string>{"/v1/audit?details=true", "/v1/people", "/v1/diff?from=1", "/v1/events?at=" + last}) {
    const std::string body = admin_->request("GET", target).body;
    EXPECT_THAT(body, HasSubstr("operator")) << target;
    for (const char* secret : {kPassword, "argon2", "\"hash\""}) EXPECT_THAT(body, Not(HasSubstr(secret))) << target;
  }
}

}  // namespace
}  // namespace esaas::api
