#pragma once
// Sample: a cluster's load over one interval, in total and by node group. Samples are measurements and never enter the
// log (decision 0040). Plain values.

#include <array>
#include <cmath>
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/time.h"
#include "core/model/model.pb.h"

namespace esaas::signals {

/// Stored by position: add at the end. Rates are per second, latencies in seconds, ratios 1 for 100 %.
enum class Signal : std::uint8_t {
  kNodes,      ///< that answered
  kDocuments,  ///< in all shard copies
  kStoreBytes,
  kSearchRate,  ///< queries on shards
  kSearchLatency,
  kIndexRate,  ///< documents, in all shard copies
  kIndexLatency,
  kRejectionRate,  ///< in all thread pools
  kHeapRatio,
  kCpuRatio,   ///< of the reserved CPU; above 1 where agents do not enforce it
  kLoad,       ///< of the busiest machine, over one minute
  kDiskRatio,  ///< of the volumes
  kReadRate,   ///< bytes
  kWriteRate,
  kLag,          ///< Kafka messages that are not consumed
  kProduceRate,  ///< Kafka messages
  kConsumeRate,
  kPartitions,  ///< more indexers than this stay idle
};
inline constexpr std::size_t kSignals = std::to_underlying(Signal::kPartitions) + 1;

/// A value for each signal that is known.
class Values {
 public:
  Values() { values_.fill(std::numeric_limits<double>::quiet_NaN()); }

  [[nodiscard]] std::optional<double> operator[](Signal signal) const {
    const double value = values_[std::to_underlying(signal)];
    return std::isfinite(value) ? std::optional(value) : std::nullopt;
  }
  /// A value that is not finite, such as 0 / 0, is unknown.
  void set(Signal signal, double value) { values_[std::to_underlying(signal)] = value; }

 private:
  std::array<double, kSignals> values_{};
};

struct GroupSample {
  std::string name;
  std::uint32_t count = 0;  ///< in the specification
  Values values = {};
};

struct Sample {
  Time at;          ///< the interval's end
  Duration span{};  ///< its length
  model::HealthStatus health = model::HEALTH_STATUS_UNKNOWN;
  bool is_changing = false;  ///< an operation was changing nodes
  Values total = {};
  std::vector<GroupSample> groups = {};

  /// Null when there is none.
  [[nodiscard]] const GroupSample* group(std::string_view name) const;
};

/// One sample for consecutive ones: mean values, the worst health, the last counts. Precondition: there is one.
Sample merge(std::span<const Sample> samples);

}  // namespace esaas::signals
