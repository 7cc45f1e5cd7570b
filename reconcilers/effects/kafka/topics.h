#pragma once
// Topics: describes and creates topics. Blocks; one thread. All errors are kUnavailable, but for those of `create`.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/model/kafka_cluster.h"
#include "reconcilers/effects/kafka/deadline.h"

namespace esaas::kafka {

struct TopicShape {
  std::uint32_t partitions = 1;
  std::uint32_t replicas = 1;  ///< of the first partition
  std::map<std::string, std::string> settings = {};
};

class Topics {
 public:
  static Result<std::unique_ptr<Topics>> open(const model::KafkaCluster& kafka);
  virtual ~Topics() = default;

  /// With the brokers' defaults among the settings. Nothing: there is no such topic.
  virtual Result<std::optional<TopicShape>> describe(const std::string& topic, Deadline deadline) = 0;
  /// A topic that exists is left as it is, and is no error. kInvalidArgument: the cluster refuses such a topic.
  virtual Result<void> create(const std::string& topic, const TopicShape& shape, Deadline deadline) = 0;
};

}  // namespace esaas::kafka
