#pragma once
// What the monitor has read of a cluster's indexers and saved queries. Plain values.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/model/lost_range.h"

namespace esaas::signals {

/// Numbers of offsets. Of one partition they add up to its end.
struct OffsetCounts {
  std::int64_t earlier = 0;  ///< before the account began
  std::int64_t indexed = 0;
  std::int64_t rejected = 0;
  std::int64_t skipped = 0;
  std::int64_t lost = 0;
  std::int64_t waiting = 0;

  OffsetCounts& operator+=(const OffsetCounts& other) {
    for (const auto count : {&OffsetCounts::earlier, &OffsetCounts::indexed, &OffsetCounts::rejected,
                             &OffsetCounts::skipped, &OffsetCounts::lost, &OffsetCounts::waiting})
      this->*count += other.*count;
    return *this;
  }
};

struct PartitionReading {
  std::string topic = {};
  std::int32_t partition = 0;
  std::int64_t end = 0;
  OffsetCounts counts = {};
  std::int64_t rewound = 0;  ///< counted offsets that are to be read again
  bool is_replaying = false;
  std::vector<model::LostRange> losses = {};            ///< the newest, oldest first
  std::vector<model::LostRange> committed_losses = {};  ///< without what the indexer has yet to find
  Time rejected_at = {};
  std::string rejected_as = {};
  std::string stall = {};
};

struct IndexerReading {
  Time read_at = {};  ///< the epoch: Kafka has not answered yet
  std::vector<PartitionReading> partitions = {};
  std::vector<std::string> unknown_topics = {};
  std::uint64_t committed = 0;           ///< the sum of the offsets
  std::optional<Time> still_since = {};  ///< messages have waited, and no offset has moved
  std::string trouble = {};              ///< why the last read has failed; the rest is of the one before it

  [[nodiscard]] OffsetCounts total() const {
    OffsetCounts sum;
    for (const PartitionReading& one : partitions) sum += one.counts;
    return sum;
  }
};

struct LogReadings {
  std::map<std::string, std::shared_ptr<const IndexerReading>, std::less<>> indexers = {};  ///< by group
  /// By the name of a saved query. An error, with a sentence: the cluster answers, but the query cannot be counted.
  std::map<std::string, Result<std::int64_t>, std::less<>> matches = {};
};

}  // namespace esaas::signals
