#pragma once
// TopicWatch: a thread that looks for what a reader at the end of the log would never notice: a topic that was deleted
// or given unsafe settings, and a log that was cut at either end. Thread-safe.

#include <atomic>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <thread>

#include "reconcilers/runtime/ha/disposal.h"
#include "reconcilers/runtime/ha/shared_topic.h"
#include "reconcilers/runtime/kafka/topics.h"

namespace esaas::ha {

class TopicWatch {
 public:
  /// The references outlive it.
  TopicWatch(const HaConfig& config, SharedTopic& shared) : config_(config), shared_(shared) {}

  /// Call once, when `shared` has been started.
  void start(std::unique_ptr<kafka::Topics> topics);
  /// From now on a topic without events has lost them.
  void expect_events() { expects_events_ = true; }

  /// What was wrong with this filling when Kafka answered last; empty: nothing.
  [[nodiscard]] std::string fault(std::uint64_t filling) const;

 private:
  void run(const std::stop_token& stop);
  /// Errors: kUnavailable.
  Result<std::string> look(const store::topic::Gate& gate, const std::stop_token& stop);
  Result<bool> has_first_event(const store::topic::Gate& gate, const std::stop_token& stop);

  const HaConfig& config_;
  SharedTopic& shared_;
  std::atomic<bool> expects_events_ = false;
  mutable std::mutex mutex_;
  std::string fault_;
  std::uint64_t filling_ = 0;

  // The thread's own.
  std::unique_ptr<kafka::Topics> topics_;
  std::optional<std::pair<std::uint64_t, std::int64_t>> whole_from_;  // a filling, and an offset
  std::int64_t end_ = 0;
  std::uint64_t end_filling_ = 0;
  int shorter_looks_ = 0;
  Disposal disposal_;
  std::jthread thread_;
};

}  // namespace esaas::ha
