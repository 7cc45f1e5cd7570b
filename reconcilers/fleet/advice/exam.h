#pragma once
// Exam: what a check reads and how it reports. Private to this folder.

#include <fmt/core.h>

#include "core/state/fleet_state.h"
#include "reconcilers/fleet/advice/amounts.h"
#include "reconcilers/fleet/advice/examine.h"

namespace esaas::advice {

using enum Severity;
using signals::Signal;
using Repair = std::optional<model::Request>;

// What a check needs besides parts of the inspection.
inline constexpr std::uint32_t kRates = 1U << 16U;     ///< the same parts of an earlier inspection
inline constexpr std::uint32_t kSettled = 1U << 17U;   ///< no operation changes nodes
inline constexpr std::uint32_t kAllNodes = 1U << 18U;  ///< the inspection saw every data node

class Exam;
struct Check {
  std::string_view name;
  std::string_view title;
  std::uint32_t needs = 0;
  void (*run)(Exam&) = nullptr;
};

/// A group of Elasticsearch nodes.
struct Group {
  const model::NodeGroup& spec;
  std::vector<const NodeFacts*> nodes = {};  ///< that were inspected

  [[nodiscard]] double sum(double NodeFacts::* member) const;
  [[nodiscard]] double volume_bytes() const { return spec.resources().disk_mib() * kMib; }
};

/// When an amount is a finding, and its words.
struct Rule {
  Severity severity = kWarning;
  double from = 1;
  double critical_from = kUnknown;
  std::string_view figure = {};  ///< empty: the amount only says yes or no
  std::string (*show)(double) = as_count;
  std::string_view trait = {};  ///< of indices
  std::string_view cause;       ///< {0}: the worst index, node or group; {1}: its amount; {2}: the trait's example
  std::string_view remedy;
  bool includes_all = false;  ///< closed and system indices too
};

using Indices = std::vector<const IndexFacts*>;

class Exam {
 public:
  explicit Exam(const Input& given);
  void run(const Check& check);

  /// One finding for all indices that reach the rule. `repair` is given them, the worst first.
  void judge_indices(const Rule& rule, const std::function<double(const IndexFacts&)>& measure,
                     const std::function<Repair(const Indices&)>& repair = {});
  /// One finding for each group with a node that reaches it.
  void judge_nodes(const Rule& rule, const std::function<double(const NodeFacts&, const Group&)>& measure,
                   const std::function<Repair(const Group&)>& repair = {});
  void judge_group(const Rule& rule, const Group& group, double amount, Repair repair = {});
  void judge_cluster(const Rule& rule, double amount, Repair repair = {}, std::string_view name = {});

  /// Since the earlier inspection. Unknown for a new index or a counter that fell. Precondition: kRates.
  [[nodiscard]] double grown(const IndexFacts& index, double IndexFacts::* counter) const;
  /// The same, or since the node's start if that is later.
  [[nodiscard]] double grown(const NodeFacts& node, double NodeFacts::* counter) const;
  [[nodiscard]] double span_ms() const { return milliseconds_of(seen.at - input.previous->at); }
  [[nodiscard]] double age_ms(const IndexFacts& index) const;
  [[nodiscard]] double ms_since(std::int64_t at_us) const { return milliseconds_of(input.now - from_us(at_us)); }
  /// The counter has stayed 0 for a week, as far as uptimes and both inspections tell. Precondition: kRates, kNodes.
  [[nodiscard]] bool is_unused(const IndexFacts& index, double IndexFacts::* counter) const;

  /// The quantile over time of a group's signal, or with null the cluster's, in the `span` that ended `ago`. Samples
  /// during changes do not count, nor those from before the last one for a group, whose size may have been another.
  /// Unless the rest covers 80% of the span it is unknown, and the check is not judged.
  double quantile(const Group* group, Signal signal, double share, Duration span, Duration ago = {});
  void cannot_judge() { lacks_data_ = true; }

  /// The cluster setting in force; empty: the default.
  [[nodiscard]] std::string_view setting(std::string_view key) const;

  const Input& input;
  const state::Cluster& cluster;
  const Inspection& seen;  ///< empty when there is no recent one
  const model::Policies& policies;
  std::vector<Group> groups;
  double data_nodes = 0;  ///< as specified
  Report report;

 private:
  Finding& add(const Rule& rule, std::string subject, std::string_view name, double amount, Repair repair,
               std::string_view example = {});

  const Check* check_ = nullptr;
  std::uint32_t available_ = 0;
  double uptime_ms_ = 0;  // of the youngest node
  bool lacks_data_ = false;
};

/// Empty when there is none.
std::string_view lookup(const Texts& texts, std::string_view key);
inline double copies_of(const IndexFacts& index) { return index.shards * (index.replicas + 1); }
bool expands_replicas(const IndexFacts& index);

std::vector<Check> availability_checks();
std::vector<Check> cost_checks();
std::vector<Check> disk_checks();
std::vector<Check> filter_checks();
std::vector<Check> heap_checks();
std::vector<Check> mapping_checks();
std::vector<Check> node_checks();
std::vector<Check> query_checks();
std::vector<Check> replica_checks();
std::vector<Check> shard_checks();
std::vector<Check> upgrade_checks();

}  // namespace esaas::advice
