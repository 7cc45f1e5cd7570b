#include "tests/simulation/replicated/model_shared_topic.h"

#include "store/topic/messages.h"

namespace esaas::simulation {

ModelSharedTopic::ModelSharedTopic(CommonGround& ground, Machine& machine)
    : ground_(ground),
      machine_(machine),
      scope_(ground.clock, &machine.other_threads),
      reader_(ground.clock, machine.other_threads, ground.kafka, machine.kafka, Topic::kShared, 0,
              {.take = [this](const ModelKafka::Message& message) { take(message); }, .at_end = [this] { at_end(); }}) {
}

ModelKafka::Message ModelSharedTopic::encode(const store::topic::Shared& message) {
  return {.key = store::topic::key_of(message), .value = store::topic::encode_shared(message)};
}

void ModelSharedTopic::take(const ModelKafka::Message& message) {
  const store::topic::Shared shared = store::topic::decode_shared(message.value).value();
  if (shared.has_heartbeat() && !is_read_) last_words_[shared.heartbeat().controller()] = shared.heartbeat();
  if (shared.has_heartbeat() && is_read_) take(shared.heartbeat());
  if (shared.has_presence() && is_read_) succession_.take(shared.presence(), ground_.clock.now());
}

void ModelSharedTopic::take(store::topic::Heartbeat heartbeat) {
  if (ground_.flaw == Flaw::kNoWaitForLease) heartbeat.set_lease_us(heartbeat.lease_us() / 4);
  succession_.take(heartbeat, ground_.clock.now());
}

void ModelSharedTopic::at_end() {
  is_read_ = true;
  for (const auto& [name, heartbeat] : std::exchange(last_words_, {})) take(heartbeat);
  while (!awaited_.empty() && reader_.has_read(awaited_.begin()->first)) settle(awaited_.begin()->first, true);
}

void ModelSharedTopic::write(const store::topic::Shared& message, std::uint64_t epoch, Time deadline, Done done) {
  ground_.kafka.write(machine_.kafka, {.epoch = epoch, .messages = {encode(message)}, .deadline = deadline},
                      scope_.bind([this, deadline, done = std::move(done)](const Result<std::int64_t>& offset) {
                        offset ? await(*offset, deadline, done) : done(false);
                      }));
}

void ModelSharedTopic::await(std::int64_t offset, Time deadline, const Done& done) {
  if (is_read_ && reader_.has_read(offset)) return done(true);
  awaited_[offset] = {done, scope_.after(deadline - ground_.clock.now(), [this, offset] { settle(offset, false); })};
}

void ModelSharedTopic::settle(std::int64_t offset, bool is_read) {
  const auto entry = awaited_.extract(offset);
  if (entry.empty()) return;
  ground_.clock.cancel(entry.mapped().timeout);
  entry.mapped().done(is_read);
}

}  // namespace esaas::simulation
