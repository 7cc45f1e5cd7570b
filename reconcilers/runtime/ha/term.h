#pragma once
// Term: the time in which one process is the only writer of the log's topic. It begins with a claim, which fences every
// earlier writer, and lasts while Kafka acknowledges its heartbeats. Any failed write ends it: whether that write is in
// the topic, only a reader behind the next claim can know. Thread-safe.

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <thread>

#include "reconcilers/runtime/ha/rules/lease.h"
#include "reconcilers/runtime/ha/shared_topic.h"
#include "reconcilers/runtime/ha/topic/topic_log.h"
#include "reconcilers/runtime/kafka/producer.h"

namespace esaas::ha {

/// The producer that `Term::claim` takes. It fences nobody yet, so it can be connected beforehand.
Result<std::unique_ptr<kafka::Producer>> open_fenced_producer(const HaConfig& config);

class Term final : public store::topic::Writer {
 public:
  /// The references outlive the term. Its heartbeats tell how far `copy` is.
  Term(const HaConfig& config, SharedTopic& shared, const store::EventLog& copy,
       std::unique_ptr<kafka::Producer> producer);
  Term(const Term&) = delete;
  Term& operator=(const Term&) = delete;
  ~Term() override;

  /// Fences, writes the claim and the first heartbeat, and reads the shared topic up to that. What the log has before
  /// claim_offset() is then final. Call once; the other methods need its success. Errors: kUnavailable.
  Result<void> claim();
  [[nodiscard]] std::int64_t claim_offset() const { return claim_offset_; }
  [[nodiscard]] std::uint64_t generation() const { return static_cast<std::uint64_t>(claim_offset_) + 1; }
  /// Whether the leases of all earlier writers are over. Nothing may be done in the world before.
  [[nodiscard]] bool is_alone() const;

  [[nodiscard]] bool holds();
  /// Why it no longer holds.
  [[nodiscard]] std::string why_ended() const;
  /// One call at a time.
  Result<std::int64_t> send(std::span<const std::string> messages) override;

  /// From now on the term also ends when the copy does not take a sent batch within a lease. A leader whose disk hangs
  /// would otherwise keep its lease for ever.
  void watch_copy() { watches_copy_ = true; }
  void set_handovers(std::uint32_t handovers) { handovers_ = handovers; }
  /// Ends the term and tells the others that they need not wait. Only when nothing acts under it any more.
  void resign(const std::string& why);

 private:
  [[nodiscard]] loop::TermName name() const { return {filling_, generation(), config_.name}; }
  [[nodiscard]] store::topic::Shared heartbeat() const;
  Result<kafka::Offsets> send_heartbeat(kafka::Deadline deadline);
  void beat(const std::stop_token& stop);
  [[nodiscard]] kafka::Deadline lease_deadline() const;
  void end(const Error& why);
  [[nodiscard]] bool is_copy_stuck() const;
  void stop_beating();

  const HaConfig& config_;
  SharedTopic& shared_;
  const store::EventLog& copy_;
  const std::unique_ptr<kafka::Producer> producer_;
  std::int64_t claim_offset_ = 0;
  std::int64_t last_offset_ = 0;
  std::uint64_t filling_ = 0;
  std::optional<loop::Lease> lease_;
  std::atomic<std::uint32_t> handovers_ = 0;
  std::atomic<bool> watches_copy_ = false;
  mutable std::mutex mutex_;
  std::optional<Error> failure_;
  std::optional<std::pair<std::uint64_t, Time>> last_send_;  // where the copy ended, and when Kafka acknowledged
  std::jthread thread_;
};

}  // namespace esaas::ha
