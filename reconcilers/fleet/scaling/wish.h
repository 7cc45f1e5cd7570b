#pragma once
// The steps of one decision: the load wishes for a count (grow.cc, shrink.cc), and limits trim or hold the wish
// (limits.cc). Only for this folder. Pure.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "reconcilers/fleet/scaling/autoscaler.h"
#include "reconcilers/fleet/scaling/window.h"

namespace esaas::scaling {

inline constexpr Duration kDay = std::chrono::hours{24};

struct Target {
  std::string_view name;
  signals::Signal signal;
  double limit;  ///< in the signal's unit
};
std::vector<Target> targets_of(const model::Autoscaling& policy);

/// The last change that the autoscaler made, or that it advised and somebody made.
struct Attempt {
  std::uint32_t count = 0;  ///< 0: there was none
  Time at = {};
  std::string rule = {};
};

struct Situation {
  const Input& input;
  const model::Autoscaling& policy;
  const model::NodeGroup& group;
  Window history;
  Attempt attempt;

  [[nodiscard]] Duration out_after() const { return std::chrono::seconds{policy.out_after_s()}; }
  [[nodiscard]] Duration in_after() const { return std::chrono::seconds{policy.in_after_s()}; }
  /// How long advice stands, a retry waits, and health must be green before a group shrinks.
  [[nodiscard]] Duration pause() const { return std::min<Duration>(in_after(), std::chrono::hours{1}); }
};

struct Wish {
  std::uint32_t count = 0;
  std::string rule;
  std::string why;
  std::vector<model::Figure> basis = {};
  bool is_held = false;

  /// The first hold counts.
  void hold(std::string_view by, const std::string& because) {
    if (is_held) return;
    is_held = true;
    rule = by;
    why += " " + because;
  }
};

std::optional<Wish> wish_to_grow(const Situation& now);
std::optional<Wish> wish_to_shrink(const Situation& now);
void apply_limits(const Situation& now, Wish& wish);

/// Rounded up, from 1 to what a cluster can have.
std::uint32_t whole_nodes(double nodes);

}  // namespace esaas::scaling
