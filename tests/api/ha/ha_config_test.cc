// The table [ha], its key, and the topics that it accepts.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "api/config/load.h"
#include "reconcilers/runtime/ha/keys.h"
#include "reconcilers/runtime/ha/topic_setup.h"
#include "tests/store/temp_directory.h"
#include "tests/support/source_dir.h"

namespace esaas::api {
namespace {

using namespace ha;

using ::testing::AllOf;
using ::testing::HasSubstr;

constexpr char kAlone[] = "data_dir = \"d\"\n[mesos]\nmaster = \"http://m:5050\"\n";

TEST(HaConfig, TheExampleIsValidAndTellsTheDefaults) {
  std::ifstream example(test::source_dir() + "/api/config/esaas.example.toml");
  std::string table;
  for (std::string line; std::getline(example, line);) {
    if (line == "# [ha]" || !table.empty()) table += line.substr(2) + "\n";
  }
  const auto config = config::parse(kAlone + table, "/etc");
  ASSERT_TRUE(config) << config::to_text(config.error(), "f");
  const HaConfig defaults;
  EXPECT_EQ(config->ha->key_file.path, "/etc/ha.key");
  EXPECT_EQ(config->ha->kafka.brokers.size(), 3U);
  EXPECT_EQ(std::tie(config->ha->topic, config->ha->replication_factor, config->ha->lease, config->ha->session_timeout),
            std::tie(defaults.topic, defaults.replication_factor, defaults.lease, defaults.session_timeout));
  EXPECT_FALSE(config::parse(kAlone, "/etc")->ha);
}

TEST(HaConfig, NamesEveryMistake) {
  const auto config =
      config::parse(kAlone + std::string("[ha]\nurl = \"http://0.0.0.0:9080\"\nlease_ms = 4\ntopik = \"x\"\n"), "/");
  EXPECT_THAT(
      config::to_text(config.error(), "f"),
      AllOf(HasSubstr("ha.name must name"), HasSubstr("f:5: ha.url must name"), HasSubstr("ha.key_file is missing"),
            HasSubstr("f:6: ha.lease_ms"), HasSubstr("f:7: ha.topik"), HasSubstr("ha.kafka is missing")));
}

TEST(HaConfig, RefusesAMesosForEachController) {
  const auto config = config::parse("data_dir = \"d\"\n[mesos]\nembedded = true\n[ha]\n", "/");
  EXPECT_THAT(config::to_text(config.error(), "f"), HasSubstr("ha cannot be combined with mesos.embedded"));
}

TEST(HaKey, IsTheSameHoweverItsFileWasSaved) {
  const store::testing::TempDirectory directory;
  const auto read = [&](const std::string& text) {
    std::ofstream(directory.path() / "key") << text;
    return read_keys(directory.path() / "key");
  };
  const std::string key(32, 'k');
  EXPECT_EQ(read("\xEF\xBB\xBF" + key + " \r\n")->secrets, read(key)->secrets);
  EXPECT_NE(read(key)->secrets, read(key)->peers);
  EXPECT_NE(read(key)->sign({"a", "b"}), read(key)->sign({"ab", ""}));
  EXPECT_THAT(read("short").error().detail, HasSubstr("openssl rand -hex 32"));
}

TEST(HaTopics, LongSegmentsKeepErasedSecrets) {
  kafka::TopicShape shape = shared_topic_shape(3);
  EXPECT_EQ(slow_erasure(shape), "");
  shape.settings["segment.ms"] = "604800000";
  shape.settings["max.compaction.lag.ms"] = "9223372036854775807";
  EXPECT_THAT(slow_erasure(shape), HasSubstr("segment.ms is 604800000"));
  shape.settings["max.compaction.lag.ms"] = "3600000";
  EXPECT_EQ(slow_erasure(shape), "");
}

TEST(HaTopics, EverySettingThatCouldLoseEventsIsNamed) {
  const kafka::TopicShape wanted = log_topic_shape(3);
  kafka::TopicShape found = log_topic_shape(5);
  found.settings["min.insync.replicas"] = "3";
  EXPECT_TRUE(check_shape("t", found, wanted));
  found = {.partitions = 2, .replicas = 2, .settings = wanted.settings};
  found.settings["min.insync.replicas"] = "1";
  found.settings["cleanup.policy"] = "compact";
  found.settings["retention.bytes"] = "1000";
  found.settings["unclean.leader.election.enable"] = "true";
  EXPECT_THAT(
      check_shape("t", found, wanted).error().detail,
      AllOf(HasSubstr("partitions is 2"), HasSubstr("replication factor is 2"), HasSubstr("min.insync.replicas is 1"),
            HasSubstr("cleanup.policy is compact"), HasSubstr("retention.bytes"), HasSubstr("unclean")));
}

}  // namespace
}  // namespace esaas::api
