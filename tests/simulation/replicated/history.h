#pragma once
// History: what two controllers have done, and what must hold of it. It keeps the log that the topic stands for, from
// the batches whose last part has arrived and without a Follower, so that copies and states can be held against it. One
// thread.

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "reconcilers/loop/front.h"
#include "tests/simulation/faulty_log_writer.h"
#include "tests/simulation/hosted_controller.h"
#include "tests/simulation/replicated/machine.h"

namespace esaas::simulation {

class History {
 public:
  History(Surroundings& around, store::MemoryEventLog& log, const AppendHooks& hooks, Counts& counts)
      : around_(around), log_(log), hooks_(hooks), counts_(counts) {}

  /// A whole batch is in the topic: it follows the one before, and no key is carried out twice.
  void landed(std::uint64_t first, std::span<const std::string> records,
              const std::vector<store::IdempotencyEntry>& keys);
  /// Kafka has lost acknowledged events. From now on a batch counts only when a copy has it: a refill drops any other.
  void note_loss() {
    has_loss_ = true;
    ++losses_;
  }
  /// What the other methods call a generation. Offsets fall with a loss, and this does not.
  [[nodiscard]] std::uint64_t rank_of(std::uint64_t generation) const { return losses_ * 1'000'000 + generation; }
  /// Until a refill has ended, when the topic must hold all of the log again.
  [[nodiscard]] bool has_loss() const { return has_loss_; }
  /// The filling is the one that has a loss, or a refill has replaced it.
  [[nodiscard]] bool had_loss(std::uint64_t filling) const { return has_loss_ || filling < refilled_as_; }
  void note_refill(std::span<const ModelKafka::Message> topic, const store::topic::Gate& gate);
  /// The term of `generation` is made a controller whose lease ends as `ends_at` says, until `term_ended`.
  void term_began(std::uint64_t generation, const state::FleetState& state, std::function<Time()> ends_at);
  void term_ended(std::uint64_t generation) { leases_.erase(generation); }
  /// It performs an effect. False: a newer term has performed one before.
  bool acts(const std::string& controller, std::uint64_t generation);
  /// It tells a client this. What is accepted is in the topic; a deposed leader refuses nothing for good.
  void answered(std::uint64_t generation, const loop::Submission& submission, const Result<loop::Accepted>& answer);

  /// It is a prefix of the log.
  void check_copy(Machine& machine);
  /// If it is as far as the log, it is the ledger's fold, as the leader's is.
  void check_state(const std::string& controller, const state::FleetState& state);

  /// A copy of the log up to `seq`, which ends a batch.
  [[nodiscard]] std::unique_ptr<store::MemoryEventLog> prefix(std::uint64_t seq) const;
  [[nodiscard]] std::uint64_t last_seq() const { return log_.last_seq(); }
  /// The idempotency keys of the events from `first` to `last`, which ends a batch.
  [[nodiscard]] std::vector<store::IdempotencyEntry> keys(std::uint64_t first, std::uint64_t last) const;
  /// The end of the last batch up to `seq`.
  [[nodiscard]] std::uint64_t batch_end(std::uint64_t seq) const;

 private:
  struct Batch {
    std::vector<std::string> records;
    std::vector<store::IdempotencyEntry> keys;
  };

  void count(std::span<const std::string> records, const std::vector<store::IdempotencyEntry>& keys);

  Surroundings& around_;
  store::MemoryEventLog& log_;
  const AppendHooks& hooks_;
  Counts& counts_;
  std::map<std::uint64_t, std::vector<store::IdempotencyEntry>> batches_;  // their keys, by the last seq
  std::map<std::uint64_t, std::function<Time()>> leases_;                  // by generation
  std::map<std::string, Batch> uncounted_;                                 // by the first record
  bool has_loss_ = false;
  std::uint64_t losses_ = 0;
  std::uint64_t refilled_as_ = 0;
  std::uint64_t acting_generation_ = 0;
  std::string acting_controller_;
};

}  // namespace esaas::simulation
