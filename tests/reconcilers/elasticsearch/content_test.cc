// Declared content beside what the engines answer, which is never quite what they were given.

#include "reconcilers/engines/rest/content.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/engines/rest/index_uses.h"
#include "reconcilers/engines/rest/json_log.h"
#include "reconcilers/engines/rest/parcels.h"

namespace esaas::es {
namespace {

model::ContentItem item_of(model::ContentKind kind, const std::string& body) {
  model::ContentItem item;
  item.set_kind(kind);
  item.set_name("logs");
  item.set_body(body);
  return item;
}

std::string drift(const model::ContentItem& item, const std::string& answer, reconcile::Observation seen = {}) {
  seen.definitions[path_of(item)] = answer;
  return drift_of(item, find_definition(seen, item), seen);
}

TEST(ContentDrift, IsNoneForTheEnginesOwnSpelling) {
  const auto item =
      item_of(model::CONTENT_KIND_TEMPLATE, R"({"index_patterns":"logs-*","settings":{"number_of_shards":2}})");
  const std::string there =
      R"({"logs":{"order":0,"index_patterns":["logs-*"],"mappings":{},"settings":{"index":{"number_of_shards":)";
  EXPECT_EQ(drift(item, there + R"("2"}}}})"), "");
  EXPECT_EQ(drift(item, there + R"("3"}}}})"), "differs in settings.index.number_of_shards");
  EXPECT_EQ(drift(item, there + R"("2","codec":"x"}}}})"), "differs in settings.index.codec");
  EXPECT_EQ(drift(item, ""), "is missing");
  EXPECT_EQ(
      drift(item_of(model::CONTENT_KIND_TEMPLATE, R"({"template":"a*"})"), R"({"logs":{"index_patterns":["a*"]}})"),
      "");
}

TEST(ContentDrift, OfAnAliasNamesAnIndex) {
  const auto item = item_of(model::CONTENT_KIND_ALIAS, R"({"indices":["logs-*"]})");
  reconcile::Observation seen;
  seen.indices.resize(2);
  seen.indices[0].name = "logs-1";
  seen.indices[0].aliases = {"logs"};
  seen.indices[1].name = "logs-2";
  EXPECT_EQ(drift(item, R"({"logs-1":{"aliases":{"logs":{}}}})", seen), "lacks index logs-2");
}

TEST(ContentRequests, NeverRemoveOrMoveAnAliasThatTakesWrites) {
  const auto item = item_of(model::CONTENT_KIND_ALIAS, R"({"rollover":true})");
  const Found there{.is_known = true, .body = R"({"indices":["logs-000007"]})", .takes_writes = true};
  EXPECT_FALSE(removal_request(item, there));
  EXPECT_FALSE(put_request(item, there, {}, "7.17.28"));
  EXPECT_EQ(put_request(item, {.is_known = true}, {}, "2.3.3").value().body, R"({"aliases":{"logs":{}}})");
}

TEST(ContentRequests, GiveAnAliasThatHasLostItsWriteIndexTheNextOne) {
  const auto item = item_of(model::CONTENT_KIND_ALIAS, R"({"rollover":true})");
  reconcile::Observation seen;
  seen.indices.emplace_back().name = "logs-000002";
  seen.definitions[path_of(item)] = R"({"logs-000002":{"aliases":{"logs":{"is_write_index":false}}}})";
  const Found found = find_definition(seen, item);
  EXPECT_EQ(drift_of(item, found, seen), "has no index that takes its writes");
  EXPECT_EQ(put_request(item, found, seen, "7.17.28").value().path, "/logs-000003");
}

TEST(RepositoryInABucket, HasTheSettingsOfItsPlugin) {
  EXPECT_EQ(repository_body("backups/a/b", true, "s3", "eu"),
            R"({"type":"s3","settings":{"bucket":"backups","base_path":"a/b","client":"eu","readonly":true}})");
  EXPECT_EQ(repository_body("backups", false, "azure"), R"({"type":"azure","settings":{"container":"backups"}})");
}

TEST(ReloadOfFiles, HasFailedIfOneNodeOrShardSaysSo) {
  const auto why = [](unsigned status, std::string body) {
    const auto verdict = judge_reload({status, std::move(body)});
    return !verdict ? "again" : verdict->accepted ? "accepted" : verdict->why;
  };
  EXPECT_EQ(why(200, R"({"nodes":{"a":{"name":"data-0"},"b":{"name":"data-1","reload_exception":{"reason":"no"}}}})"),
            "data-1: no");
  EXPECT_EQ(
      why(200, R"({"_shards":{"failures":[{"index":"goods","reason":{"reason":"a","caused_by":{"reason":"b"}}}]}})"),
      "goods: a: b");
  EXPECT_EQ(why(200, R"({"_nodes":{"failed":1}})"), "again");
  EXPECT_EQ(why(400, R"({"error":"no handler found"})"), "accepted");
}

TEST(ManagedIndices, ThatAreNotAllListedAreAnError) {
  IndexUses uses;
  EXPECT_TRUE(add_managed_indices(R"({"a":{"policy_id":"p"},"total_managed_indices":1})", uses));
  EXPECT_TRUE(uses.at("a").is_managed);
  EXPECT_FALSE(add_managed_indices(R"({"a":{"policy_id":"p"},"total_managed_indices":2})", uses));
}

TEST(JsonLog, BecomesThePlainLayoutWithItsStackTrace) {
  EXPECT_EQ(
      in_plain_layout(R"({"timestamp": "T", "level": "WARN", "component": "o.e.b", "node.name": "n", "message": "m",)"
                      "\n\"stacktrace\": [\"Error: a\",\n\"at b\"] }\n{\"other\":1}\nplain"),
      "[T][WARN ][o.e.b] [n] m\nError: a\nat b\n{\"other\":1}\nplain");
  EXPECT_EQ(in_plain_layout(R"({"@timestamp":"T","log.level":"ERROR","log.logger":"l","elasticsearch.node.name":"n",)"
                            R"("message":"m","error.stack_trace":"Error: a\n"})"),
            "[T][ERROR][l] [n] m\nError: a");
}

}  // namespace
}  // namespace esaas::es
