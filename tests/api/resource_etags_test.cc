// What a declarative client needs of every resource: a GET, an ETag that is honoured, and a PUT that can be repeated.

#include <gtest/gtest.h>

#include <span>

#include "core/base/json_reading.h"
#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

struct Replaceable {
  const char* path;
  const char* first;
  const char* second;
};

constexpr const char* kNight = R"({"items":[{"from":"02:00","until":"04:00"}]})";
constexpr const char* kNoon = R"({"items":[{"from":"12:00","until":"13:00"}]})";
constexpr const char* kForAnHour = R"({"for_s":"1h","reason":"known"})";
constexpr const char* kForADay = R"({"for_s":"24h","reason":"known"})";
constexpr Replaceable kReplaceable[] = {
    {"/v1/tenants/shop/quota", R"({"limit":{"mem_mib":900000}})", R"({"limit":{"mem_mib":800000}})"},
    {"/v1/tenants/shop/policies", R"({"policies":{"replicas_min":1}})", R"({"policies":{"replicas_min":2}})"},
    {"/v1/tenants/shop/retention", R"({"keep_s":3600})", R"({"keep_s":7200})"},
    {"/v1/tenants/shop/windows", kNight, kNoon},
    {"/v1/tenants/shop/budget", R"({"alert_percents":[80],"monthly":"100.00","currency":"EUR"})",
     R"({"alert_percents":[80],"monthly":"200.00","currency":"EUR"})"},
    {"/v1/tenants/shop/billing-terms", R"({"reason":"moved","time_zone":"Asia/Tokyo"})",
     R"({"reason":"moved","time_zone":"Europe/Berlin"})"},
    {"/v1/seller", R"({"reason":"renamed","name":"Platform"})", R"({"reason":"renamed","name":"Search platform"})"},
    {"/v1/clusters/books/windows", kNight, kNoon},
    {"/v1/clusters/books/silences/HeapHigh", kForAnHour, kForADay},
    {"/v1/clusters/books/repositories/nightly", R"({"location":"/srv/a"})", R"({"location":"/srv/b"})"},
    {"/v1/silences/DiskLow", kForAnHour, kForADay},
    {"/v1/sinks/audit", R"({"webhook":{"url":"http://127.0.0.1:1/a"}})",
     R"({"webhook":{"url":"http://127.0.0.1:1/b"}})"},
    {"/v1/people/ops", R"({"grants":[{"tenant":"shop","role":"viewer"}],"password":"a long planted phrase"})",
     R"({"grants":[{"tenant":"shop","role":"operator"}]})"},
};

class ResourceEtags : public testing::Test {
 protected:
  ResourceEtags() {
    api_.create_cluster("books");
    api_.front.observation.emplace().repositories = {"nightly"};
  }
  std::string etag(const std::string& path) { return client_->request("GET", path).headers["etag"]; }

  TestApi api_;
  std::unique_ptr<TestClient> client_ = api_.connect();
};

TEST_F(ResourceEtags, OfTwoWritersWithOneTagTheSecondLoses) {
  for (const auto& [path, first, second] : kReplaceable) {
    SCOPED_TRACE(path);
    for (int repeat = 0; repeat < 2; ++repeat) {
      const TestResponse put = client_->request("PUT", path, first);
      EXPECT_EQ(put.status / 100, 2U) << put.body;
    }
    const TestClient::Headers read{{"If-Match", etag(path)}};
    EXPECT_EQ(client_->request("PUT", path, second, read).status / 100, 2U);
    const std::string newer = etag(path);
    EXPECT_EQ(client_->request("PUT", path, first, read).status, 412U);
    EXPECT_EQ(etag(path), newer);
  }
}

TEST_F(ResourceEtags, AreHonouredByAPatch) {
  for (const auto& [path, first, second] : std::span(kReplaceable).first(2)) {
    const TestClient::Headers read{{"If-Match", etag(path)}};
    EXPECT_EQ(client_->request("PATCH", path, first, read).status, 202U) << path;
    EXPECT_EQ(client_->request("PATCH", path, second, read).status, 412U) << path;
  }
}

TEST_F(ResourceEtags, TheServerSaysWhatOneChangeChanges) {
  const auto told = [&](const char* method, const std::string& path, const char* body) {
    const auto what = [&](const char* query) {
      const TestClient::Headers headers{{"Idempotency-Key", body}, {"ESaaS-Messages", "steps"}};
      const auto answer = client_->request(method, path + query, body, headers).json();
      return text_at(item_at(json_at(answer, {"steps"}), 0), {"what"});
    };
    const std::string previewed = what("?dry_run=true");
    EXPECT_EQ(what(""), previewed) << path;
    EXPECT_EQ(what(""), "") << path << " is replayed";
    return previewed;
  };
  EXPECT_EQ(told("PATCH", "/v1/clusters/books/labels", R"({"labels":[{"key":"a","value":"b"}]})"),
            "labels.a from none to b");
  EXPECT_EQ(told("PUT", "/v1/clusters/books/content", R"({"items":[{"kind":"template","name":"t","body":{}}]})"),
            "template/t is added");
  EXPECT_EQ(told("POST", "/v1/clusters/books/upgrade", R"({"version":"2.4.6"})"), "version from 2.3.3 to 2.4.6");
  EXPECT_EQ(told("PUT", "/v1/tenants/shop/retention", R"({"keep_s":3600})"), "keep_s from 0s to 1h");
  EXPECT_EQ(told("PATCH", "/v1/tenants/shop/quota", R"({"limit":{"mem_mib":900000}})"),
            "limit.mem_mib from none to 900000");
  EXPECT_EQ(told("PATCH", "/v1/tenants/shop/policies", R"({"policies":{"snapshots":{"repository":"r"}}})"),
            "snapshots.repository from none to r; snapshots.every_s from none to 1d; snapshots.keep from none to 7");
}

TEST_F(ResourceEtags, AreHonouredForATenantThatExists) {
  const char* path = "/v1/tenants/shop";
  EXPECT_EQ(client_->request("PUT", path, "{}", {{"If-Match", "\"99999\""}}).status, 412U);
  EXPECT_EQ(client_->request("PUT", path, "{}", {{"If-Match", etag(path)}}).status, 200U);
}

TEST_F(ResourceEtags, TellAnotherTenantNothing) {
  ASSERT_EQ(client_->request("PUT", "/v1/tenants/rival", "{}").status, 201U);
  EXPECT_EQ(client_->request("PUT", "/v1/tenants/rival", "{}").status, 200U);
  const auto rival = api_.connect(api_.make_token(model::TOKEN_ROLE_ADMIN, "rival"));
  api_.make_token(model::TOKEN_ROLE_VIEWER, "shop");
  api_.connect_as("ops", model::TOKEN_ROLE_VIEWER, "shop");
  client_->request("PUT", "/v1/clusters/books/silences/HeapHigh", kForAnHour);
  const auto freeze = client_->request("POST", "/v1/freezes", R"({"tenant":"shop","lasts_s":60,"reason":"sale"})");
  const std::vector<std::string> paths{"/v1/tenants/shop",
                                       "/v1/tokens/" + api_.last_token_id,
                                       "/v1/people/ops",
                                       "/v1/freezes/" + std::to_string(freeze.json().at("seq").as_int64()),
                                       "/v1/clusters/books/windows",
                                       "/v1/clusters/books/silences/HeapHigh"};
  for (const std::string& path : paths) {
    EXPECT_NE(etag(path), "") << path;
    const TestResponse hidden = rival->request("GET", path);
    EXPECT_EQ(hidden.status, 404U) << path;
    EXPECT_FALSE(hidden.headers.contains("etag")) << path;
  }
  EXPECT_EQ(rival->request("PUT", "/v1/tenants/shop/windows", kNight, {{"If-Match", "\"1\""}}).status, 404U);
}

TEST_F(ResourceEtags, AClustersRevisionServesForItsParts) {
  const std::string revision = etag("/v1/clusters/books");
  EXPECT_EQ(etag("/v1/clusters/books/security"), revision);
  EXPECT_EQ(client_->request("PUT", "/v1/clusters/books/windows", kNight, {{"If-Match", revision}}).status, 202U);
  EXPECT_EQ(client_->request("PUT", "/v1/clusters/books/windows", kNoon, {{"If-Match", revision}}).status, 412U);
  EXPECT_EQ(client_->request("PUT", "/v1/clusters/books/windows", kNoon, {{"If-Match", ""}}).status, 400U);
}

TEST_F(ResourceEtags, APutOfPresentValuesSucceedsEvenInAFreeze) {
  ASSERT_EQ(client_->request("POST", "/v1/freezes", R"({"fleet":true,"lasts_s":60,"reason":"sale"})").status, 202U);
  const auto preview = client_->request("PUT", "/v1/clusters/books/protection?dry_run=true", R"({"enabled":false})");
  EXPECT_EQ(text_at(preview.json(), {"consequences"}), R"(["The cluster already has these values."])");
  const TestResponse put = client_->request("PUT", "/v1/clusters/books/protection", R"({"enabled":false})");
  ASSERT_EQ(put.status, 202U) << put.body;
  EXPECT_EQ(text_at(client_->request("GET", put.headers.at("location")).json(), {"status"}), "succeeded");
  EXPECT_TRUE(api_.front.cluster("books")->queued_operations().empty());
}

}  // namespace
}  // namespace esaas::api
