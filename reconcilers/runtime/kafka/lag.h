#pragma once
// LagReader: how far consumer groups are behind. It keeps one librdkafka handle for each Kafka cluster, made at the
// first read, and has a second one during a read; it joins no group and creates no topic. It blocks. Reads of different
// Kafka clusters may run at the same time.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/model/kafka_cluster.h"
#include "core/signals/log_readings.h"

namespace esaas::kafka {

/// Sums over all partitions. A partition without a commit, or with one outside of its log, counts as committed at
/// its start, where an indexer would begin.
struct Lag {
  std::uint64_t lag = 0;  ///< end_offsets - committed_offsets
  std::uint64_t end_offsets = 0;
  std::uint64_t committed_offsets = 0;
  std::vector<signals::PartitionReading> partitions = {};
  std::vector<std::string> unknown_topics = {};  ///< they add nothing
};

class LagReader {
 public:
  explicit LagReader(const std::vector<model::KafkaCluster>& kafkas);
  ~LagReader();
  LagReader(const LagReader&) = delete;
  LagReader& operator=(const LagReader&) = delete;

  /// kNotFound: no Kafka has that name, or it has none of the topics. kUnavailable: a broker refused, or did not answer
  /// within `timeout`; there is no sum over a part of the partitions.
  Result<Lag> read(std::string_view kafka, const std::string& group, const std::vector<std::string>& topics,
                   Duration timeout, Time now = {});

 private:
  class Connection;
  std::map<std::string, std::unique_ptr<Connection>, std::less<>> connections_;
};

}  // namespace esaas::kafka
