#pragma once
// The peers of the log in Kafka: librdkafka alone, and the same behind HTTP.

#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>

#include "reconcilers/runtime/kafka/handle.h"

namespace esaas::bench {

/// With the settings of the controller's producer. One thread sends, and one polls.
class BareProducer {
 public:
  static constexpr const char* kTopic = "bare";
  using Acknowledged = std::function<void()>;

  /// The records are sent in turn, and outlive it.
  explicit BareProducer(std::span<const std::string> records) : records_(records) {}

  Result<void> open(const model::KafkaCluster& cluster);
  /// `then` is borrowed until `poll` calls it.
  void send(Acknowledged& then);
  /// Waits up to 100 ms for acknowledgements.
  void poll();

 private:
  std::span<const std::string> records_;
  std::string last_error_;
  kafka::Handle handle_;
  std::uint64_t sent_ = 0;
};

/// Reads a request, sends one record, and answers when Kafka has acknowledged it. It neither routes nor checks
/// anything. Destroy it when all requests are answered.
class BareServer {
 public:
  explicit BareServer(BareProducer& producer);
  ~BareServer();

  [[nodiscard]] std::uint16_t port() const;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace esaas::bench
