#pragma once
// ModelTerm: stands where ha::Term stands in the program, with a callback wherever that blocks: the fence, the claim,
// and the heartbeats that renew the real Lease. Any failed write ends it. One thread.

#include <functional>
#include <optional>
#include <string>

#include "reconcilers/runtime/ha/rules/lease.h"
#include "tests/simulation/replicated/model_shared_topic.h"

namespace esaas::simulation {

class ModelTerm {
 public:
  /// `ended` is told when the lease is found to be over. The references outlive the term.
  ModelTerm(CommonGround& ground, Machine& machine, ModelSharedTopic& shared, std::function<void()> ended);

  /// Call once; the other methods need its success.
  void claim(std::function<void(bool)> done);
  [[nodiscard]] std::int64_t claim_offset() const { return claim_offset_; }
  [[nodiscard]] std::uint64_t generation() const { return static_cast<std::uint64_t>(claim_offset_) + 1; }
  /// Grows from term to term.
  [[nodiscard]] std::uint64_t rank() const { return rank_; }
  [[nodiscard]] bool is_alone() const;
  [[nodiscard]] bool holds() { return lease_->holds(ground_.clock.now()); }
  [[nodiscard]] Time ends_at() const { return lease_->ends_at(); }

  /// To the log's topic, with this term's epoch and by the end of its lease.
  void send(ModelKafka::Write write, const ModelKafka::Done& done);
  /// From now on its heartbeats tell how far the copy is.
  void watch_copy() { watches_copy_ = true; }
  void set_handovers(std::uint32_t handovers) { handovers_ = handovers; }
  /// Only when nothing acts under it any more.
  void resign(const std::string& why, const std::function<void()>& done);

 private:
  [[nodiscard]] loop::TermName name() const { return {filling_, generation(), machine_.name}; }
  void write_claim();
  void write_first_heartbeat();
  [[nodiscard]] store::topic::Shared heartbeat() const;
  void beat_later();
  void beat();
  void end();

  CommonGround& ground_;
  Machine& machine_;
  ModelSharedTopic& shared_;
  const std::function<void()> ended_;
  const Scope scope_;
  std::function<void(bool)> claimed_;
  std::uint64_t epoch_ = 0;
  std::int64_t claim_offset_ = 0;
  std::int64_t last_offset_ = 0;
  std::uint64_t rank_ = 0;
  std::uint64_t filling_ = 0;
  bool watches_copy_ = false;
  std::optional<loop::Lease> lease_;
  std::uint32_t handovers_ = 0;
};

}  // namespace esaas::simulation
