#include "tests/simulation/replicated/model_kafka.h"

#include <algorithm>
#include <set>

namespace esaas::simulation {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr Duration kReconnect = milliseconds{200};
/// For so long after its deadline a write may still be in some buffer.
constexpr Duration kLingers = seconds{10};
constexpr std::size_t kCompactedAt = 256;

}  // namespace

/// A write on its way; without messages it is a fence.
struct ModelKafka::Flight {
  const KafkaClient& client;
  std::uint64_t process = 0;
  std::uint64_t number = 0;
  Write write;
  Done done;  ///< null once it was called
  test::SimulationClock::Ticket timeout = {};
  Time lost_at = {};
  std::size_t arriving = 0;  ///< so many of its messages at most
  std::size_t arrived = 0;
  std::int64_t first_offset = 0;
  std::int64_t last_offset = 0;
};

bool ModelKafka::is_reached_by(const KafkaClient& client) const {
  return clock_.now() >= std::max(down_until_, client.cut_until);
}

void ModelKafka::watch(Topic topic, std::weak_ptr<std::function<void()>> grown) {
  auto& watchers = partitions_[std::to_underlying(topic)].watchers;
  std::erase_if(watchers, [](const auto& watcher) { return watcher.expired(); });
  watchers.push_back(std::move(grown));
}

Duration ModelKafka::latency() { return prng_.between(Duration{300}, milliseconds{3}); }

Duration ModelKafka::fetch_time(const KafkaClient& client) {
  if (clock_.now() < client.lags_until)
    return std::min(prng_.between(seconds{1}, seconds{8}), client.lags_until - clock_.now());
  return rough_ && prng_.chance(1, 20) ? prng_.between(milliseconds{20}, milliseconds{300}) : latency();
}

/// The shared topic has many more writes than the log.
Fate ModelKafka::choose_fate(Topic topic) {
  if (!rough_ || !prng_.chance(1, topic == Topic::kLog ? 40 : 150)) return Fate::kPlain;
  return static_cast<Fate>(prng_.between(std::to_underlying(Fate::kSlow), std::to_underlying(Fate::kLate)));
}

void ModelKafka::fence(const KafkaClient& client, Time deadline, Done done) {
  send(client, {.topic = Topic::kLog, .deadline = deadline}, std::move(done),
       prng_.between(milliseconds{20}, milliseconds{1'100}));
}

void ModelKafka::write(const KafkaClient& client, Write write, Done done) {
  send(client, std::move(write), std::move(done), latency());
}

void ModelKafka::send(const KafkaClient& client, Write write, Done done, Duration takes) {
  if (!write.fate) write.fate = choose_fate(write.topic);
  const Fate fate = *write.fate;
  const Time deadline = write.deadline;
  const auto flight = std::make_shared<Flight>(Flight{.client = client,
                                                      .process = client.process,
                                                      .number = ++writes_,
                                                      .write = std::move(write),
                                                      .done = std::move(done)});
  flight->arriving = std::max<std::size_t>(flight->write.messages.size(), 1);
  flight->lost_at = deadline + (fate == Fate::kLate || prng_.chance(1, 2) ? kLingers : Duration{0});
  flight->timeout = clock_.at(deadline, [this, flight] { give_up(*flight); });
  if (fate != Fate::kPlain) upset_at_ = clock_.now();
  if (fate == Fate::kSlow) takes += prng_.between(milliseconds{100}, seconds{3});
  if (fate == Fate::kLate) takes += deadline - clock_.now() + prng_.between(Duration{0}, seconds{2});
  if (fate == Fate::kCutShort) flight->arriving = prng_.below(flight->arriving);
  if (flight->arriving > 0) clock_.after(takes, [this, flight] { advance(flight); });
}

void ModelKafka::give_up(Flight& flight) {
  if (flight.write.topic == Topic::kLog && flight.process == flight.client.process) ++counts_["write_timed_out"];
  std::exchange(flight.done, nullptr)(fail(ErrorCode::kUnavailable, "Kafka did not answer in time"));
}

/// The first message has left the process with the call; the others need it running.
void ModelKafka::advance(const std::shared_ptr<Flight>& flight) {
  const bool needs_process = flight->arrived > 0;
  if (clock_.now() > flight->lost_at || (needs_process && flight->process != flight->client.process)) return;
  // Brokers that start from old disks have nothing in their buffers: only a writer that still waits sends again.
  if (flight->number <= writes_before_loss_ && (!flight->done || flight->process != flight->client.process)) return;
  if (!is_reached_by(flight->client) || (needs_process && flight->client.is_paused)) {
    clock_.after(kReconnect, [this, flight] { advance(flight); });
    return;
  }
  if (flight->write.epoch != 0 && flight->write.epoch != epoch_ && fences_) {
    ++counts_["write_fenced"];
    return answer(flight, fail(ErrorCode::kUnavailable, "another producer has fenced this one"));
  }
  if (!flight->done) upset_at_ = clock_.now();
  if (!flight->write.messages.empty()) return arrive(flight);
  // The markers of the transaction that is aborted.
  for (Partition& one : partitions_) ++one.next_offset;
  answer(flight, static_cast<std::int64_t>(++epoch_));
}

void ModelKafka::arrive(const std::shared_ptr<Flight>& flight) {
  Write& write = flight->write;
  if (write.epoch == 0) {
    // A producer's writes keep their order. One with an epoch ends with the first that fails.
    std::uint64_t& newest = newest_unfenced_[&flight->client];
    if (newest > flight->number) return;
    newest = flight->number;
  }
  const std::int64_t offset = append(write.topic, std::move(write.messages[flight->arrived]));
  if (flight->arrived++ == 0) flight->first_offset = offset;
  if (flight->arrived > 1 && offset <= flight->last_offset) {
    return answer(flight, fail(ErrorCode::kUnavailable, "the topic has gone back within a write"));
  }
  flight->last_offset = offset;
  if (flight->arrived < flight->arriving) clock_.after(latency(), [this, flight] { advance(flight); });
  if (flight->arrived < write.messages.size()) return;
  if (!flight->done && write.topic == Topic::kLog) ++counts_["write_arrived_late"];
  if (write.landed) write.landed();
  answer(flight, flight->first_offset);
}

void ModelKafka::answer(const std::shared_ptr<Flight>& flight, Result<std::int64_t> outcome) {
  if (flight->write.fate == Fate::kUnacknowledged) return;
  clock_.after(is_reached_by(flight->client) ? latency() : kReconnect, [this, flight, outcome = std::move(outcome)] {
    if (!flight->done) return;
    if (!is_reached_by(flight->client)) return answer(flight, outcome);
    clock_.cancel(flight->timeout);
    std::exchange(flight->done, nullptr)(outcome);
  });
}

std::int64_t ModelKafka::append(Topic topic, Message message) {
  Partition& one = partitions_[std::to_underlying(topic)];
  // The marker of a transaction that was renewed.
  if (!std::exchange(one.has_gone_back, false) && prng_.chance(1, 16)) ++one.next_offset;
  const std::int64_t offset = message.offset = one.next_offset++;
  one.messages.push_back(std::move(message));
  if (topic == Topic::kShared && one.messages.size() >= kCompactedAt) compact(one.messages);
  wake_watchers(one);
  return offset;
}

void ModelKafka::wake_watchers(const Partition& partition) {
  for (const auto& watcher : partition.watchers) {
    if (const auto grown = watcher.lock()) (*grown)();
  }
}

ModelKafka::Disks ModelKafka::copy_disks() const {
  return {.messages = {messages(Topic::kLog), messages(Topic::kShared)},
          .ends = {end(Topic::kLog), end(Topic::kShared)},
          .epoch = epoch_};
}

void ModelKafka::go_back(const Disks& disks, bool only_the_log) {
  writes_before_loss_ = writes_;
  if (!only_the_log) epoch_ = disks.epoch;
  for (std::size_t index = 0; index < (only_the_log ? 1 : partitions_.size()); ++index) {
    Partition& one = partitions_[index];
    one.messages = disks.messages[index];
    one.next_offset = disks.ends[index];
    one.has_gone_back = true;
    wake_watchers(one);
  }
}

/// Of the older half only the last message of each key stays.
void ModelKafka::compact(std::vector<Message>& messages) {
  std::set<std::string> later;
  for (std::size_t index = messages.size() / 2; index-- > 0;) {
    if (!later.insert(messages[index].key).second) messages[index].key.clear();
  }
  std::erase_if(messages, [](const Message& message) { return message.key.empty(); });
}

}  // namespace esaas::simulation
