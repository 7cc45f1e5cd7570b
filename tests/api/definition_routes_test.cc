// A whole cluster is read, replaced and patched.

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <atomic>
#include <thread>

#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/definition/merging.h"
#include "tests/api/whole_cluster.h"

namespace esaas::api {
namespace {

namespace json = boost::json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr const char* kPath = "/v1/clusters/search/definition";

std::vector<std::string> steps_of(const TestResponse& response) {
  const json::object answer = response.json();
  std::vector<std::string> steps;
  for (const json::value& step : array_at(answer, {"steps"})) steps.push_back(text_at(step, {"what"}));
  return steps;
}

class DefinitionRoutes : public testing::Test {
 protected:
  void SetUp() override {
    const auto created = client_->request("PUT", kPath, kEverything);
    ASSERT_EQ(created.status, 202U) << created.body;
  }

  void settle() { finish_open_operations(api_); }
  std::shared_ptr<const state::Cluster> cluster() { return api_.front.cluster("search"); }
  json::object read() { return client_->request("GET", kPath).json(); }
  std::string etag() { return client_->request("GET", kPath).headers.at("etag"); }
  TestResponse patch(std::string_view body, const std::string& query = "", TestClient::Headers headers = {}) {
    return client_->request("PATCH", kPath + query, body, headers);
  }

  TestApi api_;
  std::unique_ptr<TestClient> client_ = api_.connect();
};

TEST_F(DefinitionRoutes, WritingBackWhatWasReadOrWrittenChangesNothing) {
  const json::object queued = read();
  const std::string tag = etag();
  for (const char* when : {"while its operations are open", "once they have ended"}) {
    const std::uint64_t seq = api_.front.log.last_seq();
    for (const std::string& body : {json::serialize(read()), std::string(kEverything)}) {
      const auto answer = client_->request("PUT", kPath, body);
      EXPECT_EQ(answer.status, 200U) << when << answer.body;
      EXPECT_THAT(steps_of(answer), IsEmpty()) << when;
    }
    EXPECT_THAT(steps_of(patch(client_->request("GET", kPath + std::string("?form=file")).body, "?form=file")),
                IsEmpty());
    EXPECT_EQ(api_.front.log.last_seq(), seq);
    EXPECT_EQ(read(), queued);
    EXPECT_EQ(etag(), tag);
    settle();
  }
  EXPECT_EQ(cluster()->spec().lifecycle().rules(0).indices(), "traces");
}

TEST_F(DefinitionRoutes, EachPatchChangesOnlyWhatItNames) {
  const std::vector<std::string> patches{
      R"({"labels": {"team": "maps"}})",
      R"({"labels": {"stage": null}})",
      R"({"is_protected": false})",
      R"({"spec": {"version": "2.4.6"}})",
      R"({"spec": {"node_groups": {"data": {"count": 4}}}})",
      R"({"spec": {"node_groups": {"master": {"resources": {"mem_mib": 1024}}}}})",
      R"({"spec": {"node_groups": {"data": {"settings": {"some.flag": null, "other.flag": "1"}}}}})",
      R"({"spec": {"plugins": {"delete-by-query": {}, "analysis-icu": null}}})",
      R"({"spec": {"policies": {"snapshots": {"every_s": 3600}}}})",
      R"({"spec": {"policies": {"shards_per_node_max": 100}}})",
      R"({"proxies": {"count": 3}})",
      R"({"proxies": {"access": {"allowed": ["127.0.0.0/8"]}}})",
      R"({"proxies": {"access": {"limits": {"users": {"app": {"concurrent": 4}}}}}})",
      R"({"content": {"template/logs": {"settings": {"number_of_shards": 3}}}})",
      R"({"lifecycle": {"logs": {"merge_after_s": 7200}}})",
      R"({"lifecycle_order": ["logs", "traces"]})",
      R"({"windows": {"time_zone": "Europe/Berlin"}})",
      R"({"companions": {"stats": {"count": 2}}})",
      R"({"autoscaling": {"data": {"count_max": 9}}})",
      R"({"companions": {"stats": null}, "windows": null, "autoscaling": {"data": null}})",
      R"({"kibana": null})",
      R"({"is_suspended": true})",
      R"({"is_suspended": false})"};
  // Every third one meets a cluster at rest, and the others one with a queue.
  for (std::size_t at = 0; at < patches.size(); ++at) {
    if (at % 3 == 0) settle();
    json::value expected = read();
    definition::merge_patch(expected, json::parse(patches[at]));
    const auto answer = patch(patches[at], "", {{"Content-Type", "application/merge-patch+json"}});
    ASSERT_EQ(answer.status, 202U) << patches[at] << answer.body;
    EXPECT_EQ(read(), expected.as_object()) << patches[at];
  }
  const json::object last = read();
  settle();
  EXPECT_EQ(read(), last);
  EXPECT_EQ(cluster()->spec().access().users(0).secret_version(), 1U);
}

TEST_F(DefinitionRoutes, TakesAllStepsOrNone) {
  const std::uint64_t seq = api_.front.log.last_seq();
  // The even number of masters would be refused only when its turn in the queue comes.
  const auto refused =
      patch(R"({"labels": {"a": "b"}, "proxies": {"access": {"users": {"new": {"password": "long enough"}}}},
                                 "spec": {"node_groups": {"master": {"count": 4}, "data": {"count": 5}}}})");
  EXPECT_EQ(refused.status, 400U) << refused.body;
  EXPECT_EQ(refused.problem_field(), "spec.node_groups.master.count");
  EXPECT_EQ(api_.front.log.last_seq(), seq);
  EXPECT_EQ(api_.secrets.size(), 1U);
}

TEST_F(DefinitionRoutes, AddsUpTheStepsForTheQuota) {
  settle();
  const auto limited = client_->request("PUT", "/v1/tenants/shop/quota", R"({"limit": {"cpus_milli": 5500}})");
  ASSERT_EQ(limited.status, 202U) << limited.body;
  ASSERT_EQ(client_->request("POST", "/v1/clusters/search/restart", "{}").status, 202U);
  const char* more_data = R"({"spec": {"node_groups": {"data": {"count": 6}}}})";
  const char* more_masters = R"({"spec": {"node_groups": {"master": {"count": 5}}}})";
  for (const char* one : {more_data, more_masters}) EXPECT_EQ(patch(one, "?dry_run=true").status, 200U);
  EXPECT_EQ(patch(R"({"spec": {"node_groups": {"data": {"count": 6}, "master": {"count": 5}}}})").problem_rule(),
            "tenant_quota");
}

TEST_F(DefinitionRoutes, NamesARefusedFieldAsItWasSent) {
  const std::vector<std::pair<std::string, std::string>> cases{
      {R"({"spec": {"node_groups": {"data": {"cuont": 3}}}})", "spec.node_groups.data.cuont"},
      {R"({"spec": {"node_groups": {"data": 3}}})", "spec.node_groups.data"},
      {R"({"spec": {"node_groups": {"data": {"settings": {"http.port": 1}}}}})",
       "spec.node_groups.data.settings.http.port"},
      {R"({"spec": {"node_groups": {"data": null}}})", "autoscaling.data"},
      {R"({"spec": {"policies": {"snapshots": {"keep": 0}}}})", "spec.policies.snapshots.keep"},
      {R"({"spec": {"version": "5.6.16"}})", "confirm"},
      {R"({"labels": {"long": ")" + std::string(5'000, 'x') + "\"}}", "labels.long"},
      {R"({"companions": [{"name": "stats", "kind": "exporter", "count": 9999}]})", "companions[0].count"},
      {R"({"autoscaling": {"data": {"count_max": 1}}})", "autoscaling.data.count_max"},
      {R"({"autoscaling": {"dta": {"count_max": 1}}})", "autoscaling.dta"},
      {R"({"content": {"logs": {}}})", "content.logs"},
      {R"({"lifecycle": {"log*": {"merge_after_s": 60}}})", "lifecycle_order"},
      {R"({"spec": {"node_groups": {"data": {"count": 0}}}})", "spec.node_groups.data.count"},
      {R"({"proxies": {"access": {"users": {"new": {}}}}})", "proxies.access.users.new.password"},
      {R"({"proxies": {"access": {"users": {"app": {"secret_version": 9}}}}})",
       "proxies.access.users.app.secret_version"},
      {R"({"name": "another"})", "name"},
      {R"({"tenant": "other"})", "tenant"}};
  for (const auto& [body, field] : cases) {
    const auto answer = patch(body);
    EXPECT_EQ(answer.status, 400U) << body;
    EXPECT_EQ(answer.problem_field(), field) << answer.body;
  }
}

TEST_F(DefinitionRoutes, ADryRunSaysWhatChangesFromWhatToWhat) {
  settle();
  const std::uint64_t seq = api_.front.log.last_seq();
  const auto answer = patch(R"({"spec": {"node_groups": {"data": {"count": 4}}}, "labels": {"team": "maps"},
      "proxies": {"access": {"users": {"app": null}, "limits": null}}})",
                            "?dry_run=true");
  EXPECT_THAT(steps_of(answer), ElementsAre("data: count from 3 to 4", "labels: team from web to maps",
                                            HasSubstr("proxies are changed: user app is removed")));
  EXPECT_EQ(answer.json().at("steps").at(0).at("preview").at("nodes").at("added"), 1);
  EXPECT_EQ('"' + text_at(answer.json(), {"etag"}) + '"', etag());
  EXPECT_EQ(api_.front.log.last_seq(), seq);
}

TEST_F(DefinitionRoutes, AQueuedStepIsPreviewedOnTheClusterThatItWillMeet) {
  const auto answer = patch(R"({"proxies": {"count": 3}})", "?dry_run=true");
  EXPECT_THAT(steps_of(answer), ElementsAre("proxies are changed: count from 2 to 3"));
  EXPECT_THAT(answer.body, testing::Not(HasSubstr("No password is required")));
  EXPECT_FALSE(answer.json().at("earlier_operations").as_array().empty());
}

TEST_F(DefinitionRoutes, NamesEachChangeOfTheOrderOfRules) {
  EXPECT_THAT(
      steps_of(patch(R"({"lifecycle": {"logs": {"merge_after_s": 7200}}, "lifecycle_order": ["logs", "traces"]})")),
      ElementsAre(testing::EndsWith("order from [traces, logs] to [logs, traces]")));
}

TEST_F(DefinitionRoutes, RemovesANestedSetting) {
  EXPECT_THAT(steps_of(patch(R"({"spec": {"node_groups": {"data": {"settings": {"some": {"flag": null}}}}}})")),
              ElementsAre("data: some.flag from true to none"));
}

TEST_F(DefinitionRoutes, OnlyOneOfTheWritersWithAnETagWins) {
  const std::string tag = etag();
  std::atomic<int> accepted = 0;
  std::vector<std::thread> writers;
  for (const char* zone : {"Europe/Berlin", "Europe/Paris", "Europe/Rome", "Asia/Tokyo"}) {
    writers.emplace_back([&, zone, client = api_.connect()] {
      const std::string body = json::serialize(json::object{{"windows", {{"time_zone", zone}}}});
      const unsigned status = client->request("PATCH", kPath, body, {{"If-Match", tag}}).status;
      EXPECT_THAT(status, testing::AnyOf(202U, 412U));
      accepted += status == 202 ? 1 : 0;
    });
  }
  for (std::thread& writer : writers) writer.join();
  EXPECT_EQ(accepted, 1);
}

TEST_F(DefinitionRoutes, WritersWithoutAnETagLoseNothingOfEachOther) {
  std::vector<std::thread> writers;
  for (char letter = 'a'; letter <= 't'; ++letter) {
    writers.emplace_back([key = std::string(1, letter), client = api_.connect()] {
      EXPECT_EQ(client->request("PATCH", kPath, json::serialize(json::object{{"labels", {{key, "1"}}}})).status, 202U);
    });
  }
  for (std::thread& writer : writers) writer.join();
  EXPECT_EQ(read().at("labels").as_object().size(), 22U);
}

TEST_F(DefinitionRoutes, ARepeatedKeyGivesTheFirstOperations) {
  const TestClient::Headers headers{{"Idempotency-Key", "once"}, {"If-Match", etag()}};
  const char* body = R"({"spec": {"node_groups": {"data": {"count": 4}}}, "labels": {"team": "maps"}})";
  const json::object first = patch(body, "", headers).json();
  ASSERT_EQ(first.at("operations").as_array().size(), 2U);
  ASSERT_EQ(patch(R"({"labels": {"team": "later"}})").status, 202U);
  const json::object again = patch(body, "", headers).json();
  EXPECT_EQ(again.at("operations"), first.at("operations"));
  EXPECT_EQ(again.at("replayed"), true);
  EXPECT_EQ(read().at("labels").at("team"), "later");
  EXPECT_EQ(patch("{}", "", headers).status, 422U);
}

TEST_F(DefinitionRoutes, TheRepeatOfASingleChangeEqualsItsFirstAnswer) {
  const auto label = [&](const std::string& value, const TestClient::Headers& headers) {
    return client_->request("PATCH", "/v1/clusters/search/labels",
                            R"({"labels": [{"key": "team", "value": ")" + value + "\"}]}", headers);
  };
  json::object first = label("a", {{"Idempotency-Key", "once"}}).json();
  first["replayed"] = true;
  EXPECT_EQ(label("a", {{"Idempotency-Key", "once"}}).json(), first);
  EXPECT_EQ(steps_of(label("b", {{"Idempotency-Key", "next"}, {"ESaaS-Messages", "steps"}})).size(), 1U);
}

TEST_F(DefinitionRoutes, AccessOutlivesTheProxies) {
  settle();
  const json::value access = read().at("proxies").at("access");
  for (const char* body : {R"({"proxies": null})", R"({"proxies": {"count": 1}})"}) {
    ASSERT_EQ(patch(body).status, 202U) << body;
    settle();
    EXPECT_EQ(read().at("proxies").at("access"), access);
  }
}

TEST_F(DefinitionRoutes, ACompanionKeepsItsConsumerGroup) {
  settle();
  event::Event added;
  added.set_cluster("search");
  ASSERT_TRUE(from_json(json::parse(R"({"name": "indexer", "roles": ["companion"], "count": 1, "companion":
      {"kind": "indexer", "kafka": {"name": "main", "topics": ["logs"], "group": "since-2020"}}})"),
                        *added.mutable_node_group_added()->mutable_group()));
  api_.front.append(added);
  EXPECT_EQ(text_at(read(), {"companions", "indexer", "kafka", "group"}), "since-2020");
  EXPECT_THAT(steps_of(client_->request("PUT", kPath, json::serialize(read()))), IsEmpty());
}

TEST_F(DefinitionRoutes, ATierStaysWhileADeclaredTemplateRequiresIt) {
  settle();
  ASSERT_EQ(patch(R"({"spec": {"node_groups": {"old": {"roles": ["cold"], "count": 1}}}})").status, 202U);
  settle();
  const auto answer =
      patch(R"({"spec": {"node_groups": {"old": null}}, "content": [{"kind": "template", "name": "archive",
      "body": {"template": "a-*", "settings": {"index": {"routing.allocation.require.tier": "cold"}}}}]})",
            "?confirm=search");
  EXPECT_THAT(answer.body, HasSubstr("needs group old"));
}

TEST_F(DefinitionRoutes, PutCreatesASmallCluster) {
  const char* body =
      R"({"tenant": "shop", "labels": {"team": "web"}, "proxies": {"count": 2}, "spec": {"version": "2.3.3",
      "node_groups": {"data": {"roles": ["master", "data"], "count": 3,
                               "resources": {"cpus_milli": 500, "mem_mib": 512, "disk_mib": 1024}}}}})";
  const char* path = "/v1/clusters/small/definition";
  EXPECT_EQ(client_->request("PATCH", path, body).status, 404U);
  EXPECT_EQ(client_->request("PUT", path, body, {{"If-Match", etag()}}).status, 412U);
  EXPECT_THAT(steps_of(client_->request("PUT", path, body)),
              ElementsAre("is created with Elasticsearch 2.3.3", "proxies are added"));
  EXPECT_EQ(client_->request("PUT", path, body).status, 200U);
}

TEST_F(DefinitionRoutes, SetsUsersAndShowsNoSecret) {
  ASSERT_EQ(patch(R"({"proxies": {"access": null}})").status, 202U);
  settle();
  event::Event secured;
  secured.set_cluster("search");
  secured.mutable_security_changed()->set_enabled(true);
  api_.front.append(secured);
  const auto added = patch(R"({"users": {"app": {"role": "writer", "password": "planted-password"},
                                         "board": {"role": "reader", "password": "planted-password"}}})");
  EXPECT_THAT(steps_of(added), ElementsAre("user app is added", "user board is added")) << added.body;
  EXPECT_THAT(steps_of(patch(R"({"users": {"app": {"role": "admin"}}})")),
              ElementsAre("user app is changed: role from writer to admin"));
  settle();
  EXPECT_THAT(steps_of(patch(R"({"users": {"app": {"password": "planted-password"}, "board": {}}})", "?form=file")),
              IsEmpty());
  EXPECT_THAT(steps_of(patch(R"({"users": {"app": {"password": "planted-again"}, "board": null}})")),
              ElementsAre("user app is given a new password", "user board is removed"));
  settle();
  EXPECT_EQ(read().at("users"), json::parse(R"({"app": {"role": "admin"}})"));
  EXPECT_EQ(cluster()->users().items(0).secret_version(), 2U);
  for (std::uint64_t seq = 1; seq <= api_.front.log.last_seq(); ++seq)
    EXPECT_FALSE(api_.front.log.stored_bytes(seq).contains("planted"));
}

TEST_F(DefinitionRoutes, AnotherTenantCannotTakeTheNameOrStoreAPasswordUnderIt) {
  json::value whole = json::parse(kEverything);
  whole.as_object().erase("tenant");
  const auto stranger = api_.connect(api_.make_token(model::TOKEN_ROLE_ADMIN, "other"));
  EXPECT_EQ(stranger->request("PUT", kPath, json::serialize(whole)).problem_rule(), "unique");
  settle();
  const auto next_version = api_.secrets.put(cluster()->spec().access().users(0).secret_id(), "next");
  EXPECT_EQ(next_version, 2U);
}

TEST_F(DefinitionRoutes, OnlyARequestThatWouldSetAPasswordTellsWhetherItIsThePresentOne) {
  settle();
  const auto answer_to = [&](const std::string& password, const char* query) {
    return patch(R"({"proxies": {"access": {"users": {"app": {"password": ")" + password + "\"}}}}}", query).body;
  };
  for (const char* query : {"?dry_run=true", "?form=file&dry_run=true"}) {
    EXPECT_THAT(answer_to("planted-password", query), HasSubstr("user app gets a new password"));
    EXPECT_EQ(answer_to("planted-password", query), answer_to("another-password", query));
  }
  api_.front.must(command::DeclareFreeze{{.tenant = "shop"}, {}, kTestNow + std::chrono::hours{1}, "sales week"});
  EXPECT_EQ(answer_to("planted-password", "?form=file"), answer_to("another-password", "?form=file"));
}

TEST_F(DefinitionRoutes, HonoursIfNoneMatch) {
  const auto status_of = [&](const char* method, const char* path, const char* body, const std::string& tags) {
    return client_->request(method, path, body, {{"If-None-Match", tags}}).status;
  };
  const std::string tag = etag();
  EXPECT_EQ(status_of("GET", kPath, "", "\"1\", W/" + tag), 304U);
  ASSERT_EQ(patch(R"({"labels": {"team": "maps"}})").status, 202U);
  EXPECT_EQ(status_of("GET", kPath, "", tag), 200U);
  EXPECT_EQ(status_of("PUT", kPath, kEverything, "*"), 412U);
  EXPECT_EQ(read().at("labels").at("team"), "maps");
  const char* other = "/v1/clusters/other/definition";
  EXPECT_EQ(client_->request("PUT", other, kEverything, {{"If-Match", "*"}}).status, 412U);
  EXPECT_EQ(status_of("PUT", other, kEverything, "*"), 202U);
}

TEST_F(DefinitionRoutes, ARehearsalChangesNothing) {
  settle();
  const json::object before = read();
  EXPECT_EQ(patch(R"({"windows": null})", "?rehearse=only").problem_rule(), "rehearsable");
  EXPECT_EQ(patch(R"({"spec": {"node_groups": {"data": {"settings": {"a.b": 1}}}}})", "?rehearse=only").status, 202U);
  settle();
  EXPECT_EQ(read(), before);
}

TEST_F(DefinitionRoutes, ToAnotherTenantItIsLikeOneThatDoesNotExist) {
  const auto stranger = api_.connect(api_.make_token(model::TOKEN_ROLE_ADMIN, "other"));
  const json::object before = read();
  const std::vector<TestClient::Headers> conditions{{}, {{"If-None-Match", "*"}}, {{"If-Match", etag()}}};
  for (const TestClient::Headers& headers : conditions) {
    EXPECT_EQ(stranger->request("GET", kPath, "", headers).status, 404U);
    for (const char* query : {"", "?dry_run=true", "?form=file"})
      EXPECT_EQ(stranger->request("PATCH", kPath + std::string(query), R"({"labels": null})", headers).status, 404U);
  }
  EXPECT_EQ(read(), before);
}

TEST_F(DefinitionRoutes, AFreezeRefusesAllOfIt) {
  settle();
  api_.front.must(command::DeclareFreeze{{.tenant = "shop"}, {}, kTestNow + std::chrono::hours{1}, "sales week"});
  const char* body = R"({"labels": {"team": "maps"}, "autoscaling": {"data": {"mode": "act"}}})";
  EXPECT_EQ(patch(body).problem_rule(), "frozen");
  EXPECT_EQ(read().at("labels").at("team"), "web");
  EXPECT_EQ(patch(body, "", {{"X-Emergency", "the disks are full"}}).status, 202U);
  EXPECT_THAT(client_->request("GET", "/v1/audit?cluster=search").body, HasSubstr("the disks are full"));
}

TEST_F(DefinitionRoutes, AFileDoesNotShrinkWhatItLetsTheAutoscalerGrow) {
  ASSERT_EQ(
      patch(R"({"spec": {"node_groups": {"data": {"count": 5}}}, "autoscaling": {"data": {"mode": "act"}}})").status,
      202U);
  const char* file = R"({"spec": {"node_groups": [{"name": "master"}, {"name": "data", "count": 3}]}})";
  const auto answer = patch(file, "?form=file");
  EXPECT_THAT(steps_of(answer), IsEmpty());
  EXPECT_THAT(answer.body, HasSubstr("Group data is autoscaled, so it has 5 nodes and not the requested 3."));
  json::value whole = read();
  whole.at_pointer("/spec/node_groups/data/count") = 3;
  const std::string dry_run = kPath + std::string("?dry_run=true");
  EXPECT_THAT(steps_of(client_->request("PUT", dry_run, json::serialize(whole))), IsEmpty());
  EXPECT_THAT(steps_of(client_->request("PUT", dry_run, json::serialize(whole), {{"If-Match", etag()}})),
              ElementsAre("data: count from 5 to 3"));
}

}  // namespace
}  // namespace esaas::api
