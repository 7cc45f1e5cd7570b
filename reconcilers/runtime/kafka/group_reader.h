#pragma once
// GroupReader: a member of a consumer group that reads in rounds, keeps an account of each of its partitions, and
// commits only when it is told to. One thread.

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/model/kafka_cluster.h"
#include "reconcilers/runtime/kafka/account.h"
#include "reconcilers/runtime/kafka/record.h"

namespace esaas::kafka {

/// No member reads further beyond its last commit. Members of all versions rely on that, so it must never grow.
inline constexpr std::size_t kRoundRecordsMax = 20'000;

struct Round {
  std::vector<Record> records = {};      ///< without tombstones
  std::string trouble = {};              ///< the last error of the client, which recovers by itself
  std::vector<std::string> losses = {};  ///< sentences for the log
};

struct Subscription {
  model::KafkaCluster kafka = {};
  std::vector<std::string> topics = {};
  std::string group = {};
  std::string client = {};
  std::size_t value_bytes_max = SIZE_MAX;
  bool is_paused = false;  ///< it reads nothing, but stays a member so that Kafka keeps the offsets
};

using Accounts = std::map<PartitionName, Account>;

class GroupReader {
 public:
  /// Does not wait for a broker. A new group starts at the oldest message. `committed` outlives the readers of a
  /// process, since Kafka drops the commits of a deleted topic. kUnavailable: the settings cannot be used.
  static Result<std::unique_ptr<GroupReader>> open(const Subscription& subscription, Accounts& committed,
                                                   std::function<Time()> now);
  /// Leaves the group. After an error of any function, this reader must not be used any more.
  virtual ~GroupReader() = default;

  /// What arrives within `wait`. Precondition: the round before it was committed.
  virtual Result<Round> read(std::size_t records_max, std::chrono::milliseconds wait) = 0;
  /// Of its partitions, with all that was read. The next commit has what the caller changes.
  virtual Accounts& accounts() = 0;
  /// Records were repeats, as after a reset of the offsets: as many again may be.
  virtual void expect_more_repeats() = 0;
  /// Goes back to their first messages since then, and never forward.
  virtual Result<void> rewind(const std::vector<PartitionName>& partitions, Time since) = 0;
  /// Repeats the last commit with this reason. The next commit takes it away.
  virtual void note_stall(const std::string& why) = 0;
  /// All that was read.
  virtual Result<void> commit() = 0;
};

}  // namespace esaas::kafka
