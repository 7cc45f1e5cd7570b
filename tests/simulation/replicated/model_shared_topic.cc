#include "tests/simulation/replicated/model_shared_topic.h"

#include "reconcilers/runtime/ha/topic/messages.h"

namespace esaas::simulation {

ModelSharedTopic::ModelSharedTopic(CommonGround& ground, Machine& machine)
    : ground_(ground), machine_(machine), scope_(ground.clock, &machine.other_threads) {
  open_reader();
}

void ModelSharedTopic::open_reader() {
  const auto out_of_range = [this] {
    reading_.read_anew();
    open_reader_if_wanted();
  };
  reader_.emplace(ground_.clock, machine_.other_threads, ground_.kafka, machine_.kafka, Topic::kShared, 0,
                  TopicReader::Hooks{[this](const ModelKafka::Message& message) { take(message); },
                                     [this] { at_end(); }, out_of_range});
}

/// In a step of its own, since the reader that it replaces may be the caller.
void ModelSharedTopic::open_reader_if_wanted() {
  if (!reading_.wants_reader()) return;
  scope_.after(Duration{0}, [this] {
    if (!reading_.wants_reader()) return;
    open_reader();
    reading_.begin();
  });
}

void ModelSharedTopic::note_heard(Time sent_at) {
  reading_.note_heard(sent_at);
  open_reader_if_wanted();
}

ModelKafka::Message ModelSharedTopic::encode(const store::topic::Shared& message) {
  return {.key = store::topic::key_of(message), .value = store::topic::encode_shared(message)};
}

void ModelSharedTopic::take(const ModelKafka::Message& message) {
  auto shared = store::topic::decode_shared(message.value);
  if (ground_.flaw == Flaw::kNoWaitForLease && shared && shared->has_heartbeat()) {
    shared->mutable_heartbeat()->set_lease_us(shared->heartbeat().lease_us() / 4);
  }
  reading_.take(message.offset, shared, ground_.clock.now());
}

void ModelSharedTopic::at_end() {
  reading_.take_end(ground_.clock.now());
  for (const auto& one : std::exchange(awaited_, {})) {
    if (!one->done) continue;
    if (!reading_.has_read(one->offset)) {
      awaited_.push_back(one);
      continue;
    }
    ground_.clock.cancel(one->timeout);
    std::exchange(one->done, nullptr)(true);
  }
}

void ModelSharedTopic::write(const store::topic::Shared& message, std::uint64_t epoch, Time deadline, Done done) {
  const auto written = [this, before = reading_.mark(), deadline,
                        done = std::move(done)](const Result<std::int64_t>& offset) {
    if (!offset) return done(false);
    reading_.note_written(before, *offset);
    open_reader_if_wanted();
    await(*offset, deadline, done);
  };
  ground_.kafka.write(machine_.kafka, {.epoch = epoch, .messages = {encode(message)}, .deadline = deadline},
                      scope_.bind(written));
}

void ModelSharedTopic::await(std::int64_t offset, Time deadline, const Done& done) {
  if (reading_.has_read(offset)) return done(true);
  const auto one = awaited_.emplace_back(std::make_shared<Awaited>(Awaited{.offset = offset, .done = done}));
  one->timeout = scope_.after(deadline - ground_.clock.now(), [one] {
    if (one->done) std::exchange(one->done, nullptr)(false);
  });
}

}  // namespace esaas::simulation
