#pragma once
// Patient: a healthy, busy cluster of three nodes with a week of samples and two inspections, for tests to spoil.

#include "reconcilers/fleet/advice/amounts.h"
#include "reconcilers/fleet/advice/examine.h"
#include "tests/core/story.h"

namespace esaas::advice {

using namespace std::chrono_literals;
using signals::Signal;

inline constexpr double kBetweenMs = kDayMs / 4;

struct Patient {
  explicit Patient(std::uint32_t nodes = 3, const std::string& version = "7.17.28");

  state::Cluster& cluster() { return story.state.clusters.at("search"); }
  model::NodeGroup& group() { return *cluster().mutable_spec()->mutable_node_groups(0); }
  NodeFacts& node() { return seen.nodes.front(); }
  IndexFacts& index() { return seen.indices.front(); }
  /// In the samples of the `last` span, in total and for the group.
  void set(Signal signal, double value, Duration last = kSampleSpan);
  void set_health(model::HealthStatus status, Duration since);
  void leave_unused();

  /// A core costs 10 EUR a month.
  Report report();
  std::optional<Finding> finding(std::string_view check);
  /// The checks with findings of this severity or worse, each followed by a blank.
  std::string found(Severity from = Severity::kInfo);

  test::Story story;
  state::Tenant tenant;
  Inspection seen;
  Inspection before;
  std::vector<signals::Sample> samples;
};

}  // namespace esaas::advice
