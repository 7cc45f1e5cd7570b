#pragma once
// Topics: describes, creates and configures topics. Blocks; one thread. Errors are kUnavailable unless stated.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/model/kafka_cluster.h"
#include "reconcilers/runtime/kafka/deadline.h"

namespace esaas::kafka {

struct TopicShape {
  std::uint32_t partitions = 1;
  std::uint32_t replicas = 1;  ///< of the first partition
  std::map<std::string, std::string> settings = {};
};

/// The offsets of partition 0: of its oldest message, and after its newest.
struct Extent {
  std::int64_t begin = 0;
  std::int64_t end = 0;
};

class Topics {
 public:
  static Result<std::unique_ptr<Topics>> open(const model::KafkaCluster& kafka);
  virtual ~Topics() = default;

  /// With the brokers' defaults among the settings. Nothing: there is no such topic.
  virtual Result<std::optional<TopicShape>> describe(const std::string& topic, Deadline deadline) = 0;
  /// A topic that exists is left as it is, and is no error. kInvalidArgument: the cluster refuses such a topic.
  virtual Result<void> create(const std::string& topic, const TopicShape& shape, Deadline deadline) = 0;
  /// The topic's other settings stay. kInvalidArgument: the cluster refuses.
  virtual Result<void> configure(const std::string& topic, const std::map<std::string, std::string>& settings,
                                 Deadline deadline) = 0;
  virtual Result<Extent> extent_of(const std::string& topic, Deadline deadline) = 0;
};

}  // namespace esaas::kafka
