// Security inside a cluster and copies, as the API takes them.

#include <gtest/gtest.h>

#include "core/state/security.h"
#include "store/secrets/cluster_secret.h"
#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

class SecurityRoutesTest : public ::testing::Test {
 protected:
  SecurityRoutesTest() {
    for (const char* name : {"search", "next"})
      api_.finish(name, api_.create_cluster(name).operation_id, model::OPERATION_STATUS_SUCCEEDED);
  }

  void given(event::Event event) {
    event.set_cluster("search");
    event.set_tenant(api_.front.cluster("search")->tenant());
    event.mutable_actor()->set_kind(event::ACTOR_KIND_CONTROLLER);
    api_.front.append(std::move(event));
  }
  void given_security() {
    event::Event event;
    event.mutable_security_changed()->set_enabled(true);
    given(event);
  }
  auto send(std::string_view verb, const std::string& path, std::string_view body = {}) {
    return client_->request(verb, "/v1/clusters/search" + path, body);
  }

  TestApi api_;
  std::unique_ptr<TestClient> client_ = api_.connect();
};

TEST_F(SecurityRoutesTest, OnlyAHashOfThePasswordIsKept) {
  const std::string body = R"({"role":"writer","password":"planted-password"})";
  EXPECT_EQ(send("PUT", "/users/app", body).status, 409U);
  given_security();
  const auto answer = send("PUT", "/users/app", body);
  ASSERT_EQ(answer.status, 202U) << answer.body;
  const model::ClusterUser user =
      api_.front.operation(answer.json().at("operation_id").as_string())->request().set_user();
  EXPECT_TRUE(api_.secrets.get(user.secret_id(), user.secret_version())->starts_with("$2a$10$"));
  for (std::uint64_t seq = 1; seq <= api_.front.log.last_seq(); ++seq)
    EXPECT_FALSE(api_.front.log.stored_bytes(seq).contains("planted"));
  EXPECT_EQ(send("DELETE", "/users/app").status, 404U);
  event::Event accepted;
  *accepted.mutable_cluster_user_changed()->mutable_after() = user;
  given(accepted);
  EXPECT_EQ(send("DELETE", "/users/app", R"({"reason":"retired"})").status, 202U);
}

TEST_F(SecurityRoutesTest, ABadUserIsRefusedByItsField) {
  given_security();
  EXPECT_EQ(send("PUT", "/users/esaas", R"({"role":"admin","password":"long enough"})").json().at("field"), "name");
  EXPECT_EQ(send("PUT", "/users/app", R"({"password":"long enough"})").json().at("field"), "role");
  EXPECT_EQ(send("PUT", "/users/app", R"({"role":"admin"})").json().at("field"), "password");
  EXPECT_EQ(
      send("PUT", "/users/app", R"({"role":"admin","password":")" + std::string(73, 'x') + "\"}").json().at("field"),
      "password");
}

TEST_F(SecurityRoutesTest, TheAuthorityIsShownWithoutItsKey) {
  given_security();
  ASSERT_TRUE(store::put_cluster_secret(api_.secrets, state::keys_id(*api_.front.cluster("search")),
                                        {"-----BEGIN CERTIFICATE-----", "planted", "planted"}));
  const auto answer = send("GET", "/security");
  EXPECT_EQ(answer.json().at("ca_certificate"), "-----BEGIN CERTIFICATE-----");
  EXPECT_FALSE(answer.body.contains("planted"));
}

TEST_F(SecurityRoutesTest, SecurityIsNeverTurnedOffByOmission) {
  given_security();
  EXPECT_EQ(send("PUT", "/security", R"({"confirm":"search"})").json().at("field"), "enabled");
  EXPECT_EQ(send("POST", "/copy", R"({"source":"next"})").status, 409U);
  EXPECT_EQ(send("PUT", "/security", R"({"enabled":false,"confirm":"search"})").status, 202U);
}

TEST_F(SecurityRoutesTest, OnlyAFollowerIsSwitchedToOrReleased) {
  EXPECT_EQ(send("POST", "/switch").status, 409U);
  EXPECT_EQ(send("POST", "/copy", R"({"source":"next","standby":true})").status, 202U);
  event::Event event;
  event.mutable_following_changed()->mutable_after()->set_source("next");
  event.mutable_following_changed()->mutable_after()->set_stage(model::COPY_STAGE_FOLLOWING);
  given(event);
  EXPECT_EQ(send("PUT", "/copy/limit", "{}").json().at("field"), "rate_max_mib");
  const auto limited = send("PUT", "/copy/limit", R"({"rate_max_mib":20})");
  EXPECT_EQ(limited.status, 202U);
  EXPECT_EQ(limited.json().at("steps").at(0).at("what"), "rate_max_mib from 0 to 20");
  EXPECT_EQ(send("POST", "/switch", R"({"queries":[{"path":"/books/_search","body":"{}"}]})").status, 202U);
  EXPECT_EQ(send("POST", "/release", "{}").json().at("field"), "confirm");
  EXPECT_EQ(send("POST", "/release", R"({"confirm":"search"})").status, 202U);
}

}  // namespace
}  // namespace esaas::api
