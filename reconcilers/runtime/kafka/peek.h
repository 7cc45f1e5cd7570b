#pragma once
// Reads a few messages outside of any consumer group, over connections of its own. Blocks; thread-safe.

#include <map>
#include <vector>

#include "core/base/result.h"
#include "core/model/kafka_cluster.h"
#include "reconcilers/runtime/kafka/deadline.h"
#include "reconcilers/runtime/kafka/record.h"

namespace esaas::kafka {

struct Peek {
  std::map<PartitionName, std::int64_t> offsets;  ///< where to begin
  std::size_t count = 1;                          ///< of each partition
  std::size_t value_bytes_max = 0;
};

/// A partition that has not answered by the deadline is missing. One that lacks its offset has no records.
Result<std::map<PartitionName, std::vector<Record>>> peek(const model::KafkaCluster& kafka, const Peek& wanted,
                                                          Deadline deadline);

/// The newest ones, oldest first. kNotFound: there is no such topic.
Result<std::vector<Record>> last_messages(const model::KafkaCluster& kafka, const std::string& topic, std::size_t count,
                                          Deadline deadline);

}  // namespace esaas::kafka
