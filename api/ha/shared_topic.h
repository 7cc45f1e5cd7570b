#pragma once
// SharedTopic: the compacted topic beside the log, as a thread of its own reads it. It holds what must not be logged
// for ever: heartbeats, presences and secrets. Thread-safe.

#include <condition_variable>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <stop_token>
#include <thread>
#include <vector>

#include "api/config/config.h"
#include "api/ha/keys.h"
#include "reconcilers/effects/kafka/partition_reader.h"
#include "reconcilers/effects/kafka/producer.h"
#include "reconcilers/loop/standby/succession.h"
#include "store/topic/shared_secrets.h"

namespace esaas::api::ha {

class SharedTopic {
 public:
  /// `config` outlives it. Until `start`, it knows nothing and writes nothing.
  SharedTopic(const config::HaConfig& config, const Keys& keys);

  /// Begins to read; call once, when the topic exists. kUnavailable: Kafka's settings cannot be used.
  Result<void> start();
  /// Whether all that the topic had at the start has been read. kPermissionDenied: the key is not the log's.
  [[nodiscard]] Result<bool> is_read() const;

  /// Writes without the fence, and waits until the messages have been read back. Errors: kUnavailable.
  Result<void> write(std::span<const store::topic::Shared> messages, kafka::Deadline deadline);
  /// Waits until the message at this offset has been read. Errors: kUnavailable.
  Result<void> await(std::int64_t offset, kafka::Deadline deadline);

  /// Calls `function` with the Succession, under the lock.
  auto with(const auto& function) const {
    const std::lock_guard lock(mutex_);
    return function(succession_);
  }
  [[nodiscard]] store::topic::Gate::State gate() const;
  /// "controller NAME", whose `esaas log move` last set the gate.
  [[nodiscard]] std::string mover() const;
  [[nodiscard]] bool was_moved_by(std::string_view controller) const;
  /// By how much this machine's wall clock was ahead of the leader's; nothing when none was heard in the last 30 s.
  [[nodiscard]] std::optional<Duration> clock_skew() const;
  /// Those that came since the last call.
  std::vector<store::topic::TokenUse> take_token_uses();

  [[nodiscard]] store::topic::SharedSecrets& secrets() { return secrets_; }
  /// Secrets may be changed while `lease_holds` says so; null: never.
  void let_change_secrets(std::function<bool()> lease_holds);

 private:
  void run(const std::stop_token& stop);
  void take(const kafka::Incoming& incoming);
  void take(const store::topic::Heartbeat& heartbeat, Time now);
  Result<void> publish_secrets(std::span<const store::topic::Shared> messages);

  const config::HaConfig& config_;
  const std::string topic_;
  store::topic::SharedSecrets secrets_;
  std::unique_ptr<kafka::PartitionReader> reader_;  // the thread's

  mutable std::mutex mutex_;
  std::condition_variable advanced_;
  std::shared_ptr<kafka::Producer> producer_;
  mutable loop::Succession succession_;
  std::int64_t next_offset_ = 0;
  bool is_read_ = false;
  std::optional<Error> failure_;
  std::map<std::uint64_t, store::topic::Heartbeat> last_words_;  // by generation, until all is read
  store::topic::Gate gate_;
  Time heartbeat_at_{};
  std::optional<std::pair<Time, Duration>> skew_;
  std::vector<store::topic::TokenUse> token_uses_;
  std::function<bool()> lease_holds_;

  std::jthread thread_;  // last: it uses the rest
};

}  // namespace esaas::api::ha
