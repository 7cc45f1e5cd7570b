#pragma once
// Election: Kafka's group protocol chooses one of the members that stand: the one that is assigned partition 0
// of a topic. Nothing is read from it. A member that falls silent drops out after the session timeout.
//
// The result may be out of date, so it must never be the only guard of something that two must not do. One thread.

#include <chrono>
#include <memory>
#include <string>

#include "core/base/result.h"
#include "core/model/kafka_cluster.h"

namespace esaas::kafka {

class Election {
 public:
  /// Does not stand yet. kUnavailable: the settings cannot be used.
  static Result<std::unique_ptr<Election>> open(const model::KafkaCluster& kafka, const std::string& group,
                                                const std::string& topic, std::chrono::milliseconds session_timeout);
  /// Leaves the group, and waits a moment for Kafka to hear of it.
  virtual ~Election() = default;

  /// Joins or leaves as `stands` says, takes part for up to `wait`, and answers whether this member is chosen. To be
  /// called at least once in a session timeout. kUnavailable: the group refuses it; it keeps trying.
  virtual Result<bool> poll(bool stands, std::chrono::milliseconds wait) = 0;
};

}  // namespace esaas::kafka
