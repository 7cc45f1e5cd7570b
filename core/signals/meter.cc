#include "core/signals/meter.h"

#include <algorithm>

#include "core/state/fleet_state.h"

namespace esaas::signals {
namespace {

constexpr double kMib = 1024 * 1024;

double add_known(double sum, double value) {
  if (std::isnan(value)) return sum;
  return std::isnan(sum) ? value : sum + value;
}

void accumulate(Stats& sum, const Stats& stats) {
  for (std::size_t i = 0; i < kStats; ++i)
    sum[i] = i < kLoad1 ? add_known(sum[i], stats[i]) : std::fmax(sum[i], stats[i]);
}

Values values_of(const Stats& now) {
  Values values;
  values.set(Signal::kNodes, now[kAnswers]);
  values.set(Signal::kDocuments, now[kDocuments]);
  values.set(Signal::kStoreBytes, now[kStoreBytes]);
  values.set(Signal::kSearchRate, now[kSearches]);
  values.set(Signal::kSearchLatency, now[kSearchSeconds] / now[kSearches]);
  values.set(Signal::kIndexRate, now[kIndexed]);
  values.set(Signal::kIndexLatency, now[kIndexSeconds] / now[kIndexed]);
  values.set(Signal::kRejectionRate,
             now[kSearchRejections] + now[kWriteRejections] + now[kGetRejections] + now[kOtherRejections]);
  values.set(Signal::kHeapRatio, now[kHeapUsed] / now[kHeapMax]);
  values.set(Signal::kCpuRatio, now[kCpuSeconds] / now[kCores]);
  values.set(Signal::kLoad, now[kLoad1]);
  values.set(Signal::kDiskRatio, now[kDiskUsed] / now[kDiskSize]);
  values.set(Signal::kReadRate, now[kReadBytes]);
  values.set(Signal::kWriteRate, now[kWrittenBytes]);
  values.set(Signal::kLag, now[kLagMessages]);
  values.set(Signal::kProduceRate, now[kProduced]);
  values.set(Signal::kConsumeRate, now[kConsumed]);
  values.set(Signal::kPartitions, now[kPartitionCount]);
  return values;
}

}  // namespace

void Meter::advance(Source& source, const Stats& stats, bool restarted, Time now) {
  const double seconds = std::chrono::duration<double>(now - source.at).count();
  Stats& counters = counters_[source.group];
  source.current = stats;
  for (std::size_t i = 0; i < kCounters; ++i) {
    if (std::isnan(stats[i])) continue;
    // The counters of a device outlive the node. The others may also fall when an index is deleted.
    const bool began_anew = restarted && i != kReadBytes && i != kWrittenBytes;
    const double grown = std::max(stats[i] - (began_anew ? 0 : source.last[i]), 0.0);
    source.current[i] = grown / seconds;
    counters[i] = add_known(counters[i], std::isnan(grown) ? 0 : grown);
  }
  source.last = stats;
  source.at = now;
  source.answered = true;
}

void Meter::add_nodes(const state::Cluster& cluster, std::span<const NodeStats> nodes, Time now) {
  std::map<std::string_view, const state::Node*> known;
  for (const state::Node& node : cluster.nodes()) known.emplace(node.name(), &node);
  std::erase_if(nodes_, [&](const auto& entry) { return !known.contains(entry.first); });
  for (auto& [name, source] : nodes_) source.answered = false;
  for (const NodeStats& told : nodes) {
    const auto found = known.find(told.name);
    if (found == known.end()) continue;
    const state::Node& node = *found->second;
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    const bool holds_data = group != nullptr && state::holds_data(*group);
    Stats stats = told.stats;
    stats[kAnswers] = 1;
    stats[kCores] = node.resources().cpus_milli() / 1000.0;
    stats[kDiskSize] = node.resources().disk_mib() * kMib;
    if (!holds_data) stats[kDiskUsed] = stats[kDiskSize] = NAN;
    Source& source = nodes_[told.name];
    source.group = node.group();
    advance(source, stats, told.uptime_s < source.uptime_s, now);
    source.uptime_s = told.uptime_s;
  }
}

void Meter::add_kafka(const std::string& group, const std::optional<Stats>& offsets, Time now) {
  Source& source = consumers_[group];
  source.group = group;
  source.answered = false;
  if (!offsets) return;
  // Offsets of other partitions are not comparable.
  if (source.last[kPartitionCount] != (*offsets)[kPartitionCount]) source.last = {};
  advance(source, *offsets, false, now);
}

void Meter::expire_kafka(Time oldest) {
  std::erase_if(consumers_, [&](const auto& entry) { return entry.second.at < oldest; });
}

GroupStats Meter::current() const {
  GroupStats groups;
  for (const auto* sources : {&nodes_, &consumers_}) {
    for (const auto& [name, source] : *sources) {
      if (source.answered) accumulate(groups[source.group], source.current);
    }
  }
  return groups;
}

GroupStats Meter::totals() const {
  GroupStats groups = current();
  for (auto& [name, stats] : groups) std::copy_n(counters_.at(name).begin(), kCounters, stats.begin());
  return groups;
}

NodeValues Meter::by_node() const {
  NodeValues nodes;
  for (const auto& [name, source] : nodes_) {
    if (source.answered) nodes.emplace(name, values_of(source.current));
  }
  return nodes;
}

Sample Meter::sample(const state::Cluster& cluster, Time now, Duration span) const {
  Sample sample{.at = now, .span = span, .is_changing = !cluster.active_operation().empty()};
  GroupStats groups = current();
  Stats total;
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (group.count() == 0) continue;
    accumulate(total, groups[group.name()]);
    sample.groups.push_back({group.name(), group.count(), values_of(groups[group.name()])});
  }
  sample.total = values_of(total);
  if (total[kAnswers] > 0) sample.health = std::max(cluster.health().status(), model::HEALTH_STATUS_UNKNOWN);
  return sample;
}

}  // namespace esaas::signals
