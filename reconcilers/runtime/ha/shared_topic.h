#pragma once
// SharedTopic: the compacted topic beside the log, as a thread of its own reads it. It holds what must not be logged
// for ever: heartbeats, presences and secrets. Thread-safe.

#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <stop_token>
#include <thread>
#include <vector>

#include "reconcilers/runtime/ha/config.h"
#include "reconcilers/runtime/ha/disposal.h"
#include "reconcilers/runtime/ha/keys.h"
#include "reconcilers/runtime/ha/rules/shared_reading.h"
#include "reconcilers/runtime/ha/topic/shared_secrets.h"
#include "reconcilers/runtime/kafka/partition_reader.h"
#include "reconcilers/runtime/kafka/producer.h"

namespace esaas::ha {

class SharedTopic {
 public:
  /// `config` outlives it. Until `start`, it knows nothing and writes nothing.
  SharedTopic(const HaConfig& config, const Keys& keys);
  ~SharedTopic();

  /// Begins to read; call once, when the topic exists. kUnavailable: Kafka's settings cannot be used.
  Result<void> start();
  /// Whether all that the topic had when reading last began has been read. kPermissionDenied: the key is not the log's.
  [[nodiscard]] Result<bool> is_read() const;
  /// Reads it again from its beginning. The gate and the testimony stay as they are until that is done.
  void read_anew();
  /// How often it has been read to its end.
  [[nodiscard]] std::uint64_t readings() const;

  /// Writes without the fence, and waits until the messages have been read back. Errors: kUnavailable.
  Result<void> write(std::span<const store::topic::Shared> messages, kafka::Deadline deadline);
  /// Calls `send`, which writes to the topic, and waits until that has been read back. Errors: kUnavailable.
  Result<void> confirm(const std::function<Result<kafka::Offsets>()>& send, kafka::Deadline deadline);

  /// Calls `function` with the SharedReading, under the lock.
  auto with_reading(const auto& function) const {
    const std::lock_guard lock(mutex_);
    return function(reading_);
  }
  /// The same with its Succession.
  auto with(const auto& function) const {
    return with_reading([&](loop::SharedReading& reading) { return function(reading.others()); });
  }
  /// As that of SharedReading.
  [[nodiscard]] Time heard_at() const;
  [[nodiscard]] store::topic::Gate gate() const;
  /// "controller NAME", whose `esaas log move` last set the gate.
  [[nodiscard]] std::string mover() const;
  /// By how much this machine's wall clock was ahead of the leader's; nothing when none was heard in the last 30 s.
  [[nodiscard]] std::optional<Duration> clock_skew() const;
  /// Those that came since the last call.
  std::vector<store::topic::TokenUse> take_token_uses();

  [[nodiscard]] store::topic::SharedSecrets& secrets() { return secrets_; }
  /// Secrets may be changed while `lease_holds` says so; null: never.
  void let_change_secrets(std::function<bool()> lease_holds);

 private:
  void run(const std::stop_token& stop);
  void open_reader_if_wanted();
  void take(const kafka::Incoming& incoming);
  void note_skew(const store::topic::Heartbeat& heartbeat, Time now);
  Result<void> publish_secrets(std::span<const store::topic::Shared> messages);

  const HaConfig& config_;
  const std::string topic_;
  store::topic::SharedSecrets secrets_;
  Disposal disposal_;                               // the thread's
  std::unique_ptr<kafka::PartitionReader> reader_;  // the thread's

  mutable std::mutex mutex_;
  std::condition_variable advanced_;
  std::shared_ptr<kafka::Producer> producer_;
  mutable loop::SharedReading reading_;
  std::optional<Error> failure_;
  Time heartbeat_at_{};
  std::optional<std::pair<Time, Duration>> skew_;
  std::vector<store::topic::TokenUse> token_uses_;
  std::function<bool()> lease_holds_;

  std::jthread thread_;  // last: it uses the rest
};

}  // namespace esaas::ha
