#include "tests/simulation/replicated/model_refill.h"

#include "reconcilers/runtime/ha/rules/loss_judge.h"
#include "reconcilers/runtime/ha/rules/refill_rules.h"
#include "reconcilers/runtime/ha/topic/messages.h"

namespace esaas::simulation {
namespace {

constexpr Duration kLookEvery = std::chrono::milliseconds{100};
constexpr Duration kPatience = std::chrono::seconds{30};

std::unexpected<Error> try_again(const std::string& why) { return fail(ErrorCode::kUnavailable, why); }

}  // namespace

ModelRefill::ModelRefill(CommonGround& ground, Machine& machine, ModelSharedTopic& shared)
    : ground_(ground),
      machine_(machine),
      shared_(shared),
      scope_(ground.clock, &machine.other_threads),
      gate_(shared.reading().gate()),
      filling_(gate_.refill().filling()),
      term_(ground, machine, shared, [] {}) {
  if (machine.disk.copy->last_seq() < gate_.refill().copy().seq()) {
    outcome_ = fail(ErrorCode::kConflict, machine.name + " no longer has the copy for which it was chosen");
    return;
  }
  term_.claim([this](bool has_claimed) {
    if (!has_claimed) {
      outcome_ = try_again("it could not claim");
      return;
    }
    last_offset_ = term_.claim_offset();
    when([this] { return term_.is_alone(); }, [this] { read([this] { compare(); }); }, ground_.clock.now() + kPatience);
  });
}

void ModelRefill::when(std::function<bool()> is_so, std::function<void()> then, Time deadline) {
  if (is_so()) return then();
  if (ground_.clock.now() > deadline) return end(try_again("Kafka does not answer"));
  scope_.after(kLookEvery, [=, this] { when(is_so, then, deadline); });
}

void ModelRefill::read(std::function<void()> then) {
  copy_.emplace(ground_, machine_, std::nullopt, [] {});
  copy_->join(gate_);
  const auto is_done = [this] {
    copy_->follow();
    return copy_->failure() || (copy_->has_caught_up() && copy_->has_read(last_offset_));
  };
  when(is_done, std::move(then), ground_.clock.now() + kPatience);
}

void ModelRefill::compare() {
  copy_->pause();
  const auto held = loop::events_held(*copy_, gate_);
  if (!held) return end(std::unexpected(held.error()));
  const std::string lost = loop::lost_events(shared_.reading(), 0, machine_.disk.copy->last_seq());
  if (!lost.empty()) return end(fail(ErrorCode::kConflict, lost));
  gate_ = loop::refilled_gate(gate_, !*held);
  send(*held);
}

void ModelRefill::send(std::optional<std::uint64_t> held) {
  store::MemoryEventLog& log = *machine_.disk.copy;
  const std::uint64_t first = held.value_or(0) + 1;
  if (first > log.last_seq()) return read([this] { verify(); });
  ModelKafka::Write write;
  if (!held) write.messages.push_back({.value = store::topic::encode_claim(machine_.name, filling_)});
  std::vector<std::string> records;
  for (std::uint64_t seq = first; seq <= log.last_seq(); ++seq) records.push_back(log.stored_bytes(seq));
  for (std::string& value : store::topic::encode_batch(first, records, ground_.history.keys(first, log.last_seq()))) {
    write.messages.push_back({.value = std::move(value)});
  }
  const std::int64_t more = std::ssize(write.messages) - 1;
  term_.send(std::move(write), [this, more](const Result<std::int64_t>& offset) {
    if (!offset) return end(std::unexpected(offset.error()));
    last_offset_ = *offset + more;
    read([this] { verify(); });
  });
}

void ModelRefill::verify() {
  copy_->pause();
  if (copy_->failure()) return end(std::unexpected(*copy_->failure()));
  if (const auto fits = copy_->follower().check_end(); !fits) return end(std::unexpected(fits.error()));
  if (shared_.reading().gate().refill().filling() != filling_) return end(try_again("another refill was asked for"));
  store::topic::Shared message;
  *message.mutable_gate() = gate_;
  shared_.write(message, 0, ground_.clock.now() + kPatience, scope_.bind([this](bool is_written) {
    end(is_written ? Outcome(copy_->follower().position()) : try_again("it could not open the gate"));
  }));
}

void ModelRefill::end(Outcome outcome) {
  term_.resign("`esaas log refill` ran", scope_.bind([this, outcome = std::move(outcome)] { outcome_ = outcome; }));
}

}  // namespace esaas::simulation
