#pragma once
// Meter: turns the statistics of one cluster's nodes and indexers into totals by group, and into samples. Pure;
// thread-compatible.

#include <array>
#include <map>
#include <optional>
#include <span>
#include <string>

#include "core/signals/sample.h"
#include "core/state/state.pb.h"

namespace esaas::signals {

/// Counters come first, then gauges that add up, then gauges of which the highest counts.
enum Stat : std::uint8_t {
  kSearches,
  kSearchSeconds,
  kIndexed,
  kIndexSeconds,
  kSearchRejections,
  kWriteRejections,
  kGetRejections,
  kOtherRejections,
  kCpuSeconds,
  kReadBytes,
  kWrittenBytes,
  kProduced,
  kConsumed,
  kAnswers,
  kDocuments,
  kStoreBytes,
  kHeapUsed,
  kHeapMax,
  kCores,
  kDiskUsed,
  kDiskSize,
  kLagMessages,
  kPartitionCount,
  kLoad1,
  kFileSystemRatio,
};
inline constexpr std::size_t kCounters = kAnswers;
inline constexpr std::size_t kStats = kFileSystemRatio + 1;

/// NaN is unknown, and makes whatever is computed from it unknown.
struct Stats : std::array<double, kStats> {
  Stats() : array{} { fill(std::numeric_limits<double>::quiet_NaN()); }
};
using GroupStats = std::map<std::string, Stats, std::less<>>;
using NodeValues = std::map<std::string, Values, std::less<>>;

struct NodeStats {
  std::string name;
  double uptime_s = 0;
  Stats stats = {};
};

class Meter {
 public:
  /// Takes what the nodes said; none if the cluster did not answer.
  void add_nodes(const state::Cluster& cluster, std::span<const NodeStats> nodes, Time now);
  /// Takes the offsets of a group of indexers; nothing if Kafka did not answer.
  void add_kafka(const std::string& group, const std::optional<Stats>& offsets, Time now);
  /// Forgets the offsets that were read before `oldest`.
  void expire_kafka(Time oldest);

  /// Of the groups that answered last time. Counters only grow, whatever happens to nodes.
  [[nodiscard]] GroupStats totals() const;
  /// Of each node that answered last time, by its name.
  [[nodiscard]] NodeValues by_node() const;
  [[nodiscard]] Sample sample(const state::Cluster& cluster, Time now, Duration span) const;

 private:
  /// A node, or a consumer group.
  struct Source {
    std::string group;
    Time at;
    double uptime_s = 0;
    bool answered = false;
    Stats last = {};
    Stats current = {};  ///< gauges, and the rates of counters
  };
  void advance(Source& source, const Stats& stats, bool restarted, Time now);
  [[nodiscard]] GroupStats current() const;

  std::map<std::string, Source> nodes_;
  std::map<std::string, Source> consumers_;
  GroupStats counters_;
};

}  // namespace esaas::signals
