// The closed loop on real load curves (data/README.md), beside a plain threshold scaler.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <iterator>
#include <numeric>

#include "core/events/event.pb.h"
#include "reconcilers/fleet/scaling/replay.h"
#include "tests/scaling/scaled_group.h"
#include "tests/support/source_dir.h"

namespace esaas::test {
namespace {

using namespace std::chrono_literals;
using enum signals::Signal;
using scaling::Replayed;
using scaling::TimedDecision;

constexpr std::array kCurves{"taxi", "tweets", "requests", "cpu"};
constexpr double kIndexerRate = 1000;

/// A week whose mean load fills three nodes, recorded on eight.
ScaledGroup week_of(const std::string& curve, model::NodeRole role = model::NODE_ROLE_DATA) {
  std::ifstream file(source_dir() + "/tests/scaling/data/" + curve + ".txt");
  const std::vector<double> values{std::istream_iterator<double>(file), {}};
  EXPECT_EQ(values.size(), 7 * 288U);
  const double mean = std::reduce(values.begin(), values.end()) / static_cast<double>(values.size());
  ScaledGroup scene(role, 8);
  for (const double value : values) {
    const double nodes = 3 * value / mean;
    scene.record(5min, {{kCpuRatio, nodes / 8}, {kLag, 0}, {kProduceRate, nodes * kIndexerRate}, {kPartitions, 16}});
  }
  return scene;
}

/// One node more above the target, one less below half of it.
std::optional<event::ScalingDecided> by_threshold(const scaling::Input& input) {
  const model::Autoscaling& policy = input.scaler.policy();
  const signals::GroupSample& group = input.samples.back().groups[0];
  const double share = policy.has_lag() ? *group.values[kLag] / static_cast<double>(policy.lag())
                                        : *group.values[kCpuRatio] * 100 / policy.cpu_percent();
  if (share <= 1 && (share >= 0.5 || group.count == 1)) return std::nullopt;
  event::ScalingDecided decision;
  decision.set_outcome(model::SCALING_OUTCOME_ACTED);
  decision.set_count_before(group.count);
  decision.set_count_after(share > 1 ? group.count + 1 : group.count - 1);
  return decision;
}

bool shrinks(const TimedDecision& one) { return one.decision.count_after() < one.decision.count_before(); }
bool acts(const TimedDecision& one) { return one.decision.outcome() == model::SCALING_OUTCOME_ACTED; }

struct Score {
  int oscillations = 0;  ///< out, in, out or in, out, in within `in_after`
  int shrunk = 0;
  int regretted = 0;  ///< grown within an hour of shrinking
  scaling::Totals totals;

  void add(const Replayed& run, Duration in_after) {
    const TimedDecision* previous = nullptr;
    Time before_last_turn;
    for (const TimedDecision& one : run.decisions) {
      if (!acts(one)) continue;
      if (shrinks(one)) ++shrunk;
      if (previous != nullptr && shrinks(*previous) != shrinks(one)) {
        if (one.at - before_last_turn <= in_after) ++oscillations;
        if (!shrinks(one) && one.at - previous->at <= 1h) ++regretted;
        before_last_turn = previous->at;
      }
      previous = &one;
    }
    totals.changes += run.replayed.changes;
    totals.node_hours += run.replayed.node_hours;
    totals.over_target += run.replayed.over_target;
  }

  void print(std::string_view name) const {
    fmt::print("{}: {} oscillations, {} changes, {} of {} shrinks regretted, {:.0f} node hours, {} h over target\n",
               name, oscillations, totals.changes, regretted, shrunk, totals.node_hours, totals.over_target / 1h);
  }
};

void compare_with_threshold(model::NodeRole role, std::initializer_list<std::uint32_t> targets) {
  Score ours;
  Score peer;
  for (const char* curve : kCurves) {
    ScaledGroup scene = week_of(curve, role);
    for (const std::uint32_t target : targets) {
      scene.policy().has_lag() ? scene.policy().set_lag(target) : scene.policy().set_cpu_percent(target);
      const Replayed plain =
          scaling::replay({.recorded = scene.input(), .indexer_rate = kIndexerRate, .scaler = by_threshold});
      for (const auto& [out_s, in_s] : {std::pair{300U, 3600U}, {900U, 3 * 3600U}, {300U, 6 * 3600U}}) {
        scene.policy().set_out_after_s(out_s);
        scene.policy().set_in_after_s(in_s);
        ours.add(scaling::replay({.recorded = scene.input(), .indexer_rate = kIndexerRate}), in_s * 1s);
        peer.add(plain, in_s * 1s);
      }
    }
  }
  ours.print("autoscaler");
  peer.print("threshold");
  EXPECT_EQ(ours.oscillations, 0);
  EXPECT_GT(peer.oscillations, 1000);
  EXPECT_GT(ours.shrunk, 50);
  EXPECT_LT(ours.regretted * 4, ours.shrunk);
  EXPECT_LT(ours.totals.over_target, peer.totals.over_target);
}

TEST(RealLoad, DataNodesDoNotOscillate) { compare_with_threshold(model::NODE_ROLE_DATA, {40, 60, 80}); }
TEST(RealLoad, IndexersDoNotOscillate) { compare_with_threshold(model::NODE_ROLE_KIBANA, {100'000}); }

TEST(RealLoad, NeverShrinksWithinAnHourOfUnknownHealth) {
  int shrunk = 0;
  int held = 0;
  for (const char* curve : kCurves) {
    ScaledGroup scene = week_of(curve);
    scene.policy().set_in_after_s(3600);
    std::vector<Time> unknown;
    for (std::size_t i = 0; i < scene.samples.size(); i += 1 + i * 7 % 53) {
      scene.samples[i].health = model::HEALTH_STATUS_UNKNOWN;
      unknown.push_back(scene.samples[i].at);
    }
    for (const TimedDecision& one : scaling::replay({scene.input()}).decisions) {
      if (one.decision.rule() == "health_unknown") ++held;
      if (!acts(one) || !shrinks(one)) continue;
      ++shrunk;
      EXPECT_GE(one.at - *std::prev(std::ranges::upper_bound(unknown, one.at)), 1h);
    }
  }
  EXPECT_GT(shrunk, 10);
  EXPECT_GT(held, 10);
}

TEST(RealLoad, IgnoredAdviceMakesFewEvents) {
  for (const char* curve : kCurves) {
    ScaledGroup scene = week_of(curve);
    scene.policy().set_mode(model::SCALING_MODE_ADVISE);
    const Replayed run = scaling::replay({scene.input()});
    fmt::print("{}: {} events in a week\n", curve, run.decisions.size());
    EXPECT_LE(run.decisions.size(), 7 * 12U);
    EXPECT_EQ(run.replayed.node_hours, run.recorded.node_hours);
    EXPECT_EQ(run.replayed.over_target, run.recorded.over_target);
  }
}

TEST(Replay, ConstantLoadComesToRest) {
  for (const model::NodeRole role : {model::NODE_ROLE_DATA, model::NODE_ROLE_KIBANA}) {
    for (const double nodes : {0.3, 1.21, 2.99, 4.01, 7.5}) {
      ScaledGroup scene(role);
      scene.policy().set_in_after_s(3600);
      scene.record(36h, {{kCpuRatio, nodes / 4}, {kLag, 0}, {kProduceRate, nodes * kIndexerRate}});
      for (const TimedDecision& one : scaling::replay({scene.input(), 5min, kIndexerRate}).decisions)
        EXPECT_LT(one.at, scene.now - 30h) << one.decision.why();
    }
  }
}

TEST(Replay, NodesCostAtOnceAndHelpAfterStartUp) {
  ScaledGroup scene;
  scene.record(65min, {{kCpuRatio, 0.8}});
  const Replayed run = scaling::replay({scene.input(), 10min});
  EXPECT_EQ(run.recorded.over_target, 65min);
  EXPECT_EQ(run.replayed.over_target, 15min);
  EXPECT_NEAR(run.replayed.node_hours, 4.0 / 12 + 6, 1e-9);
  EXPECT_NEAR(run.replayed.cost.value_or(0), run.replayed.node_hours, 1e-9);
}

}  // namespace
}  // namespace esaas::test
