// A machine whose clock is set, wrongly and back, while clusters come and go: all that the log tells has lasted as long
// as it did, and happened when it did as soon as the clock is right.

#include "reconcilers/runtime/host/life_clock.h"

#include <gtest/gtest.h>

#include <map>
#include <optional>
#include <random>
#include <string>

#include "core/events/event.pb.h"
#include "core/state/fleet_state.h"
#include "store/log/clock_corrections.h"
#include "store/views/usage_view.h"
#include "tests/store/memory_event_log.h"

namespace esaas::api {
namespace {

using std::chrono::hours;
using std::chrono::minutes;
using std::chrono::seconds;

constexpr Duration kDay = hours(24);

class Machine {
 public:
  /// Time passes, and a controller that runs looks at the clocks.
  void pass(Duration time) {
    truth_ += time;
    steady_ += time;
    if (life_ && life_->is_over(reading())) start();
  }
  void set_clock(Duration wrong_by) { wrong_by_ = wrong_by; }
  void start() {
    const loop::LifeClock& life = life_.emplace(state_.head, reading());
    event::Event event;
    *event.mutable_controller_started()->mutable_clock() = life.told();
    append(std::move(event));
  }
  void stop() { life_.reset(); }
  /// It is off for so long.
  void reboot(Duration off) {
    life_.reset();
    truth_ += off;
    steady_ = seconds(20);
    boot_ += "'";
  }

  void create(const std::string& cluster) {
    event::Event event;
    event.set_cluster(cluster);
    event.set_tenant("acme");
    event.mutable_cluster_created()->set_name(cluster);
    append(std::move(event));
    began_[cluster] = truth_;
  }
  void remove(const std::string& cluster) {
    event::Event event;
    event.set_cluster(cluster);
    event.mutable_cluster_deleted();
    append(std::move(event));
    lasted_ += truth_ - began_.at(cluster);
    began_.erase(cluster);
  }
  [[nodiscard]] const std::map<std::string, Time>& clusters() const { return began_; }

  /// What the log tells of an event, less when it happened.
  [[nodiscard]] Duration error_of(std::uint64_t seq) const {
    return from_us(log_.read_one(seq)->time_at_us()) - happened_.at(seq);
  }
  [[nodiscard]] std::uint64_t last_seq() const { return log_.last_seq(); }
  /// How long clusters were there, by the log and in truth.
  [[nodiscard]] Duration told() const {
    const Time end = from_us(log_.last_time_at_us());
    const auto totals = store::UsageView(log_).totals({.from = Time{}, .to = end, .now = end});
    EXPECT_TRUE(totals.has_value());
    std::int64_t us = 0;
    for (const auto& total : *totals) us += static_cast<std::int64_t>(total.existing);
    return Duration{us};
  }
  [[nodiscard]] Duration lasted() const {
    Duration all = lasted_;
    for (const auto& [cluster, began] : began_) all += happened_.at(last_seq()) - began;
    return all;
  }
  [[nodiscard]] const state::FleetState& state() const { return state_; }
  [[nodiscard]] const loop::LifeClock& life() const { return *life_; }

 private:
  [[nodiscard]] state::ClockReading reading() const { return {boot_, truth_ + wrong_by_, steady_}; }

  /// As the sequencer does.
  void append(event::Event event) {
    const std::int64_t now_us = steady_.count() + life_->told().offset_us();
    event.set_seq(last_seq() + 1);
    event.set_time_at_us(store::sets_clock(event) ? now_us : std::max(now_us, state_.head.time_at_us()));
    state::evolve(state_, event);
    happened_[event.seq()] = truth_;
    ASSERT_TRUE(log_.append({.events = {std::move(event)}, .idempotency = {}}).has_value());
  }

  store::MemoryEventLog log_;
  state::FleetState state_;
  std::optional<loop::LifeClock> life_;
  Time truth_ = *parse_rfc3339("2026-12-01T12:00:00Z");
  Duration steady_ = hours(3);
  std::string boot_ = "boot";
  Duration wrong_by_{};
  std::map<std::uint64_t, Time> happened_;
  std::map<std::string, Time> began_;
  Duration lasted_{};
};

void expect_right(const Machine& machine, std::uint64_t from_seq = 1) {
  for (std::uint64_t seq = from_seq; seq <= machine.last_seq(); ++seq) {
    EXPECT_EQ(machine.error_of(seq), Duration{}) << "event " << seq;
  }
  EXPECT_EQ(machine.told(), machine.lasted());
}

TEST(LifeClock, ADayAheadBetweenTwoStartsLeavesNothingBehind) {
  Machine machine;
  machine.start();
  machine.create("old");
  machine.pass(minutes(5));
  machine.stop();
  machine.set_clock(kDay);
  machine.start();
  machine.pass(minutes(2));
  machine.create("new");
  EXPECT_EQ(machine.error_of(machine.last_seq()), kDay) << "it cannot be known yet";
  machine.pass(minutes(1));
  machine.create("last");
  EXPECT_EQ(machine.told(), machine.lasted()) << "but how long it lasts is";
  machine.stop();
  machine.set_clock({});
  machine.pass(minutes(3));
  machine.start();
  expect_right(machine);
  for (const auto& [cluster, began] : machine.clusters()) {
    EXPECT_EQ(machine.state().find_cluster(cluster)->created_at_us(), to_us(began)) << cluster;
  }
}

TEST(LifeClock, ThatRunsGoesOnWhileTheWallClockIsSet) {
  Machine machine;
  machine.start();
  machine.create("one");
  const std::uint64_t before = machine.last_seq();
  machine.set_clock(-hours(5));
  machine.pass(minutes(10));
  EXPECT_EQ(machine.last_seq(), before + 1) << "a new life corrects the log";
  EXPECT_EQ(machine.told(), machine.lasted());
  machine.set_clock(seconds(59));
  machine.pass(minutes(10));
  machine.create("two");
  EXPECT_LT(std::chrono::abs(machine.error_of(machine.last_seq())), minutes(1));
  EXPECT_EQ(machine.told(), machine.lasted());
}

TEST(LifeClock, WaitsAfterABootForAClockThatIsBehind) {
  Machine machine;
  machine.start();
  machine.create("one");
  machine.pass(hours(1));
  machine.reboot(minutes(30));
  machine.set_clock(-hours(8));  // it was taken for local time
  machine.start();
  machine.pass(minutes(1));
  machine.create("two");
  EXPECT_EQ(machine.error_of(machine.last_seq()), -minutes(90)) << "it goes on from the newest event";
  machine.set_clock({});  // by NTP
  machine.pass(minutes(1));
  machine.create("three");
  expect_right(machine);
}

TEST(LifeClock, BelievesAClockThatNobodySetsBackAfterABoot) {
  Machine machine;
  machine.start();
  machine.create("one");
  machine.pass(hours(1));
  machine.reboot(minutes(30));
  machine.set_clock(kDay);
  machine.start();
  machine.create("two");
  const std::uint64_t wrong = machine.last_seq();
  machine.pass(minutes(2));
  machine.reboot(minutes(1));
  machine.set_clock({});
  machine.start();
  machine.create("three");
  EXPECT_GT(machine.error_of(machine.last_seq()), hours(23));
  machine.pass(minutes(10));
  machine.create("four");
  EXPECT_EQ(machine.error_of(machine.last_seq()), Duration{});
  EXPECT_EQ(machine.error_of(2), Duration{}) << "what was right stays";
  EXPECT_EQ(machine.error_of(wrong), minutes(3)) << "nobody knows how long the machine was off";
}

TEST(LifeClock, NeverBelievesThatItIs1970) {
  Machine machine;
  machine.start();
  machine.create("one");
  machine.reboot(seconds(5));
  machine.set_clock(-hours(24 * 365 * 50));
  machine.start();
  for (int i = 0; i < 10; ++i) machine.pass(minutes(5));
  machine.create("two");
  EXPECT_EQ(machine.last_seq(), 5U) << "it begins anew once, and not again and again";
  EXPECT_EQ(machine.error_of(5), -seconds(5));
}

class ManySteps : public ::testing::TestWithParam<std::uint32_t> {};

TEST_P(ManySteps, ChangeNoDuration) {
  std::mt19937_64 random(GetParam());
  const auto below = [&](std::uint64_t bound) { return static_cast<std::int64_t>(random() % bound); };
  Machine machine;
  machine.start();
  int created = 0;
  for (int i = 0; i < 300; ++i) {
    machine.pass(Duration{below(600'000'000)});
    switch (below(8)) {
      case 0: machine.set_clock(Duration{below(400'000'000'000) - 200'000'000'000}); break;
      case 1: machine.set_clock(Duration{below(100'000'000) - 50'000'000}); break;
      case 2:
        machine.stop();
        machine.pass(Duration{below(60'000'000)});
        machine.start();
        break;
      case 3:
        if (!machine.clusters().empty()) machine.remove(machine.clusters().begin()->first);
        break;
      default: machine.create("c" + std::to_string(++created));
    }
    ASSERT_EQ(machine.told(), machine.lasted()) << "move " << i;
    for (const auto& [cluster, began] : machine.clusters()) {
      const state::Cluster& known = *machine.state().find_cluster(cluster);
      ASSERT_EQ(from_us(known.created_at_us()) - began, machine.error_of(known.created_seq())) << "move " << i;
    }
  }
  machine.set_clock(kDay);
  machine.pass(seconds(1));
  machine.set_clock({});
  machine.pass(seconds(1));
  expect_right(machine);
  for (const auto& [cluster, began] : machine.clusters()) {
    EXPECT_EQ(machine.state().find_cluster(cluster)->created_at_us(), to_us(began)) << cluster;
  }
}

INSTANTIATE_TEST_SUITE_P(Seeds, ManySteps, ::testing::Range(1U, 21U));

TEST(ReadClocks, GoOnTogether) {
  const state::ClockReading one = loop::read_clocks();
  const state::ClockReading other = loop::read_clocks();
  EXPECT_EQ(one.boot, other.boot);
  EXPECT_GE(other.steady, one.steady);
  EXPECT_GT(one.boot.size(), 36U) << one.boot;
}

}  // namespace
}  // namespace esaas::api
