// A controller's host under a lease: when the term ends, the process lives on and nothing more is logged.

#include <gtest/gtest.h>

#include <future>

#include "api/serve/recovered_state.h"
#include "core/events/event.pb.h"
#include "reconcilers/runtime/host/controller_host.h"
#include "tests/store/fake_topic.h"
#include "tests/store/memory_event_log.h"

namespace esaas::api {
namespace {

class LeasedHost : public ::testing::Test {
 protected:
  LeasedHost() {
    loop::HostConfig config;
    config.now = system_now;
    config.controller.name = "a";
    config.may_act = [this] { return holds_.load(); };
    config.on_fatal = [this](const Error& /*why*/) { ++failed_commits_; };
    host_.emplace(std::move(config), log_, nullptr, state::FleetState());
    host_->start();
  }

  /// The rule of the refusal, or "accepted".
  std::string create_tenant(const std::string& name) {
    std::vector<loop::Submission> submissions(1);
    submissions[0].command = command::CreateTenant{name};
    auto answered = std::make_shared<std::promise<std::string>>();
    host_->submit(std::move(submissions), [answered](const std::vector<Result<loop::Accepted>>& answers) {
      answered->set_value(answers[0] ? "accepted" : answers[0].error().rule);
    });
    return answered->get_future().get();
  }

  std::atomic<bool> holds_ = true;
  std::atomic<int> failed_commits_ = 0;
  store::testing::FakeTopic topic_;
  store::MemoryEventLog copy_;
  store::topic::TopicLog log_{copy_, topic_};
  std::optional<loop::ControllerHost> host_;
};

TEST_F(LeasedHost, LogsNothingOnceTheLeaseIsOver) {
  ASSERT_EQ(create_tenant("shop"), "accepted");
  EXPECT_EQ(copy_.read_one(1)->controller_started().controller(), "a");
  const std::uint64_t last = copy_.last_seq();
  holds_ = false;
  EXPECT_NE(create_tenant("blog"), "accepted");
  holds_ = true;
  EXPECT_EQ(create_tenant("news"), "no_leader");
  host_.reset();
  EXPECT_EQ(copy_.last_seq(), last);
}

TEST_F(LeasedHost, AWriteThatKafkaDidNotConfirmHasAnUnknownOutcomeAndIsNotShown) {
  ASSERT_EQ(create_tenant("shop"), "accepted");
  topic_.fails_after = 1;
  EXPECT_EQ(create_tenant("blog"), "outcome_unknown");
  EXPECT_EQ(failed_commits_, 1);
  EXPECT_EQ(host_->tenant("blog"), nullptr);
  EXPECT_EQ(create_tenant("news"), "no_leader");
}

}  // namespace
}  // namespace esaas::api
