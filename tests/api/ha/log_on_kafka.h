#pragma once
// Writers of a new topic on the broker that ESAAS_TEST_BROKER names, made of the parts that `serve` uses.

#include <gtest/gtest.h>

#include <atomic>
#include <cstdlib>
#include <thread>

#include "reconcilers/runtime/ha/term.h"
#include "reconcilers/runtime/ha/topic_copy.h"
#include "reconcilers/runtime/ha/topic_setup.h"
#include "tests/store/temp_directory.h"
#include "tests/support/eventually.h"

namespace esaas::api {

using namespace ha;

using test::eventually;

inline HaConfig new_topics() {
  static std::atomic<int> count = 0;
  HaConfig config;
  config.name = "a";
  config.kafka.brokers = {std::getenv("ESAAS_TEST_BROKER")};
  config.topic = "log-" + std::to_string(++count);
  config.replication_factor = 1;
  config.lease = std::chrono::seconds{20};
  const auto topics = kafka::Topics::open(config.kafka).value();
  EXPECT_TRUE(eventually([&] { return ensure_topics(config, *topics, true).has_value(); }));
  return config;
}

/// A controller with an empty disk that has claimed the topic and read up to its claim.
struct Claimant {
  using Opener = std::function<Result<std::unique_ptr<kafka::Producer>>(const HaConfig&)>;

  explicit Claimant(HaConfig its_config, const Opener& open = open_fenced_producer) : config(std::move(its_config)) {
    EXPECT_TRUE(shared.start());
    EXPECT_TRUE(
        eventually([&] { return term.emplace(config, shared, *copy, open(config).value()).claim().has_value(); }));
    EXPECT_TRUE(eventually(
        [&] { return !reader.follow(std::chrono::milliseconds{10}) || reader.has_read(term->claim_offset()); }));
    EXPECT_TRUE(reader.follow({}));
    reader.pause();
  }

  const HaConfig config;
  store::testing::TempDirectory directory;
  std::unique_ptr<store::DurableLog> copy =
      store::open_rocksdb_log({.directory = directory.path(), .is_copy = true}).value();
  TopicCopy reader{config, *copy, {}};
  SharedTopic shared{config, Keys{}};
  std::optional<Term> term;
};

/// A kind of the suite of every EventLog. A restart is a failover: the old leader's transaction is aborted.
struct LogOnKafka {
  std::unique_ptr<Claimant> leader = std::make_unique<Claimant>(new_topics());
  std::unique_ptr<store::EventLog> log = std::make_unique<store::topic::TopicLog>(*leader->copy, *leader->term);
  void restart() {
    leader = std::make_unique<Claimant>(leader->config);
    log = std::make_unique<store::topic::TopicLog>(*leader->copy, *leader->term);
  }
};

}  // namespace esaas::api
