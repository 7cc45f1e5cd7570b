#include "tests/simulation/replicated/model_term.h"

#include <algorithm>

#include "reconcilers/runtime/ha/topic/messages.h"

namespace esaas::simulation {
namespace {

constexpr Duration kClaimTimeout = std::chrono::seconds{5};
constexpr Duration kResignTimeout = std::chrono::milliseconds{500};
constexpr int kHeartbeatsPerLease = 8;

}  // namespace

ModelTerm::ModelTerm(CommonGround& ground, Machine& machine, ModelSharedTopic& shared, std::function<void()> ended)
    : ground_(ground),
      machine_(machine),
      shared_(shared),
      ended_(std::move(ended)),
      scope_(ground.clock, &machine.other_threads) {}

void ModelTerm::claim(std::function<void(bool)> done) {
  claimed_ = std::move(done);
  const auto fenced = [this](const Result<std::int64_t>& epoch) {
    if (!epoch) return claimed_(false);
    epoch_ = static_cast<std::uint64_t>(*epoch);
    write_claim();
  };
  ground_.kafka.fence(machine_.kafka, ground_.clock.now() + kClaimTimeout, scope_.bind(fenced));
}

void ModelTerm::write_claim() {
  const auto written = [this](const Result<std::int64_t>& offset) {
    if (!offset) return claimed_(false);
    claim_offset_ = last_offset_ = *offset;
    rank_ = ground_.history.rank_of(generation());
    filling_ = shared_.reading().gate().filling();
    write_first_heartbeat();
  };
  ground_.kafka.write(machine_.kafka,
                      {.topic = Topic::kLog,
                       .epoch = epoch_,
                       .messages = {{.value = store::topic::encode_claim(machine_.name)}},
                       .deadline = ground_.clock.now() + kClaimTimeout},
                      scope_.bind(written));
}

void ModelTerm::write_first_heartbeat() {
  lease_.emplace(kLease, ground_.clock.now());
  shared_.write(heartbeat(), epoch_, ends_at(), scope_.bind([this](bool is_read) {
    if (is_read) beat_later();
    claimed_(is_read);
  }));
}  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): it misses the destructor of std::function

bool ModelTerm::is_alone() const { return !shared_.others().may_another_act(ground_.clock.now(), name()); }

void ModelTerm::end() {
  lease_->end();
  ended_();
}

void ModelTerm::send(ModelKafka::Write write, const ModelKafka::Done& done) {
  if (!holds()) return done(fail(ErrorCode::kUnavailable, "the lease is over"));
  write.topic = Topic::kLog;
  write.epoch = epoch_;
  write.deadline = ends_at();
  const auto sent = [this, done, more = std::ssize(write.messages) - 1](Result<std::int64_t> offset) {
    if (offset && *offset <= std::exchange(last_offset_, *offset + more) && ground_.flaw != Flaw::kTrustsKafka) {
      offset = fail(ErrorCode::kUnavailable, "the topic has gone back to an earlier offset");
    }
    if (!offset) end();
    done(offset);
  };
  ground_.kafka.write(machine_.kafka, std::move(write), scope_.bind(sent));
}  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): it misses the destructor of std::function

store::topic::Shared ModelTerm::heartbeat() const {
  store::topic::Shared message;
  store::topic::Heartbeat& heartbeat = *message.mutable_heartbeat();
  heartbeat.set_generation(generation());
  heartbeat.set_controller(machine_.name);
  heartbeat.set_lease_us(kLease.count());
  if (watches_copy_) heartbeat.set_seq(machine_.disk.copy->last_seq());
  heartbeat.set_wall_at_us(to_us(ground_.clock.now()));
  heartbeat.set_filling(filling_);
  heartbeat.set_handovers(handovers_);
  return message;
}

/// The program's main thread would see the end of the lease within a tick, also between two beats.
void ModelTerm::beat_later() {
  if (!holds()) return end();
  scope_.after(std::min(kLease / kHeartbeatsPerLease, ends_at() - ground_.clock.now()), [this] { beat(); });
}

void ModelTerm::beat() {
  if (!holds()) return end();
  const auto acknowledged = [this, sent_at = ground_.clock.now()](const Result<std::int64_t>& offset) {
    if (!offset) return end();
    lease_->renew(sent_at);
    beat_later();
  };
  ground_.kafka.write(machine_.kafka,
                      {.epoch = epoch_, .messages = {ModelSharedTopic::encode(heartbeat())}, .deadline = ends_at()},
                      scope_.bind(acknowledged));
}

void ModelTerm::resign(const std::string& why, const std::function<void()>& done) {
  shared_.others().end(name());
  lease_->end();
  store::topic::Shared last = heartbeat();
  last.mutable_heartbeat()->set_resigns(true);
  last.mutable_heartbeat()->set_why(why);
  shared_.write(last, 0, ground_.clock.now() + kResignTimeout, [done](bool) { done(); });
}  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): it misses the destructor of std::function

}  // namespace esaas::simulation
