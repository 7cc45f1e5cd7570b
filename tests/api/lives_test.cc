// The two lives of `serve` on one data directory, without Mesos: what a full disk leaves of the first is read in the
// second, and controlled again in a third.

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <boost/json/array.hpp>

#include <cstdlib>
#include <fstream>
#include <string>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include "api/serve/controller_life.h"
#include "api/serve/failed_commit.h"
#include "api/serve/reading_life.h"
#include "api/serve/recovered_state.h"
#include "core/base/time.h"
#include "core/events/codec.h"
#include "core/events/event.pb.h"
#include "store/layout.h"
#include "store/log/free_space.h"
#include "store/log/rocksdb_event_log.h"
#include "tests/api/test_client.h"
#include "tests/store/temp_directory.h"

namespace esaas::api {
namespace {

using ::testing::ExitedWithCode;
using ::testing::HasSubstr;

constexpr int kBegunAnew = 42;
/// This program begun anew, which happens when a death test below ends as it should.
const bool kIsFirst = [] {
  if (takes_over_from_full_disk()) std::_Exit(kBegunAnew);
  return true;
}();

std::uint16_t free_port() {
  boost::asio::io_context io;
  const boost::asio::ip::tcp::acceptor probe(io, {boost::asio::ip::address_v4::loopback(), 0});
  return probe.local_endpoint().port();
}

class Lives : public ::testing::Test {
 protected:
  Lives() {
    config_.data_dir = home_.path() / "data";
    config_.http.port = free_port();
    config_.free_space_reserve_mib = 1;
  }

  TestResponse ask(const std::string& method, const std::string& target, const std::string& body = {},
                   const std::string& key = {}) {
    TestClient client(config_.http.port);
    std::ifstream(store::admin_token_file(config_.data_dir)) >> client.token;
    const TestClient::Headers headers{{"Idempotency-Key", key}};
    return client.request(method, target, body, key.empty() ? TestClient::Headers{} : headers);
  }

  store::testing::TempDirectory home_;
  config::Config config_;
  MesosSecrets secrets_;
  const std::string version_ = "1";
};

TEST_F(Lives, WhatOneLoggedTheOtherShowsAndRefusesToChange) {
  std::string tenants;
  {
    ControllerLife life(config_, secrets_, version_);
    const auto started = life.start();
    ASSERT_TRUE(started) << started.error().detail;
    ASSERT_EQ(ask("POST", "/v1/tenants", R"({"name":"shop"})", "first").status, 201U);
    EXPECT_TRUE(ask("GET", "/readyz").json().at("log_writable").as_bool());
    tenants = ask("GET", "/v1/tenants").body;
  }
  {
    ReadingLife life(config_, version_);
    const auto started = life.start();
    ASSERT_TRUE(started) << started.error().detail;
    EXPECT_THAT(ask("GET", "/v1/tenants").body, HasSubstr("\"shop\""));
    EXPECT_EQ(ask("GET", "/v1/tenants").body, tenants);
    EXPECT_EQ(ask("GET", "/v1/tenants?at=1").status, 200U);
    for (const char* each : {"/v1/clusters", "/v1/operations", "/v1/audit", "/v1/sinks", "/v1/backups", "/v1/tokens"}) {
      EXPECT_EQ(ask("GET", each).status, 200U) << each;
    }

    const TestResponse refused = ask("POST", "/v1/tenants", R"({"name":"blog"})", "second");
    EXPECT_EQ(refused.status, 503U);
    EXPECT_EQ(refused.headers.at("retry-after"), "1");
    EXPECT_THAT(refused.body, HasSubstr("free space"));
    EXPECT_EQ(ask("POST", "/v1/tenants", R"({"name":"shop"})", "first").status, 201U) << "answered once more";

    const TestResponse ready = ask("GET", "/readyz");
    EXPECT_EQ(ready.status, 503U);
    EXPECT_FALSE(ready.json().at("log_writable").as_bool());
    EXPECT_EQ(ready.json().at("mesos_problem"), "disk_full");
    const std::string metrics = ask("GET", "/metrics").body;
    EXPECT_THAT(metrics, HasSubstr("esaas_log_writable 0"));
    EXPECT_THAT(metrics, HasSubstr("esaas_log_disk_full 1"));
  }
  ControllerLife life(config_, secrets_, version_);
  ASSERT_TRUE(life.start());
  EXPECT_EQ(ask("POST", "/v1/tenants", R"({"name":"blog"})", "second").status, 201U);
}

/// Mesos changes no framework's user, and what is on the volumes is that user's.
TEST_F(Lives, ATaskUserIsRefusedThatIsNotTheFrameworks) {
  {
    ControllerLife life(config_, secrets_, version_);
    ASSERT_TRUE(life.start());
  }
  config_.mesos.task_user = "daemon";
  {
    ControllerLife life(config_, secrets_, version_);
    EXPECT_TRUE(life.start()) << "no framework yet: nothing belongs to anybody";
  }
  {
    const auto log = store::open_rocksdb_log({.directory = store::log_directory(config_.data_dir)});
    ASSERT_TRUE(log);
    event::Event event;
    event.set_seq((*log)->last_seq() + 1);
    event.set_time_at_us(to_us(system_now()));
    event.set_schema_version(event::kSchemaVersion);
    event.mutable_framework_registered()->set_framework_id("fw-1");
    const auto appended = (*log)->append({.events = {event}, .idempotency = {}});
    ASSERT_TRUE(appended) << appended.error().detail;
  }
  config_.mesos.task_user = "nobody";
  ControllerLife life(config_, secrets_, version_);
  const auto started = life.start();
  ASSERT_FALSE(started);
  EXPECT_EQ(started.error().field, "mesos.task_user");
  EXPECT_THAT(started.error().detail, HasSubstr("belong to user \"daemon\""));
}

TEST_F(Lives, ThereIsNothingToReadWithoutALog) {
  ReadingLife life(config_, version_);
  const auto started = life.start();
  ASSERT_FALSE(started);
  EXPECT_EQ(started.error().code, ErrorCode::kNotFound);
  EXPECT_FALSE(std::filesystem::exists(config_.data_dir));
}

TEST(FailedCommit, EndsTheProcessUnlessTheDiskIsFull) {
  ASSERT_TRUE(kIsFirst);
  EXPECT_EXIT(end_after_failed_commit({ErrorCode::kInternal, "input/output error"}), ExitedWithCode(70), "");
  EXPECT_EXIT(end_after_failed_commit({ErrorCode::kInternal, "no room", {}, std::string(store::kDiskFull)}),
              ExitedWithCode(kBegunAnew), "");
}

}  // namespace
}  // namespace esaas::api
