#pragma once
// PartitionReader: the messages of a topic's partition 0 in order, as soon as all in-sync replicas have them, whatever
// becomes of their transaction (producer.h). It joins no group and commits nothing. One thread.

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/model/kafka_cluster.h"

namespace esaas::kafka {

struct Incoming {
  enum class Kind : std::uint8_t {
    kNothing,  ///< within the wait; the brokers may be away
    kMessage,
    kEnd,         ///< all that the partition had when reading began was given out; it may come again
    kOutOfRange,  ///< the partition does not have the offset; nothing more will come
  };
  Kind kind = Kind::kNothing;
  std::int64_t offset = 0;
  std::string_view value = {};  ///< lives until the next call
};

class PartitionReader {
 public:
  static constexpr std::int64_t kBeginning = -2;

  /// Does not wait for a broker. kUnavailable: the settings cannot be used.
  static Result<std::unique_ptr<PartitionReader>> open(const model::KafkaCluster& kafka, const std::string& topic,
                                                       std::int64_t offset);
  virtual ~PartitionReader() = default;

  virtual Incoming next(std::chrono::milliseconds wait) = 0;
};

}  // namespace esaas::kafka
