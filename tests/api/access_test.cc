// Calls every route as every role, as another tenant, and without a token. The route table itself is walked: a route
// that is added is tested without anybody remembering it.

#include <gtest/gtest.h>
#include <boost/json/array.hpp>

#include <map>
#include <set>

#include "api/auth/token.h"
#include "api/routes/call.h"
#include "tests/api/released_routes.h"
#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

using model::TOKEN_ROLE_ADMIN;
using model::TOKEN_ROLE_BILLING;
using model::TOKEN_ROLE_OPERATOR;
using model::TOKEN_ROLE_SEARCHER;
using model::TOKEN_ROLE_VIEWER;

const std::set<std::string> kNeedsSession{"PUT /v1/session", "DELETE /v1/session", "PUT /v1/me/password",
                                          "POST /v1/me/tokens"};
/// Open routes that an empty request does not satisfy.
const std::map<std::string, unsigned> kOpenStatus{{"POST /v1/session", 400},
                                                  {"GET /assets/{file}", 404},
                                                  {"GET /v1/oidc/start", 404},
                                                  {"GET /v1/task-secrets/{ticket}", 404},
                                                  {"GET /v1/oidc/callback", 404}};

std::string name_of(const Route& route) {
  return std::string(http::name_of(route.verb)) + " " + std::string(route.path);
}

std::string expected_roles(const Route& route) {
  const auto released = released_roles().find(name_of(route));
  return released == released_roles().end() ? roles_of(route.access) : released->second;
}

bool expected_allowed(const Route& route, model::TokenRole role, bool all_tenants) {
  const auto letters = expected_roles(route);
  if (letters == "open") return true;
  if (role == TOKEN_ROLE_SEARCHER) return letters == "S" || expected_allowed(route, TOKEN_ROLE_VIEWER, all_tenants);
  const std::map<model::TokenRole, char> letter{
      {TOKEN_ROLE_VIEWER, 'V'}, {TOKEN_ROLE_OPERATOR, 'O'}, {TOKEN_ROLE_BILLING, 'B'}, {TOKEN_ROLE_ADMIN, 'A'}};
  const char capital = letter.at(role);
  return letters.find(capital) != std::string::npos ||
         (all_tenants && letters.find(static_cast<char>(std::tolower(capital))) != std::string::npos);
}

/// The path with what exists in place of its parameters.
std::string fill_in(std::string path, const std::map<std::string, std::string>& values) {
  for (const auto& [name, value] : values) {
    const auto at = path.find(name);
    if (at != std::string::npos) path.replace(at, name.size(), value);
  }
  EXPECT_EQ(path.find('{'), std::string::npos) << path;
  return path;
}

struct Fixture {
  TestApi api;
  std::map<std::string, std::string> values;

  Fixture() {
    api.front.books.emplace();
    reconcile::Observation& seen = api.front.observation.emplace();
    seen.persistent_settings.emplace();
    seen.transient_settings.emplace();
    api.front.node_log.emplace();
    const auto created = api.create_cluster("search");
    api.make_token(TOKEN_ROLE_VIEWER, "shop");
    api.add_nodes("search", 1);
    api.launch("search", "data-0");
    command::ConfigureSink sink;
    sink.sink.set_name("alerts");
    sink.sink.set_tenant("shop");
    sink.sink.mutable_webhook()->set_url("http://127.0.0.1:9/shop");
    api.front.must(sink);
    std::ignore = api.connect_as("shop-viewer", TOKEN_ROLE_VIEWER, "shop");
    command::StartCampaign start;
    start.plan.mutable_request()->mutable_restart();
    const auto campaign = api.front.must(start);
    const auto freeze = api.front.must(command::DeclareFreeze{
        {.tenant = "shop"}, kTestNow + std::chrono::days{7}, kTestNow + std::chrono::days{8}, "sales"});
    values = {{"{campaign}", campaign.operation_id},
              {"{freeze}", std::to_string(freeze.seq)},
              {"{person}", "shop-viewer"},
              {"{file}", "none.js"},
              {"{ticket}", "none"},
              {"{alert}", "CpuHigh"},
              {"{group}", "data"},
              {"{finding}", "none"},
              {"{agent}", "agent-1"},
              {"{node}", "data-0"},
              {"{event}", std::to_string(created.seq)},
              {"{digest}", "1"},
              {"{invoice}", "inv-1"},
              {"{plugin}", "icu"},
              {"{user}", "app"},
              {"{name}", "indexer"},
              {"{repository}", "backup"},
              {"{sink}", "alerts"},
              {"{snapshot}", "monday"},
              {"{tenant}", "shop"},
              {"{cluster}", "search"},
              {"{operation}", created.operation_id},
              {"{token}", api.last_token_id}};
  }

  /// Only the status counts: streams are not read on.
  TestResponse call(const Route& route, const std::string& token, const TestClient::Headers& headers = {}) {
    auto client = api.connect(token);
    std::string text = std::string(http::name_of(route.verb)) + " " + fill_in(std::string(route.path), values) +
                       " HTTP/1.1\r\nHost: test\r\nConnection: close\r\n";
    if (!token.empty()) text += "Authorization: Bearer " + token + "\r\n";
    for (const auto& [name, value] : headers) text.append(name).append(": ").append(value).append("\r\n");
    client->send(text + "\r\n");
    auto response = client->read_head();
    if (response.headers.contains("content-length")) response.body = client->read_until("\x01");
    return response;
  }
};

TEST(Access, NoRouteIsGoneOrThereTwice) {
  std::set<std::string> names;
  for (const auto& route : all_routes()) {
    EXPECT_TRUE(names.insert(name_of(route)).second) << name_of(route) << " is there twice";
  }
  for (const auto& [name, roles] : released_roles()) EXPECT_TRUE(names.contains(name)) << name << " is gone";
}

TEST(Access, EveryRouteAsEveryRole) {
  Fixture fixture;
  for (const auto role :
       {TOKEN_ROLE_VIEWER, TOKEN_ROLE_SEARCHER, TOKEN_ROLE_OPERATOR, TOKEN_ROLE_BILLING, TOKEN_ROLE_ADMIN}) {
    for (const bool all_tenants : {true, false}) {
      const auto token = fixture.api.make_token(role, all_tenants ? "" : "shop");
      for (const auto& route : all_routes()) {
        // The token that a route may revoke is needed once more.
        const auto status = fixture.call(route, token).status;
        const bool allowed = expected_allowed(route, role, all_tenants) && !kNeedsSession.contains(name_of(route));
        EXPECT_EQ(status == 403, !allowed) << name_of(route) << " as " << auth::name_of(role) << " got " << status;
        EXPECT_NE(status, 401U) << name_of(route);
        EXPECT_NE(status, 0U) << name_of(route);
        EXPECT_LT(status, 500U) << name_of(route);
      }
    }
  }
}

TEST(Access, EveryRouteInASessionOfEveryRole) {
  Fixture fixture;
  for (const auto role :
       {TOKEN_ROLE_VIEWER, TOKEN_ROLE_SEARCHER, TOKEN_ROLE_OPERATOR, TOKEN_ROLE_BILLING, TOKEN_ROLE_ADMIN}) {
    for (const bool all_tenants : {true, false}) {
      for (const auto& route : all_routes()) {
        // A new session each time: one route signs out.
        const auto status =
            fixture.call(route, "", fixture.api.connect_as("caller", role, all_tenants ? "" : "shop")->always).status;
        EXPECT_EQ(status == 403, !expected_allowed(route, role, all_tenants))
            << name_of(route) << " as " << auth::name_of(role) << " got " << status;
        EXPECT_TRUE(status >= 200 && status < 500 && status != 401) << name_of(route) << " got " << status;
      }
    }
  }
}

TEST(Access, NoChangeIsTakenByACookieAloneOrFromAnotherSite) {
  Fixture fixture;
  const auto own = fixture.api.connect_as("caller", TOKEN_ROLE_ADMIN, "")->always;
  const auto other = fixture.api.connect_as("caller", TOKEN_ROLE_ADMIN, "")->always;
  const auto seq = fixture.api.front.log.last_seq();
  for (const auto& route : all_routes()) {
    if (route.verb == http::Verb::kGet) continue;
    for (const char* site : {"cross-site", "same-site"}) {
      EXPECT_EQ(fixture.call(route, "", {own[0], own[1], {"Sec-Fetch-Site", site}}).problem_rule(), "same_origin")
          << name_of(route);
    }
    if (route.access.open) continue;
    EXPECT_EQ(fixture.call(route, "", {own[0]}).problem_rule(), "csrf_token") << name_of(route);
    EXPECT_EQ(fixture.call(route, "", {own[0], other[1]}).problem_rule(), "csrf_token") << name_of(route);
  }
  EXPECT_EQ(fixture.api.front.log.last_seq(), seq);
}

TEST(Access, NoTokenOrABadOneIsRefusedEverywhere) {
  Fixture fixture;
  const auto expired = fixture.api.make_token(TOKEN_ROLE_ADMIN, "", kTestNow);
  const auto revoked = fixture.api.make_token(TOKEN_ROLE_ADMIN, "");
  fixture.api.front.must(command::RevokeToken{fixture.api.last_token_id});
  for (const auto& token : {std::string(), std::string("nonsense"), auth::make_token().token, expired, revoked}) {
    for (const auto& route : all_routes()) {
      const auto response = fixture.call(route, token);
      if (route.access.open) {
        EXPECT_EQ(response.status, kOpenStatus.contains(name_of(route)) ? kOpenStatus.at(name_of(route)) : 200U)
            << name_of(route);
        continue;
      }
      EXPECT_EQ(response.status, 401U) << name_of(route);
      EXPECT_TRUE(response.headers.contains("www-authenticate"));
    }
  }
}

/// What the route would take: the thing is looked for only when the body is right in itself.
std::string good_body(const Route& route) {
  const std::map<std::string, std::string> bodies{
      {"/scale", R"({"group":"data","count":4})"},
      {"/resize", R"({"group":"data","resources":{"mem_mib":1024}})"},
      {"/labels", R"({"labels":[{"key":"a","value":"b"}]})"},
      {"/upgrade", R"({"version":"2.4.6"})"},
      {"/configure", R"({"group":"data","settings":[{"key":"a.b","value":"1"}]})"},
      {"/settings", R"({"transient":[{"key":"a.b","value":"1"}]})"},
      {"/replicas", R"({"replicas":1})"},
      {"/indices/open", R"({"indices":["a"]})"},
      {"/indices/close", R"({"indices":["a"]})"},
      {"/indices/settings", R"({"indices":["a"],"refresh_interval":"30s"})"},
      {"/plugins", R"({"plugin":{"name":"icu"}})"},
      {"/repositories", R"({"repository":"backup","location":"/srv"})"},
      {"/snapshots", R"({"repository":"backup","snapshot":"monday"})"},
      {"/proxies", R"({"count":1})"},
      {"/definition", R"({"labels":{"a":"b"}})"},
      {"/policies", R"({"policies":{}})"},
      {"/override", R"({"rule":"one_node_at_a_time","why":"x"})"},
      {"/security", R"({"enabled":true})"},
      {"/copy", R"({"source":"next"})"},
      {"/repositories/{repository}", "{}"},
      {"/copy/limit", R"({"rate_max_mib":5})"},
      {"/move", R"({"platform":"kube"})"},
      {"/protection", R"({"enabled":true})"},
      {"/retention", R"({"keep_s":60})"},
      {"/users/{user}", R"({"reason":"x"})"},
      {"/companions/{name}", R"({"reason":"x"})"},
      {"/lifecycle", R"({"rules":[]})"},
      {"/content", R"({"items":[]})"},
      {"/keystore", R"({"values":{"a.b":"c"}})"},
      {"/windows", R"({"items":[]})"},
      {"/skip", R"({"target":"search"})"},
      {"/force", R"({"why":"x"})"},
  };
  if (route.verb == http::Verb::kGet) return {};
  if (route.verb == http::Verb::kPut && route.path.ends_with("{alert}")) return R"({"for_s":60,"reason":"x"})";
  if (route.verb == http::Verb::kPut && route.path.ends_with("{group}")) return R"({"policy":{}})";
  if (route.verb == http::Verb::kPut && route.path.ends_with("{person}")) return "{}";
  if (route.path.ends_with("{campaign}/override")) return R"({"reason":"x"})";
  for (const auto& [end, body] : bodies) {
    if (route.path.ends_with(end)) return body;
  }
  if (route.verb == http::Verb::kDelete && route.path == "/v1/clusters/{cluster}") return R"({"confirm":"search"})";
  return {};
}

TEST(Access, AnotherTenantsThingsAreNotThere) {
  Fixture fixture;
  const auto seq = fixture.api.front.log.last_seq();
  const auto stranger = fixture.api.make_token(TOKEN_ROLE_ADMIN, "other");
  const auto searcher = fixture.api.make_token(TOKEN_ROLE_SEARCHER, "other");
  for (const auto& route : all_routes()) {
    if (route.path.find('{') == std::string_view::npos) continue;
    auto client = fixture.api.connect(expected_roles(route) == "S" ? searcher : stranger);
    const std::string body = good_body(route);
    const auto path = fill_in(std::string(route.path), fixture.values);
    // What only callers of all tenants may ask says so before it looks.
    const auto expected = route.access.all_tenants ? 403U : 404U;
    EXPECT_EQ(client->request(http::name_of(route.verb), path, body).status, expected) << name_of(route);
  }
  // Nothing but the strangers' own tokens was appended.
  EXPECT_EQ(fixture.api.front.log.last_seq(), seq + 2);
}

TEST(Access, AnotherTenantsThingsAreInNoList) {
  Fixture fixture;
  const auto stranger = fixture.api.make_token(TOKEN_ROLE_ADMIN, "other");
  const auto own_id = fixture.api.last_token_id;
  auto client = fixture.api.connect(stranger);
  for (const auto& route : all_routes()) {
    if (route.verb != http::Verb::kGet || route.access.open || route.access.all_tenants || route.path == "/v1/events" ||
        route.path.find('{') != std::string_view::npos) {
      continue;
    }
    if (route.path == "/v1/diff") continue;  // has to be told from when on: past_routes_test
    if (route.path == "/v1/catalogue" || route.path == "/v1/companion-kinds") continue;  // of the configuration
    if (route.path == "/v1/checks") continue;                                            // of the program
    if (route.path == "/v1/adoption") {                                                  // is no list, and needs a URL
      EXPECT_EQ(client->request("GET", "/v1/adoption?from=http://old:9200&tenant=shop").status, 404U);
      continue;
    }
    for (const auto* query : {"", "?tenant=shop"}) {
      const std::set<std::string_view> unfiltered{"/v1/tenants", "/v1/tokens",         "/v1/price-lists", "/v1/seller",
                                                  "/v1/session", "/v1/people",         "/v1/me/tokens",   "/v1/search",
                                                  "/v1/alerts",  "/v1/metrics/targets"};
      const bool takes_tenant = !unfiltered.contains(route.path);
      if (*query != '\0' && !takes_tenant) continue;
      const auto response = client->request("GET", std::string(route.path) + query);
      ASSERT_EQ(response.status, *query == '\0' ? 200U : 404U) << name_of(route) << response.body;
      if (*query != '\0') {
        EXPECT_EQ(response.json().at("detail"), "there is no tenant shop") << name_of(route);
        continue;
      }
      EXPECT_EQ(response.body.find("search"), std::string::npos) << name_of(route) << response.body;
      EXPECT_EQ(response.body.find("shop"), std::string::npos) << name_of(route) << response.body;
    }
  }
  const auto tokens = client->request("GET", "/v1/tokens").json().at("items").as_array();
  ASSERT_EQ(tokens.size(), 1U);
  EXPECT_EQ(tokens[0].at("token_id").as_string(), own_id);
}

TEST(Access, AClusterNameThatIsUsedAgainTellsNothingOfItsOtherOwner) {
  TestApi api;
  const auto first = api.create_cluster("logs", "shop");
  api.finish("logs", first.operation_id, model::OPERATION_STATUS_FAILED);
  event::Event deleted;
  deleted.set_cluster("logs");
  deleted.set_tenant("shop");
  deleted.mutable_cluster_deleted();
  api.front.append(deleted);
  const auto shop = api.connect_as("shop-admin", TOKEN_ROLE_ADMIN, "shop");
  const std::string target = "/v1/operations/" + first.operation_id + "/why";
  const std::string before = shop->request("GET", target).body;
  const auto second = api.create_cluster("logs", "other");
  EXPECT_EQ(shop->request("GET", target).body, before);
  const auto why = api.connect_as("other-admin", TOKEN_ROLE_ADMIN, "other")->request("GET", "/v1/clusters/logs/why");
  EXPECT_TRUE(why.body.contains(second.operation_id));
  EXPECT_FALSE(why.body.contains(first.operation_id)) << why.body;
}

TEST(Access, ATenantsAdministratorStaysWithinTheTenant) {
  Fixture fixture;
  auto client = fixture.api.connect(fixture.api.make_token(TOKEN_ROLE_ADMIN, "other"));
  EXPECT_EQ(client->request("POST", "/v1/clusters", create_body("mine", "shop")).status, 403U);
  EXPECT_EQ(client->request("POST", "/v1/tokens", R"({"role":"admin","tenant":"shop"})").status, 403U);
  const auto own = client->request("POST", "/v1/tokens", R"({"role":"admin"})");
  ASSERT_EQ(own.status, 201U) << own.body;
  EXPECT_EQ(own.json().at("tenant").as_string(), "other");
  // Without a tenant in the body a cluster is the caller's.
  const auto created = client->request("POST", "/v1/clusters", create_body("mine", ""));
  EXPECT_EQ(created.status, 202U) << created.body;
  EXPECT_EQ(fixture.api.front.cluster("mine")->tenant(), "other");
}

TEST(Access, AnIssuedTokenWorksUntilItIsRevoked) {
  TestApi api;
  auto admin = api.connect();
  const auto issued = admin->request("POST", "/v1/tokens", R"({"role":"viewer","tenant":"shop","description":"ci"})");
  ASSERT_EQ(issued.status, 201U) << issued.body;
  const std::string token(issued.json().at("token").as_string());
  const std::string id(issued.json().at("token_id").as_string());
  EXPECT_EQ(issued.headers.at("location"), "/v1/tokens/" + id);
  auto viewer = api.connect(token);
  EXPECT_EQ(viewer->request("GET", "/v1/clusters").status, 200U);
  const auto list = admin->request("GET", "/v1/tokens").body;
  EXPECT_NE(list.find(id), std::string::npos);
  EXPECT_EQ(list.find(token), std::string::npos);
  EXPECT_EQ(list.find("\"hash\""), std::string::npos);
  EXPECT_EQ(admin->request("DELETE", "/v1/tokens/" + id).status, 200U);
  EXPECT_EQ(viewer->request("GET", "/v1/clusters").status, 401U);
}

TEST(Access, TheUseOfANewTokenIsInTheAuditWithItsRequest) {
  TestApi api;
  api.front.notes_token_uses = true;
  auto client = api.connect(api.make_token(model::TOKEN_ROLE_VIEWER, "shop"));
  for (int i = 0; i < 3; ++i) client->request("GET", "/v1/clusters?limit=1");
  client->request("POST", "/v1/tenants", R"({"name":"games"})");  // it may not
  const auto audit = api.connect()->request("GET", "/v1/audit?action=use_token&user=" + api.last_token_id).json();
  ASSERT_EQ(audit.at("count").as_int64(), 1) << "once for the address";
  const auto& entry = audit.at("items").at(0);
  EXPECT_EQ(entry.at("method").as_string(), "GET");
  EXPECT_EQ(entry.at("url").as_string(), "/v1/clusters?limit=1");
  EXPECT_EQ(entry.at("address").as_string(), "127.0.0.1");
}

TEST(Access, WhatIsDoneToTenantsAndTokensIsInTheAuditWithItsRequest) {
  TestApi api;
  auto client = api.connect();
  ASSERT_LT(client->request("POST", "/v1/tenants", R"({"name":"games"})").status, 300U);
  const auto audit = client->request("GET", "/v1/audit?action=create_tenant&text=games").json();
  ASSERT_EQ(audit.at("count").as_int64(), 1);
  EXPECT_EQ(audit.at("items").at(0).at("method").as_string(), "POST");
  EXPECT_EQ(audit.at("items").at(0).at("url").as_string(), "/v1/tenants");
}

TEST(Access, TheTokenOfAReplayedRequestIsNotShownAgain) {
  TestApi api;
  auto admin = api.connect();
  const TestClient::Headers key{{"Idempotency-Key", "once"}};
  ASSERT_EQ(admin->request("POST", "/v1/tokens", R"({"role":"viewer"})", key).status, 201U);
  const auto again = admin->request("POST", "/v1/tokens", R"({"role":"viewer"})", key);
  EXPECT_EQ(again.status, 409U);
  EXPECT_EQ(again.problem_rule(), "token_is_shown_once");
}

}  // namespace
}  // namespace esaas::api
