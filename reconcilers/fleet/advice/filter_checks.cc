// Allocation filters and limits that keep shards from moving, and so hold up upgrades, resizes and evacuations.

#include <cmath>
#include <set>

#include "core/events/event.pb.h"
#include "core/model/wildcard.h"
#include "reconcilers/fleet/advice/repairs.h"

namespace esaas::advice {
namespace {

constexpr std::string_view kOfIndex = "routing.allocation.";
constexpr std::string_view kOfCluster = "cluster.routing.allocation.";

/// By "require.box". Tiers go by roles and these addresses are not inspected, so both are left out.
Texts filters_in(const Texts& settings, std::string_view prefix) {
  Texts filters;
  for (const auto& [key, value] : settings) {
    if (!key.starts_with(prefix) || value.empty() || key.contains("._tier") || key.ends_with("._host_ip") ||
        key.ends_with("._publish_ip"))
      continue;
    const std::string name = key.substr(prefix.size());
    if (name.starts_with("require.") || name.starts_with("include.") || name.starts_with("exclude."))
      filters[name] = value;
  }
  return filters;
}

/// All of `require`, one of `include`, none of `exclude`.
bool admits(const Texts& filters, const NodeFacts& node) {
  std::optional<bool> is_included;
  for (const auto& [key, list] : filters) {
    const std::string attribute = key.substr(key.find('.') + 1);
    const std::string_view value = lookup(node.attributes, attribute == "name" ? "_name" : attribute);
    const auto patterns = split_list(list);
    const auto fitting = std::ranges::count_if(
        patterns, [&](std::string_view one) { return !value.empty() && model::matches_wildcard(one, value); });
    if (key.starts_with("require.") && fitting < std::ssize(patterns)) return false;
    if (key.starts_with("exclude.") && fitting > 0) return false;
    if (key.starts_with("include.")) is_included = is_included.value_or(false) || fitting > 0;
  }
  return is_included.value_or(true);
}

/// Each byte of different filters is tried on each node.
bool are_too_long(const Exam& exam, const std::set<Texts>& different) {
  constexpr std::size_t kWorkMax = 20'000'000;
  std::size_t bytes = 0;
  for (const Texts& filters : different) {
    for (const auto& [key, list] : filters) bytes += key.size() + list.size();
  }
  return bytes * exam.seen.nodes.size() > kWorkMax;
}

/// Counts the data nodes that filters admit, once for each set of filters.
class Admitted {
 public:
  explicit Admitted(const Exam& exam) : exam_(exam) {}

  double by(const Texts& filters) {
    const auto [entry, is_new] = counts_.emplace(filters, 0);
    if (!is_new) return entry->second;
    for (const Group& group : exam_.groups) {
      if (!state::holds_data(group.spec)) continue;
      for (const NodeFacts* node : group.nodes) entry->second += admits(filters, *node) ? 1 : 0;
    }
    return entry->second;
  }

  /// The one that admits the fewest. Precondition: there is one.
  std::string narrowest(const Texts& filters) {
    return std::ranges::min_element(filters, {}, [this](const auto& filter) { return by({filter}); })->first;
  }

 private:
  const Exam& exam_;
  std::map<Texts, double> counts_;
};

/// The filter that ties the index to particular nodes; empty: none does.
std::string pinning_filter(const IndexFacts& index) {
  // Lifecycle management pins an index while it shrinks it.
  if (index.settings.contains("lifecycle.name")) return {};
  for (const auto& [key, value] : filters_in(index.settings, kOfIndex)) {
    if (!key.starts_with("exclude.") && key.contains("._") && !value.contains('*')) return key;
  }
  return {};
}

/// Clears the worst index's culprit, on those indices that have the same one.
Repair clear_culprit(Indices indices, const std::function<std::string(const IndexFacts&)>& culprit) {
  const std::string filter = culprit(*indices.front());
  std::erase_if(indices, [&](const IndexFacts* index) { return culprit(*index) != filter; });
  return clear_filter(indices, filter);
}

void filter_pins_index(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .cause =
                      "An allocation filter ties index {0} to particular nodes. They cannot be drained, since their "
                      "replacements will not match.",
                  .remedy = "Remove the filter, or filter by an attribute of the group."};
  exam.judge_indices(
      rule, [](const IndexFacts& index) { return !pinning_filter(index).empty(); },
      [](const Indices& indices) { return clear_culprit(indices, pinning_filter); });
}

void filter_unsatisfiable(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 1,
                  .figure = "nodes_missing",
                  .cause =
                      "The allocation filters of index {0} admit too few nodes for its copies ({1} missing). A rolling "
                      "upgrade would wait for green for ever.",
                  .remedy = "Remove the filter, or give more nodes the attribute."};
  std::set<Texts> different;
  for (const IndexFacts& index : exam.seen.indices) different.insert(filters_in(index.settings, kOfIndex));
  if (are_too_long(exam, different)) return exam.cannot_judge();
  Admitted admitted(exam);
  const auto culprit = [&](const IndexFacts& index) {
    return admitted.narrowest(filters_in(index.settings, kOfIndex));
  };
  exam.judge_indices(
      rule,
      [&](const IndexFacts& index) {
        return std::min(index.replicas + 1, exam.data_nodes) - admitted.by(filters_in(index.settings, kOfIndex));
      },
      [&](const Indices& indices) { return clear_culprit(indices, culprit); });
}

void cluster_filter(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 1,
                  .figure = "nodes_shut_out",
                  .cause = "{0} keeps shards off {1} of the data nodes, which then cannot take over from others.",
                  .remedy = "Remove the filter. To retire nodes, scale the group or evacuate their agent."};
  if (!exam.cluster.exclusions_intended().empty() || !exam.cluster.exclusions_applied().empty()) {
    exam.cannot_judge();
    return;
  }
  Texts settings = exam.seen.transient;
  settings.insert(exam.seen.persistent.begin(), exam.seen.persistent.end());
  const Texts filters = filters_in(settings, kOfCluster);
  if (filters.empty()) return;
  if (are_too_long(exam, {filters})) return exam.cannot_judge();
  Admitted admitted(exam);
  const std::string key = std::string(kOfCluster) + admitted.narrowest(filters);
  exam.judge_cluster(rule, exam.data_nodes - admitted.by(filters), put_setting(exam, key, ""), key);
}

void shards_per_node_tight(Exam& exam) {
  const Rule rule{
      .severity = kWarning,
      .from = exam.data_nodes,
      .figure = "nodes_needed",
      .cause = "With its total_shards_per_node, index {0} needs {1} data nodes, so none can be drained or lost.",
      .remedy = "Raise index.routing.allocation.total_shards_per_node, or add a data node."};
  const auto needed = [&](const IndexFacts& index) {
    return when(index.replicas + 1 < exam.data_nodes,
                std::ceil(ratio(copies_of(index),
                                number_in(lookup(index.settings, "routing.allocation.total_shards_per_node")))));
  };
  exam.judge_indices(rule, needed, [&](const Indices& indices) {
    const Group* group = only_data_group(exam);
    return group == nullptr ? Repair{} : scale_to(*group, needed(*indices.front()) + 1);
  });
}

void allocation_disabled(Exam& exam) {
  const Rule rule{
      .severity = kWarning,
      .cause = "Index {0} restricts the allocation of its shards, so they will not all come back after a restart.",
      .remedy = "Set index.routing.allocation.enable to all."};
  exam.judge_indices(rule, [](const IndexFacts& index) {
    const std::string_view value = lookup(index.settings, "routing.allocation.enable");
    return !value.empty() && value != "all" && value != "ALL";
  });
}

}  // namespace

std::vector<Check> filter_checks() {
  return {
      /// From: require or include by name, id or address. Repair: remove the filter.
      {"filter_pins_index", "Indices are tied to particular nodes", kIndices, filter_pins_index},
      /// From: fewer matching nodes than copies. Repair: remove the narrowest filter.
      {"filter_unsatisfiable", "Filters admit too few nodes", kIndices | kAllNodes | kSettled, filter_unsatisfiable},
      /// From: it excludes a data node that is not leaving. Repair: remove the filter.
      {"cluster_filter", "A cluster filter keeps data nodes empty", kSettings | kAllNodes | kSettled, cluster_filter},
      /// From: `total_shards_per_node` needs all nodes. Repair: a spare node (one data group).
      {"shards_per_node_tight", "A shard limit leaves no spare node", kIndices | kSettled, shards_per_node_tight},
      /// From: an index's `allocation.enable` is not all.
      {"allocation_disabled", "Indices forbid allocation", kIndices, allocation_disabled},
  };
}

}  // namespace esaas::advice
