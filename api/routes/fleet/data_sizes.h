#pragma once
// DataSizes: how much data and how many shards clusters hold. The log does not follow that (law 7), so Elasticsearch is
// asked in the background, a few clusters at a time, and only about clusters that somebody looks at. Thread-safe.

#include <cstdint>
#include <memory>
#include <optional>

#include "reconcilers/loop/front.h"

namespace esaas::api {

/// All copies on the node, or on all nodes.
std::uint64_t data_bytes_of(const reconcile::NodeStore& store);
std::uint64_t data_bytes_of(const reconcile::Observation& seen);

struct DataSize {
  std::uint64_t bytes = 0;
  std::uint32_t active_shards = 0;
};

class DataSizes {
 public:
  explicit DataSizes(loop::Front& front);

  /// The last size that was measured. Never waits; asks again when that is old.
  std::optional<DataSize> of(const state::Cluster& cluster, Time now);

 private:
  class Measurements;
  std::shared_ptr<Measurements> measurements_;  // shared with the questions under way
};

}  // namespace esaas::api
