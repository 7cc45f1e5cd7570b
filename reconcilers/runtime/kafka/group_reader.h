#pragma once
// GroupReader: a member of a consumer group that reads in rounds, and commits only when it is told to. One thread.

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/model/kafka_cluster.h"

namespace esaas::kafka {

/// No member reads further beyond its last commit. Members of all versions rely on that, so it must never grow.
inline constexpr std::size_t kRoundRecordsMax = 20'000;

struct Record {
  std::string topic = {};
  std::int32_t partition = 0;
  std::int64_t offset = 0;
  Time at = {};  ///< Kafka's timestamp; the epoch if it has none
  std::string value = {};
  bool may_be_repeated = false;  ///< an earlier owner of the partition may have read it without committing
};

struct Round {
  std::vector<Record> records = {};  ///< without tombstones
  std::string trouble = {};          ///< the last error of the client, which recovers by itself
};

struct Subscription {
  model::KafkaCluster kafka = {};
  std::vector<std::string> topics = {};
  std::string group = {};
  std::string client = {};
};

class GroupReader {
 public:
  /// Does not wait for a broker. A new group starts at the oldest message. kUnavailable: the settings cannot be used.
  static Result<std::unique_ptr<GroupReader>> open(const Subscription& subscription);
  /// Leaves the group.
  virtual ~GroupReader() = default;

  /// What arrives within `wait`. Precondition: the round before it was committed.
  virtual Round read(std::size_t records_max, std::chrono::milliseconds wait) = 0;
  /// Records were repeats, as after a reset of the offsets: as many again may be.
  virtual void expect_more_repeats() = 0;
  /// All that was read. After an error this reader must not be used any more.
  virtual Result<void> commit() = 0;
};

}  // namespace esaas::kafka
