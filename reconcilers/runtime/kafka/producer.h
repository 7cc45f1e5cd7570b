#pragma once
// Producer: writes to partition 0 of topics with acks=all, and waits for the acknowledgement. Thread-safe: one call
// runs at a time.
//
// With a transactional id it is a fence. `fence` makes Kafka refuse every earlier producer of that id, and opens one
// transaction that is there for the fence alone: a message is durable when it is acknowledged, and readers take it
// without waiting for a commit. A transaction for each write would cost 50 ms instead of 1.

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/model/kafka_cluster.h"
#include "reconcilers/runtime/kafka/deadline.h"

namespace esaas::kafka {

struct Outgoing {
  std::string_view key;  ///< empty: none
  std::string_view value;
};

struct Offsets {
  std::int64_t first = 0;
  std::int64_t last = 0;
};

/// All errors are kUnavailable. After one, a producer with a transactional id is of no further use.
class Producer {
 public:
  /// For these topics. Fences nobody yet. Without a transactional id, messages may be repeated.
  static Result<std::unique_ptr<Producer>> open(const model::KafkaCluster& kafka,
                                                const std::vector<std::string>& topics,
                                                const std::string& transactional_id);
  virtual ~Producer() = default;

  /// When it returns, nothing of an earlier producer will reach a topic.
  virtual Result<void> fence(Deadline deadline) = 0;
  /// Commits the transaction and opens the next: brokers abort one after 10 minutes, and compact nothing behind it.
  virtual Result<void> renew_transaction(Deadline deadline) = 0;
  /// After an error the messages may be there or not.
  virtual Result<Offsets> send(const std::string& topic, std::span<const Outgoing> messages, Deadline deadline) = 0;
};

}  // namespace esaas::kafka
