// The lists of snapshots and repositories: what Elasticsearch says now, with who made each from the log.

#include <gtest/gtest.h>
#include <boost/json/array.hpp>

#include "core/base/json_reading.h"
#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

class SnapshotRoutes : public ::testing::Test {
 protected:
  SnapshotRoutes() {
    api_.create_cluster("search");
    reconcile::Observation& seen = api_.front.observation.emplace();
    seen.health.set_status(model::HEALTH_STATUS_GREEN);
    seen.repositories = {"backup", "broken"};
    seen.asked.snapshots = {{"backup", ""}};
    seen.snapshots = {{.repository = "backup",
                       .name = "monday",
                       .state = "SUCCESS",
                       .reason = "",
                       .started_at_us = 1'476'014'400'000'000,
                       .ended_at_us = 1'476'014'460'000'000,
                       .shards = 10,
                       .failed = 0},
                      {.repository = "backup",
                       .name = "esaas-search-20161010-120000",
                       .state = "PARTIAL",
                       .reason = "shard lost",
                       .started_at_us = 1'476'100'800'000'000,
                       .ended_at_us = 1'476'100'860'000'000,
                       .shards = 10,
                       .failed = 1},
                      {.repository = "backup",
                       .name = "by-hand",
                       .state = "IN_PROGRESS",
                       .reason = "",
                       .started_at_us = 1'476'000'000'000'000,
                       .ended_at_us = 0,
                       .shards = 0,
                       .failed = 0}};
  }

  /// A request to Elasticsearch, and its answer.
  std::uint64_t ask(const std::string& purpose, const std::string& subject, const std::string& operation, bool accepted,
                    const std::string& body = {}) {
    event::Event intent;
    intent.set_cluster("search");
    intent.set_tenant("shop");
    intent.set_operation_id(operation);
    intent.mutable_elasticsearch_request_intended()->set_purpose(purpose);
    intent.mutable_elasticsearch_request_intended()->set_subject(subject);
    intent.mutable_elasticsearch_request_intended()->set_body(body);
    api_.front.append(std::move(intent));
    const std::uint64_t seq = api_.front.log.last_seq();
    event::Event answer;
    answer.set_cluster("search");
    answer.set_tenant("shop");
    answer.set_operation_id(operation);
    answer.mutable_elasticsearch_request_answered()->set_request_seq(seq);
    answer.mutable_elasticsearch_request_answered()->set_purpose(purpose);
    answer.mutable_elasticsearch_request_answered()->set_accepted(accepted);
    api_.front.append(std::move(answer));
    return seq;
  }

  TestApi api_;
  std::unique_ptr<TestClient> client_ = api_.connect();
};

TEST_F(SnapshotRoutes, SettingsAreWhatElasticsearchHasNow) {
  model::Setting setting;
  setting.set_key("indices.recovery.max_bytes_per_sec");
  setting.set_value("40mb");
  api_.front.observation->persistent_settings = {setting};
  const auto client = api_.connect();
  EXPECT_EQ(client->request("GET", "/v1/clusters/search/settings").problem_rule(), "")
      << "the transient ones are not known";
  EXPECT_EQ(client->request("GET", "/v1/clusters/search/settings").status, 503U);
  api_.front.observation->transient_settings.emplace();
  EXPECT_EQ(client->request("GET", "/v1/clusters/search/settings").body,
            R"({"persistent":[{"key":"indices.recovery.max_bytes_per_sec","value":"40mb"}],"transient":[]})");
}

TEST_F(SnapshotRoutes, EachSnapshotIsThereWithWhoTookIt) {
  const auto taken = ask("take_snapshot", "backup/monday", "op-7", true);
  ask("take_snapshot", "backup/monday", "op-9", false);  // the name was taken
  ask("policy_take_snapshot", "backup/esaas-search-20161010-120000", "", true);
  const auto answer = client_->request("GET", "/v1/clusters/search/snapshots?repository=backup");
  ASSERT_EQ(answer.status, 200U) << answer.body;
  const auto items = answer.json().at("items").as_array();
  ASSERT_EQ(items.size(), 3U);
  EXPECT_EQ(items[0].at("snapshot").as_string(), "by-hand") << "what is being taken comes first";
  EXPECT_EQ(items[0].at("state").as_string(), "in_progress");
  EXPECT_EQ(items[0].at("taken_by").at("kind").as_string(), "unknown");
  EXPECT_FALSE(items[0].as_object().contains("ended_at"));
  EXPECT_EQ(items[1].at("state").as_string(), "partial");
  EXPECT_EQ(items[1].at("reason").as_string(), "shard lost");
  EXPECT_EQ(items[1].at("failed_shards").as_int64(), 1);
  EXPECT_EQ(items[1].at("taken_by").at("kind").as_string(), "policy");
  EXPECT_EQ(items[1].at("taken_by").at("policy").as_string(), "policy_snapshots");
  EXPECT_EQ(items[2].at("repository").as_string(), "backup");
  EXPECT_EQ(items[2].at("started_at").as_string(), "2016-10-09T12:00:00.000000Z");
  EXPECT_EQ(items[2].at("ended_at").as_string(), "2016-10-09T12:01:00.000000Z");
  EXPECT_EQ(items[2].at("taken_by").at("operation_id").as_string(), "op-7");
  EXPECT_EQ(items[2].at("taken_by").at("seq").as_int64(), static_cast<std::int64_t>(taken));
}

TEST_F(SnapshotRoutes, ARepositoryThatCannotBeReadIsNamed) {
  const auto all = client_->request("GET", "/v1/clusters/search/snapshots");
  ASSERT_EQ(all.status, 200U) << all.body;
  EXPECT_EQ(all.json().at("items").as_array().size(), 3U);
  EXPECT_EQ(all.json().at("unread_repositories").as_array()[0].as_string(), "broken");
  EXPECT_EQ(client_->request("GET", "/v1/clusters/search/snapshots?repository=broken").status, 503U);
  const auto none = client_->request("GET", "/v1/clusters/search/snapshots?repository=elsewhere");
  EXPECT_EQ(none.status, 404U);
  EXPECT_EQ(none.problem_rule(), "known_repository");
}

TEST_F(SnapshotRoutes, RepositoriesSayWhereTheyAreAndWhoRegisteredThem) {
  ask("register_repository", "backup", "op-3", true, R"({"type":"fs","settings":{"location":"/shared/shop/backup"}})");
  const auto answer = client_->request("GET", "/v1/clusters/search/repositories");
  ASSERT_EQ(answer.status, 200U) << answer.body;
  const auto items = answer.json().at("items").as_array();
  ASSERT_EQ(items.size(), 2U);
  EXPECT_EQ(items[0].at("repository").as_string(), "backup");
  EXPECT_EQ(items[0].at("location").as_string(), "/shared/shop/backup");
  EXPECT_EQ(items[0].at("registered_by").at("operation_id").as_string(), "op-3");
  EXPECT_EQ(items[1].at("registered_by").at("kind").as_string(), "unknown");
}

TEST_F(SnapshotRoutes, ARepositoryThatIsOnlyReadSaysWhoWritesToIt) {
  api_.create_cluster("logs");
  model::Repository shared;
  shared.set_name("shared");
  shared.set_type("fs");
  shared.set_location("/shared/shop/nightly");
  event::Event found;
  found.set_cluster("logs");
  found.set_tenant("shop");
  *found.mutable_repositories_found()->add_repositories() = shared;
  api_.front.append(std::move(found));
  shared.set_name("backup");
  shared.set_read_only(true);
  api_.front.observation->repository_infos = {shared};
  const auto items = client_->request("GET", "/v1/clusters/search/repositories").json().at("items").as_array();
  ASSERT_EQ(items.size(), 2U);
  EXPECT_EQ(items[0].at("location").as_string(), "/shared/shop/nightly");
  EXPECT_TRUE(items[0].at("read_only").as_bool());
  EXPECT_EQ(items[0].at("writer").as_string(), "cluster logs");
  EXPECT_FALSE(items[1].as_object().contains("read_only")) << "Elasticsearch said nothing of it";
}

TEST_F(SnapshotRoutes, ARepositoryIsRegisteredWithoutALocationAndReadOnlyWhenThatIsAskedFor) {
  const auto own = client_->request("POST", "/v1/clusters/search/repositories", R"({"repository":"nightly"})");
  EXPECT_EQ(own.status, 202U) << own.body;
  const auto reads = client_->request("POST", "/v1/clusters/search/repositories",
                                      R"({"repository":"theirs","location":"/shared/shop/nightly","read_only":true})");
  ASSERT_EQ(reads.status, 202U) << reads.body;
  const auto operation = api_.front.operation(std::string(reads.json().at("operation_id").as_string()));
  ASSERT_NE(operation, nullptr);
  EXPECT_TRUE(operation->request().register_repository().read_only());
}

TEST_F(SnapshotRoutes, APatchOfARepositoryKeepsWhatWasAskedFor) {
  const std::string path = "/v1/clusters/search/repositories/backup";
  model::Repository listed;
  listed.set_name("backup");
  listed.set_type("s3");
  listed.set_location("bucket/a");
  listed.set_client("cold");
  listed.set_read_only(true);
  event::Event found;
  found.set_cluster("search");
  *found.mutable_repositories_found()->add_repositories() = listed;
  api_.front.append(std::move(found));
  api_.front.observation->repository_infos = {listed};
  EXPECT_EQ(client_->request("GET", path).json().at("client"), "cold");
  EXPECT_EQ(client_->request("GET", path + "s").problem_rule(), "known_repository");
  const auto told = [&](const char* method, const char* body) {
    const auto answer = client_->request(method, path + "?dry_run=true", body);
    EXPECT_EQ(answer.status, 200U) << answer.body;
    return text_at(item_at(json_at(answer.json(), {"steps"}), 0), {"what"});
  };
  EXPECT_EQ(told("PATCH", R"({"client":"warm"})"), "client from cold to warm");
  EXPECT_EQ(told("PATCH", R"({"location":"/srv"})"),
            "location from bucket/a to /srv; type from s3 to none; client from cold to none");
  EXPECT_EQ(told("PUT", R"({"type":"s3","location":"bucket/a"})"),
            "read_only from true to false; client from cold to none");
  for (const bool was_asked : {true, false}) {
    const auto answer = client_->request("PATCH", path, was_asked ? R"({"read_only":true})" : R"({"read_only":false})");
    const std::string id = text_at(answer.json(), {"operation_id"});
    ask("register_repository", "backup", id, true);
    api_.finish("search", id, model::OPERATION_STATUS_SUCCEEDED);
    EXPECT_EQ(told("PATCH", R"({"read_only":true})"), was_asked ? "" : "read_only from false to true")
        << "it is read-only for another writer's sake unless that was asked for";
  }
}

TEST_F(SnapshotRoutes, APatchNeverMovesARepositoryWithoutBeingAsked) {
  event::Event found;
  found.set_cluster("search");
  for (const char* type : {"fs", "hdfs"}) {
    model::Repository& listed = *found.mutable_repositories_found()->add_repositories();
    listed.set_name(type);
    listed.set_type(type);
    listed.set_location("/srv/a");
  }
  api_.front.append(std::move(found));
  const std::string path = "/v1/clusters/search/repositories/";
  EXPECT_EQ(client_->request("PATCH", path + "hdfs", R"({"read_only":true})").problem_rule(), "repository_type");
  const auto answer = client_->request("PATCH", path + "fs", R"({"type":null})");
  ASSERT_EQ(answer.status, 202U) << answer.body;
  const auto operation = api_.front.operation(text_at(answer.json(), {"operation_id"}));
  EXPECT_EQ(operation->request().register_repository().location(), "/srv/a");
}

TEST_F(SnapshotRoutes, ASnapshotSaysWhichOfItsIndicesTheClusterHas) {
  reconcile::Observation& seen = *api_.front.observation;
  seen.asked.snapshots = {{"backup", "monday"}, {"backup", "never"}};
  seen.snapshots[0].indices = {"logs", "books"};
  seen.indices.emplace_back().name = "logs";
  const auto answer = client_->request("GET", "/v1/clusters/search/snapshots/backup/monday");
  EXPECT_EQ(boost::json::serialize(answer.json().at("indices")),
            R"([{"index":"books","in_cluster":"absent"},{"index":"logs","in_cluster":"open"}])");
  EXPECT_EQ(client_->request("GET", "/v1/clusters/search/snapshots/backup/never").status, 404U);
  const auto preview = [&](const char* body) {
    return client_->request("POST", "/v1/clusters/search/snapshots/backup/monday/restore?dry_run=true", body).body;
  };
  EXPECT_TRUE(preview("{}").contains("It would fail, because index logs is open."));
  EXPECT_FALSE(preview(R"({"indices":["books"]})").contains("It would fail"));
  EXPECT_TRUE(preview(R"({"indices":["book"]})").contains("snapshot monday has no index book."));
}

TEST_F(SnapshotRoutes, ARestoreIntoANewClusterCreatesItOnceAndOnlyReadsTheRepository) {
  api_.front.observation->asked.snapshots = {{"backup", "monday"}, {"backup", "never"}};
  api_.front.observation->snapshots[0].indices = {".ds-logs-000001"};
  event::Event found;
  found.set_cluster("search");
  found.set_tenant("shop");
  model::Repository& repository = *found.mutable_repositories_found()->add_repositories();
  repository.set_name("backup");
  repository.set_type("fs");
  repository.set_location("/shared/shop/backup");
  api_.front.append(std::move(found));
  const auto restore = [&](const std::string& path, const char* body, const TestClient::Headers& headers = {}) {
    return client_->request("POST", "/v1/clusters/search/snapshots/" + path, body, headers);
  };
  const char* body = R"({"name":"twin","indices":["logs"]})";
  EXPECT_EQ(restore("backup/never/restore-into", body).status, 404U);
  EXPECT_EQ(restore("nowhere/monday/restore-into", body).status, 404U);
  EXPECT_EQ(restore("backup/monday/restore-into", R"({"name":"twin","indices":["a b"]})").status, 400U);
  EXPECT_EQ(restore("backup/monday/restore-into", R"({"name":"twin","indices":["log"]})").status, 404U);
  EXPECT_TRUE(restore("backup/monday/restore-into?dry_run=true", body).body.contains("snapshot monday is restored"));
  EXPECT_EQ(api_.front.cluster("twin"), nullptr);

  const auto accepted = restore("backup/monday/restore-into", body, {{"Idempotency-Key", "k"}});
  ASSERT_EQ(accepted.status, 202U) << accepted.body;
  const auto again = restore("backup/monday/restore-into", body, {{"Idempotency-Key", "k"}});
  EXPECT_EQ(again.json().at("operation_id"), accepted.json().at("operation_id")) << again.body;
  const auto twin = api_.front.cluster("twin");
  EXPECT_EQ(twin->spec().node_groups(0).count(), 3U);
  ASSERT_EQ(twin->side_operations_size(), 2);
  EXPECT_TRUE(api_.front.operation(twin->side_operations(0))->request().register_repository().read_only());
  EXPECT_EQ(api_.front.operation(twin->side_operations(1))->request().restore_snapshot().indices(0), "logs");
}

TEST_F(SnapshotRoutes, NothingIsShownToOthersNorMadeUpWhileNobodyAnswers) {
  auto stranger = api_.connect(api_.make_token(model::TOKEN_ROLE_VIEWER, "games"));
  EXPECT_EQ(stranger->request("GET", "/v1/clusters/search/snapshots").status, 404U);
  EXPECT_EQ(stranger->request("GET", "/v1/clusters/search/repositories").status, 404U);
  api_.front.observation.reset();
  EXPECT_EQ(client_->request("GET", "/v1/clusters/search/snapshots").status, 503U);
  EXPECT_EQ(client_->request("GET", "/v1/clusters/search/repositories").status, 503U);
}

}  // namespace
}  // namespace esaas::api
