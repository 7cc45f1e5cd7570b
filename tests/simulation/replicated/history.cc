#include "tests/simulation/replicated/history.h"

#include <fmt/format.h>

#include "core/base/assert.h"
#include "reconcilers/loop/owed_answers.h"
#include "reconcilers/runtime/ha/topic/follower.h"

namespace esaas::simulation {

void History::landed(std::uint64_t first, std::span<const std::string> records,
                     const std::vector<store::IdempotencyEntry>& keys) {
  if (losses_ == 0) return count(records, keys);
  if (first <= log_.last_seq()) return around_.journal.violate(fmt::format("event number {} is used twice", first));
  uncounted_[records.front()] = {{records.begin(), records.end()}, keys};
}

void History::note_refill(std::span<const ModelKafka::Message> topic, const store::topic::Gate& gate) {
  has_loss_ = false;
  refilled_as_ = gate.filling();
  ++counts_[gate.beginning() == gate.filling() ? "refilled_anew" : "refilled"];
  store::MemoryEventLog read;
  store::topic::Follower follower(read, gate.beginning());
  for (const ModelKafka::Message& message : topic) {
    const Result<void> taken = follower.take(message.offset, message.value);
    if (!taken) return around_.journal.violate("the refilled topic cannot be read: " + taken.error().detail);
  }
  const std::uint64_t last = log_.last_seq();
  if (read.last_seq() >= last && read.stored_bytes(last) == log_.stored_bytes(last)) return;
  around_.journal.violate(
      fmt::format("the refilled topic has {} events and not the {} of the log", read.last_seq(), last));
}

void History::count(std::span<const std::string> records, const std::vector<store::IdempotencyEntry>& keys) {
  for (const store::IdempotencyEntry& entry : keys) {
    if (log_.find_idempotency(entry.key).value()) around_.journal.violate(entry.key + " is carried out twice");
  }
  const std::uint64_t before = log_.last_seq();
  if (const auto appended = log_.append_records(records, keys); !appended) {
    return around_.journal.violate(fmt::format("the topic forks after event {}: {}", before, appended.error().detail));
  }
  batches_[log_.last_seq()] = keys;
  for (std::uint64_t seq = before + 1; seq <= log_.last_seq(); ++seq) {
    const event::Event event = log_.read_one(seq).value();
    hooks_.durable(event);
    around_.ledger.take(event);
  }
}

void History::term_began(std::uint64_t generation, const state::FleetState& state, std::function<Time()> ends_at) {
  leases_[generation] = std::move(ends_at);
  // One that was fenced while it waited may be behind, and will never write.
  check_state("a new leader", state);
}

bool History::acts(const std::string& controller, std::uint64_t generation) {
  if (generation < acting_generation_) {
    around_.journal.violate(fmt::format("{} performs an effect after its successor has", controller));
    return false;
  }
  if (std::exchange(acting_generation_, generation) == generation) return true;
  ++counts_["terms"];
  if (!acting_controller_.empty() && acting_controller_ != controller) ++counts_["failovers"];
  acting_controller_ = controller;
  for (const auto& [earlier, ends_at] : leases_) {
    if (earlier < generation && around_.clock.now() < ends_at()) {
      around_.journal.violate(controller + " acts while the lease of an earlier term holds");
    }
  }
  return true;
}

void History::answered(std::uint64_t generation, const loop::Submission& submission,
                       const Result<loop::Accepted>& answer) {
  const std::string& key = submission.idempotency_key;
  if (answer) {
    const auto entry = log_.find_idempotency(submission.caller.tenant + "/" + key).value();
    if (!entry || entry->seq != answer->seq) around_.journal.violate(key + " is acknowledged and not in the topic");
    if (answer->replayed) ++counts_["answers_replayed"];
  } else if (answer.error().rule == loop::outcome_unknown().rule) {
    ++counts_["outcomes_unknown"];
  } else if (generation < acting_generation_ && answer.error().code != ErrorCode::kUnavailable) {
    around_.journal.violate(fmt::format("a deposed leader refuses {}: {}", key, answer.error().detail));
  }
}

void History::check_copy(Machine& machine) {
  Disk& disk = machine.disk;
  while (disk.copy && disk.compared_seq < disk.copy->last_seq()) {
    const std::uint64_t seq = ++disk.compared_seq;
    if (seq == log_.last_seq() + 1) {
      if (const auto batch = uncounted_.extract(disk.copy->stored_bytes(seq)))
        count(batch.mapped().records, batch.mapped().keys);
    }
    if (seq <= log_.last_seq() && disk.copy->stored_bytes(seq) == log_.stored_bytes(seq)) continue;
    around_.journal.violate(fmt::format("event {} in the copy of {} is not the topic's", seq, machine.name));
  }
}

void History::check_state(const std::string& controller, const state::FleetState& state) {
  const state::FleetState& folded = around_.ledger.state();
  if (state.seq() != folded.seq()) return;
  ++counts_["states_compared"];
  if (state::encode(state) == state::encode(folded)) return;
  around_.journal.violate(
      fmt::format("the state of {} at event {} is not the fold of the topic", controller, state.seq()));
}

std::unique_ptr<store::MemoryEventLog> History::prefix(std::uint64_t seq) const {
  auto copy = std::make_unique<store::MemoryEventLog>();
  for (const auto& [last, keys] : batches_) {
    if (last > seq) break;
    std::vector<std::string> records;
    for (std::uint64_t next = copy->last_seq() + 1; next <= last; ++next) records.push_back(log_.stored_bytes(next));
    const auto appended = copy->append_records(records, keys);
    ESAAS_ASSERT(appended.has_value(), "the log took the same batches");
  }
  return copy;
}

std::vector<store::IdempotencyEntry> History::keys(std::uint64_t first, std::uint64_t last) const {
  std::vector<store::IdempotencyEntry> found;
  for (auto batch = batches_.lower_bound(first); batch != batches_.upper_bound(last); ++batch) {
    found.insert(found.end(), batch->second.begin(), batch->second.end());
  }
  return found;
}

std::uint64_t History::batch_end(std::uint64_t seq) const {
  const auto after = batches_.upper_bound(seq);
  return after == batches_.begin() ? 0 : std::prev(after)->first;
}

}  // namespace esaas::simulation
