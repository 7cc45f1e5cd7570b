#pragma once
// Why: what is wanted of a cluster, an operation or a node and by whom, what is being done, which conditions it has,
// and what is tried next. Pure.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reconcilers/fleet/reports/conditions.h"

namespace esaas::reports {

/// What the answers stand on. Pointers are borrowed.
struct WhyInput {
  const Situation& situation;  ///< of one cluster, with no other operations than its own
  const state::Cluster& cluster = *situation.fleet.clusters.front();
  const state::Operation* latest = nullptr;         ///< the newest one that is over; null: there is none
  std::map<std::string, std::string> reasons = {};  ///< why each operation was asked for, in the user's words
  std::optional<std::size_t> waits_longer = {};     ///< how many clusters have waited longer for an offer

  [[nodiscard]] const auto& open() const { return situation.fleet.operations; }
};

struct Wanted {
  std::string text;
  std::string operation = {};  ///< that wants it; empty: the specification as it is
  std::string by = {};         ///< the token's id
  std::int64_t at_us = 0;
  std::string reason = {};
  std::string by_name = {};  ///< the full name of `by`
};
struct Next {
  std::string text;
  std::int64_t at_us = 0;  ///< 0: with the next news
};

struct Explanation {
  std::string subject;
  std::string answer;             ///< the one sentence
  ConditionList conditions = {};  ///< worst first
  ConditionList failed = {};      ///< those of them that have a state::Failure
  std::vector<Wanted> wanted;
  std::vector<std::string> doing;
  ConditionList held;  ///< those that have a state::Hold, the likeliest cause first
  std::vector<Next> next;
};

Explanation explain_cluster(const WhyInput& input);
/// `operation` may be over.
Explanation explain_operation(const WhyInput& input, const state::Operation& operation);
Explanation explain_node(const WhyInput& input, const state::Node& node);

/// Why there is a rule of this name; empty when it is in no table.
std::string_view meaning_of_rule(std::string_view rule);

/// For a terminal.
std::string to_text(const Explanation& explanation);

}  // namespace esaas::reports
