#include "tests/simulation/replicated/term_writer.h"

#include <algorithm>

#include "core/base/assert.h"
#include "reconcilers/runtime/ha/topic/messages.h"

namespace esaas::simulation {

TermWriter::TermWriter(CommonGround& ground, Machine& machine, ModelTerm& term, Hooks hooks)
    : ground_(ground),
      machine_(machine),
      copy_(*machine.disk.copy),
      term_(term),
      hooks_(std::move(hooks)),
      scope_(ground.clock, &machine.other_threads),
      log_(copy_, *this) {}

Result<void> TermWriter::submit(store::Batch part, Done done) {
  ESAAS_ASSERT(!done_, "one part at a time");
  part_ = std::move(part);
  done_ = std::move(done);
  scope_.after(ground_.appends.delay(), [this] { set_out(); });
  return {};
}

/// Half of the batches go in small slices, since no real one here is large enough to have parts.
ModelKafka::Write TermWriter::write_of(std::span<const std::string> records, const store::Batch& batch) {
  const std::uint64_t first = batch.events.front().seq();
  sent_ = store::topic::encode_batch(first, records, batch.idempotency);
  const std::size_t slice = sent_.front().size() / ground_.prng.between(2, 4);
  ModelKafka::Write write{.fate = std::exchange(ground_.fate_of_next_batch, std::nullopt)};
  const bool is_sliced = write.fate == Fate::kCutShort || ground_.prng.chance(1, 2);
  for (std::string& value : is_sliced ? store::topic::encode_batch(first, records, batch.idempotency, slice) : sent_) {
    write.messages.push_back({.value = std::move(value)});
  }
  write.landed = [&history = ground_.history, first, kept = std::vector(records.begin(), records.end()),
                  keys = batch.idempotency] { history.landed(first, kept, keys); };
  return write;
}

void TermWriter::set_out() {
  std::optional<ModelKafka::Write> write;
  // A refusal here leaves the copy as it is.
  const auto refused = copy_.append_replicated(part_, [&](auto records, const store::Batch& batch) -> Result<void> {
    write = write_of(records, batch);
    return fail(ErrorCode::kUnavailable, "not yet");
  });
  if (!write) return ground_.around.journal.violate("the copy refuses a batch: " + refused.error().detail);
  const AppendFault fault = ground_.appends.fault(part_);
  if (fault == AppendFault::kCrashBefore) hooks_.crash();  // its first part is on its way all the same
  if (fault == AppendFault::kCrashAfter) {
    write->landed = [landed = std::move(write->landed), crash = scope_.bind([this] { hooks_.crash(); })] {
      landed();
      crash();
    };
  }
  was_sent_after_loss_ = ground_.history.has_loss();
  term_.send(std::move(*write), scope_.bind([this](const Result<std::int64_t>& outcome) { finish(outcome); }));
  hooks_.sending();
}

void TermWriter::finish(const Result<std::int64_t>& outcome) {
  outcome_ = outcome;
  const Result<void> appended = log_.append(std::move(part_));
  ground_.history.check_copy(machine_);
  if (appended && was_sent_after_loss_ && ground_.history.has_loss()) {
    ground_.around.journal.violate(machine_.name + " acknowledges events behind some that Kafka has lost");
  }
  std::exchange(done_, nullptr)(appended ? Result<std::uint64_t>(log_.last_seq()) : std::unexpected(appended.error()));
}

Result<std::int64_t> TermWriter::send(std::span<const std::string> messages) {
  if (!std::ranges::equal(messages, sent_))
    ground_.around.journal.violate("the copy takes another batch than was sent");
  return outcome_;
}

}  // namespace esaas::simulation
