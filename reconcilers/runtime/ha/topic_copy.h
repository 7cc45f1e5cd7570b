#pragma once
// TopicCopy: keeps a local log a copy of the topic in Kafka. It remembers in a file where in the topic the copy ends,
// so that a start reads only what is new. One thread.

#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>
#include <utility>

#include "reconcilers/runtime/ha/config.h"
#include "reconcilers/runtime/ha/disposal.h"
#include "reconcilers/runtime/ha/topic/copy_reading.h"
#include "reconcilers/runtime/kafka/partition_reader.h"
#include "store/log/rocksdb_event_log.h"

namespace esaas::ha {

class TopicCopy final : public store::topic::CopyReading {
 public:
  /// The references outlive it. `position_file` empty: it reads from the beginning and saves nothing.
  TopicCopy(const HaConfig& config, store::DurableLog& log, std::filesystem::path position_file);
  ~TopicCopy() override { pause(); }

  /// Whether the file says that a log is a copy of this topic.
  static bool is_marked(const HaConfig& config, const std::filesystem::path& position_file);

  /// Waits up to `wait` for a message, then takes what is there, for a moment at most. Errors: those of
  /// Follower::take, which repeat; kUnavailable: Kafka's settings cannot be used.
  Result<void> follow(std::chrono::milliseconds wait);
  /// Syncs the log and writes the file, if there is anything new of an adopted filling. Errors: kInternal.
  Result<void> save_position();

 private:
  void close_reader() override;

  const HaConfig& config_;
  store::DurableLog& durable_;
  const std::filesystem::path position_file_;
  std::optional<std::pair<std::uint64_t, std::uint64_t>> saved_;  // a filling, and an event
  Disposal disposal_;
  std::unique_ptr<kafka::PartitionReader> reader_;
};

}  // namespace esaas::ha
