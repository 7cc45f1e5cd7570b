// Lifecycle rules, declared content, and reading documents.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/base/json_reading.h"
#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

class DataRoutes : public testing::Test {
 protected:
  DataRoutes() { api_.create_cluster("search"); }

  TestResponse put(const std::string& what, const std::string& body) {
    return admin_->request("PUT", "/v1/clusters/search/" + what, body);
  }
  TestResponse search(const std::string& body) {
    return searcher_->request("POST", "/v1/clusters/search/search", body);
  }
  TestResponse send(const std::string& method, const std::string& path) {
    return searcher_->request("POST", "/v1/clusters/search/requests",
                              R"({"method":")" + method + R"(","path":")" + path + "\"}");
  }

  TestApi api_;
  std::unique_ptr<TestClient> admin_ = api_.connect();
  std::unique_ptr<TestClient> searcher_ = api_.connect(api_.make_token(model::TOKEN_ROLE_SEARCHER, "shop"));
};

TEST_F(DataRoutes, ARuleBehindOneThatSelectsAllItsIndicesIsRefused) {
  const std::string wide = R"({"indices":"logs-*","merge_after_s":60})";
  const std::string narrow = R"({"indices":"logs-audit*","merge_after_s":600})";
  const auto refused = put("lifecycle", R"({"rules":[)" + wide + "," + narrow + "]}");
  EXPECT_EQ(refused.problem_field(), "rules[1].indices");
  EXPECT_THAT(refused.body, HasSubstr("the one for logs-* comes first"));
  EXPECT_EQ(put("lifecycle", R"({"rules":[)" + narrow + "," + wide + "]}").status, 202U);
}

TEST_F(DataRoutes, ASavedQueryIsCheckedBeforeItIsDeclared) {
  const auto declare = [&](const std::string& members) {
    return put("content", R"({"items":[{"kind":"query","name":"errors","body":{"indices":"logs-*")" + members + "}}]}");
  };
  EXPECT_EQ(declare("").problem_field(), "items[0].body.query");
  EXPECT_EQ(declare(R"(,"query":"a","limit":"ten")").problem_field(), "items[0].body.limit");
  EXPECT_EQ(declare(R"(,"query":"a","within_s":0)").problem_field(), "items[0].body.within_s");
  EXPECT_EQ(declare(R"(,"query":"a","size":1)").problem_rule(), "query_body");
  EXPECT_EQ(declare(R"(,"query":"level:error","limit":10)").status, 202U);
}

TEST_F(DataRoutes, ASetUpHasWhatItsEngineTakes) {
  const std::string path = "/v1/clusters/search/indexer-setup?name=app&kafka=logs&topics=a,b&delete_after_s=86400";
  const auto patch = admin_->request("GET", path).json().at("patch");
  EXPECT_EQ(text_at(patch, {"content", "template/app", "template"}), "app-00*");
  EXPECT_EQ(text_at(patch, {"companions", "app", "kafka", "topics"}), R"(["a","b"])");
  EXPECT_EQ(number_at(patch, {"lifecycle", "app", "delete_after_s"}), 86400);
  EXPECT_EQ(admin_->request("GET", path + "&line_format=nginx").problem_rule(), "engine_has_content");
  EXPECT_EQ(searcher_->request("POST", "/v1/clusters/search/topic-sample?kafka=other&topics=a").problem_rule(),
            "known_kafka");
  EXPECT_EQ(admin_->request("GET", "/v1/clusters/search/indexers").body.substr(0, 11), R"({"items":[])");
}

TEST_F(DataRoutes, RulesThatCannotWorkAreRefusedByTheirField) {
  for (const auto& [rule, field] :
       std::map<std::string, std::string>{{R"("delete_after_s":86400)", "confirm"},
                                          {R"("delete_after_s":30)", "rules[0].delete_after_s"},
                                          {R"("warm_after_s":60)", "rules[0].warm_after_s"},
                                          {R"("merge_after_s":7200,"delete_after_s":3600)", "rules[0].delete_after_s"},
                                          {R"("rollover_mib":10,"total_mib":10)", "rules[0].total_mib"},
                                          {R"("rollover_mib":10,"repository":"archive")", "rules[0].repository"}})
    EXPECT_EQ(put("lifecycle", R"({"rules":[{"indices":"logs",)" + rule + "}]}").problem_field(), field) << rule;
  EXPECT_EQ(put("lifecycle", "{}").problem_rule(), "required") << "it would remove all rules";
  EXPECT_EQ(put("lifecycle", R"({"rules":[{"indices":"logs","rollover_mib":10}]})").status, 202U);
  EXPECT_THAT(admin_->request("GET", "/v1/clusters/search/lifecycle").body, HasSubstr("cannot be listed"));
  reconcile::Observation& seen = api_.front.observation.emplace();
  seen.engine_time = kTestNow;
  seen.indices.emplace_back().name = "logs-2016.01.15";
  EXPECT_THAT(admin_->request("GET", "/v1/clusters/search/lifecycle").body, HasSubstr(R"("status":"finished")"));
}

TEST_F(DataRoutes, ContentThatIsNotTheTenantsOrNotTheEnginesIsRefused) {
  for (const auto& [item, field] : std::map<std::string, std::string>{
           {R"("kind":"pipeline","name":"a","body":{})", "items[0].kind"},
           {R"("kind":"template","name":"esaas-copy","body":{})", "items[0].name"},
           {R"("kind":"alias","name":"a","body":{"indices":[".security"]})", "items[0].body.indices"},
           {R"("kind":"alias","name":"a","body":{})", "items[0].body"}})
    EXPECT_EQ(put("content", R"({"items":[{)" + item + "}]}").problem_field(), field) << item;
  EXPECT_EQ(put("content", R"({"items":[{"kind":"alias","name":"logs","body":{"rollover":true}}]})").status, 202U);
}

TEST_F(DataRoutes, ContentIsUnknownUntilTheEngineAnswers) {
  event::Event declared;
  declared.set_cluster("search");
  model::ContentItem& item = *declared.mutable_content_changed()->mutable_after()->add_items();
  item.set_kind(model::CONTENT_KIND_TEMPLATE);
  item.set_name("logs");
  item.set_body("{}");
  api_.front.append(declared);
  EXPECT_THAT(admin_->request("GET", "/v1/clusters/search/content").body, HasSubstr(R"("status":"unknown")"));
  api_.front.observation.emplace().definitions["/_template/logs"] = "";
  EXPECT_THAT(admin_->request("GET", "/v1/clusters/search/content").body, HasSubstr(R"("drift":"is missing")"));
}

TEST_F(DataRoutes, AKeystoreKeepsItsOtherValuesAndItsSealAndTellsNone) {
  std::string create = create_body("vault");
  create.replace(create.find("2.3.3"), 5, "7.17.28");
  const auto finish = [&](const TestResponse& accepted) {
    ASSERT_EQ(accepted.status, 202U) << accepted.body;
    api_.finish("vault", text_at(accepted.json(), {"operation_id"}), model::OPERATION_STATUS_SUCCEEDED);
  };
  const auto change = [&](const std::string& values) {
    return admin_->request("PATCH", "/v1/clusters/vault/keystore", R"({"values":)" + values + "}");
  };
  const auto stored = [&] {
    const model::Keystore keystore = api_.front.cluster("vault")->spec().keystore();
    return api_.secrets.get(keystore.secret_id(), keystore.secret_version()).value();
  };
  finish(admin_->request("POST", "/v1/clusters", create));
  finish(change(R"({"a.key":"planted","b.key":"b","c.key":"c"})"));
  const std::string seal = stored().substr(0, stored().find(','));
  finish(change(R"({"b.key":null,"c.key":"d"})"));
  EXPECT_EQ(stored(), seal + ",a.key:cGxhbnRlZA==,c.key:ZA==");
  EXPECT_EQ(change(R"({"b.key":null})").status, 404U);
  EXPECT_EQ(change(R"({"a,b.key":"x"})").status, 400U);
  for (const char* path : {"/v1/clusters/vault", "/v1/audit"})
    EXPECT_THAT(admin_->request("GET", path).body, AllOf(HasSubstr("a.key"), Not(HasSubstr("planted"))));
}

TEST_F(DataRoutes, ASearchHasAHistogramWithoutGapsAndTheValuesOfItsFields) {
  api_.front.engine_answer.body = R"({"took":4,"_shards":{"total":2,"successful":1},"hits":{"total":1,"hits":[
      {"_index":"logs","_id":"a","_source":{"@timestamp":"T","http":{"status":500}}}]},
      "aggregations":{"histogram":{"buckets":[{"key":1476014340000,"doc_count":1}]}}})";
  const boost::json::value found = search(R"({"indices":"logs","query":"error","from":"1h"})").json();
  EXPECT_EQ(api_.front.engine_read.path, "/logs/_search");
  EXPECT_THAT(api_.front.engine_read.body, HasSubstr(R"("interval":"60s")"));
  EXPECT_TRUE(is_true(found, {"is_partial"}));
  const boost::json::array& buckets = array_at(found, {"histogram", "buckets"});
  ASSERT_EQ(buckets.size(), 61U);
  EXPECT_EQ(number_at(buckets[59], {"count"}), 1);
  EXPECT_EQ(string_at(item_at(json_at(found, {"items"}), 0), {"fields", "http.status"}), "500");
  EXPECT_EQ(string_at(item_at(json_at(found, {"fields"}), 1), {"name"}), "http.status");
}

TEST_F(DataRoutes, ASearchThatFindsNothingIsCheckedStrictly) {
  api_.front.engine_answer.body = R"({"hits":{"total":0,"hits":[]}})";
  EXPECT_FALSE(search(R"({"query":"response:5*"})").json().contains("failure"));
  EXPECT_THAT(api_.front.engine_read.body, HasSubstr(R"("lenient":false)"));
}

TEST_F(DataRoutes, AReadIsAuditedOnceAMinuteWithoutItsQuery) {
  const auto before = api_.front.log.last_seq();
  for (const int seconds : {0, 30, 61}) {
    api_.ahead = std::chrono::seconds{seconds};
    EXPECT_EQ(search(R"({"indices":"logs","query":"secret"})").status, 200U);
  }
  EXPECT_EQ(api_.front.log.last_seq(), before + 2);
  EXPECT_THAT(admin_->request("GET", "/v1/audit?action=read_documents").body,
              AllOf(HasSubstr("logs"), Not(HasSubstr("secret"))));
}

TEST_F(DataRoutes, NothingIsReadThatCannotBeAudited) {
  api_.front.refuse_all();
  EXPECT_GE(search("{}").status, 429U);
  EXPECT_EQ(api_.front.engine_read.path, "");
}

TEST_F(DataRoutes, ATypedRequestCanOnlyRead) {
  for (const char* path :
       {"/logs/_flush", "/logs/_doc/_flush", "/logs/_search/../_close", "/logs/%5Fclose", "/logs", "/_search?scroll=1d",
        "/_search?%73croll=1d", "/_search?q=%&scroll=1d", "/other:logs/_search", "/_nodes", "/_snapshot/a"})
    EXPECT_EQ(send("GET", path).status, 400U) << path;
  for (const char* method : {"POST", "PUT", "DELETE"}) EXPECT_EQ(send(method, "/logs/_doc/1").status, 400U) << method;
  EXPECT_EQ(api_.front.engine_read.path, "");
  EXPECT_EQ(send("GET", "logs-*/_search?q=a b\\r\\n").status, 200U);
  EXPECT_EQ(api_.front.engine_read.path, "/logs-*/_search?q=a%20b%0D%0A");
}

TEST_F(DataRoutes, QueriesAreGroupedByUserAndShape) {
  api_.front.searches.recent = {{"app", "/logs-1/_search", R"({"size":1})", 10, kTestNow},
                                {"app", "/logs-2/_search", R"({"size":2})", 30, kTestNow},
                                {"other", "/logs-2/_search", R"({"size":2})", 5, kTestNow}};
  const boost::json::value answer = admin_->request("GET", "/v1/clusters/search/queries").json();
  const boost::json::array& groups = array_at(answer, {"frequent"});
  ASSERT_EQ(groups.size(), 2U);
  EXPECT_EQ(string_at(groups[0], {"user"}), "app");
  EXPECT_EQ(number_at(groups[0], {"percent"}), 67);
  EXPECT_EQ(number_at(groups[0], {"mean_ms"}), 20);
}

}  // namespace
}  // namespace esaas::api
