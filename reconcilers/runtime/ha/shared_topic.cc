#include "reconcilers/runtime/ha/shared_topic.h"

#include <utility>

#include "reconcilers/loop/owed_answers.h"
#include "reconcilers/runtime/ha/steady_time.h"
#include "reconcilers/runtime/ha/topic/messages.h"
#include "reconcilers/runtime/ha/topic_setup.h"
#include "store/os/worker.h"

namespace esaas::ha {
namespace {

using store::topic::Shared;

constexpr std::chrono::milliseconds kReadWait{100};
constexpr Duration kSkewRemembered = std::chrono::seconds{30};
constexpr std::size_t kTokenUsesMax = 1'024;
/// A start may erase thousands of secrets at once.
constexpr std::chrono::milliseconds kWaitPerSecret{1};

}  // namespace

SharedTopic::SharedTopic(const HaConfig& config, const Keys& keys)
    : config_(config),
      topic_(shared_topic_of(config)),
      secrets_(keys.secrets, [this](std::span<const Shared> messages) { return publish_secrets(messages); }) {}

SharedTopic::~SharedTopic() {
  thread_ = {};
  disposal_.take(std::move(reader_));
}

Result<void> SharedTopic::start() {
  ESAAS_TRY(reader_, kafka::PartitionReader::open(config_.kafka, topic_, kafka::PartitionReader::kBeginning));
  ESAAS_TRY(auto producer, kafka::Producer::open(config_.kafka, {topic_}, ""));
  const std::lock_guard lock(mutex_);
  producer_ = std::move(producer);
  thread_ = store::start_thread("ha-shared", [this](const std::stop_token& stop) { run(stop); });
  return {};
}

void SharedTopic::run(const std::stop_token& stop) {
  while (!stop.stop_requested()) {
    open_reader_if_wanted();
    const kafka::Incoming incoming = reader_->next(kReadWait);
    if (incoming.kind == kafka::Incoming::Kind::kNothing) continue;
    take(incoming);
    advanced_.notify_all();
  }
}

void SharedTopic::open_reader_if_wanted() {
  std::unique_lock lock(mutex_);
  if (!reading_.wants_reader()) return;
  lock.unlock();
  auto reader = kafka::PartitionReader::open(config_.kafka, topic_, kafka::PartitionReader::kBeginning);
  if (!reader) return;  // a file of its settings is being replaced; the next turn tries again
  disposal_.take(std::exchange(reader_, std::move(*reader)));
  secrets_.doubt();
  lock.lock();
  reading_.begin();
}

void SharedTopic::read_anew() {
  const std::lock_guard lock(mutex_);
  reading_.read_anew();
}

void SharedTopic::take(const kafka::Incoming& incoming) {
  const auto message = store::topic::decode_shared(incoming.value);
  const Result<void> opened = message && message->has_secret() ? secrets_.take(message->secret()) : Result<void>();
  const Time now = steady_now();
  const std::lock_guard lock(mutex_);
  if (!opened) failure_ = {opened.error().code, opened.error().detail + " than the one in ha.key_file", "ha.key_file"};
  if (incoming.kind == kafka::Incoming::Kind::kOutOfRange) return reading_.read_anew();
  if (incoming.kind == kafka::Incoming::Kind::kEnd) return reading_.take_end(now);
  reading_.take(incoming.offset, message, now);
  if (!message || !reading_.is_read()) return;
  if (message->has_heartbeat()) note_skew(message->heartbeat(), now);
  if (message->has_token_use() && lease_holds_ && token_uses_.size() < kTokenUsesMax)
    token_uses_.push_back(message->token_use());
}

void SharedTopic::note_skew(const store::topic::Heartbeat& heartbeat, Time now) {
  // Only a heartbeat that comes at the leader's own pace is known not to have waited in a buffer.
  const Duration gap = now - std::exchange(heartbeat_at_, now);
  const Duration lease{heartbeat.lease_us()};
  if (gap > lease / 16 && gap < lease) skew_ = {now, wall_now() - from_us(heartbeat.wall_at_us())};
}

Result<bool> SharedTopic::is_read() const {
  const std::lock_guard lock(mutex_);
  if (failure_) return std::unexpected(*failure_);
  return reading_.is_read();
}

std::uint64_t SharedTopic::readings() const {
  const std::lock_guard lock(mutex_);
  return reading_.readings();
}

Time SharedTopic::heard_at() const {
  const std::lock_guard lock(mutex_);
  return reading_.heard_at();
}

Result<void> SharedTopic::write(std::span<const Shared> messages, kafka::Deadline deadline) {
  std::unique_lock lock(mutex_);
  const auto producer = producer_;
  lock.unlock();
  if (producer == nullptr) return fail(ErrorCode::kUnavailable, "Kafka has not been reached yet");
  std::vector<std::pair<std::string, std::string>> encoded;
  encoded.reserve(messages.size());
  std::vector<kafka::Outgoing> outgoing;
  for (const Shared& message : messages) {
    const auto& [key, value] =
        encoded.emplace_back(store::topic::key_of(message), store::topic::encode_shared(message));
    outgoing.push_back({key, value});
  }
  return confirm([&] { return producer->send(topic_, outgoing, deadline); }, deadline);
}

Result<void> SharedTopic::confirm(const std::function<Result<kafka::Offsets>()>& send, kafka::Deadline deadline) {
  std::unique_lock lock(mutex_);
  const loop::SharedReading::Mark before = reading_.mark();
  lock.unlock();
  ESAAS_TRY(const kafka::Offsets offsets, send());
  lock.lock();
  reading_.note_written(before, offsets.first);
  if (advanced_.wait_until(lock, deadline, [&] { return reading_.has_read(offsets.last); })) return {};
  return fail(ErrorCode::kUnavailable, "cannot read topic " + topic_ + " in time");
}

store::topic::Gate SharedTopic::gate() const {
  const std::lock_guard lock(mutex_);
  return reading_.gate();
}

std::string SharedTopic::mover() const {
  const std::string name = gate().controller();
  return name.empty() ? "a controller" : "controller " + name;
}

std::optional<Duration> SharedTopic::clock_skew() const {
  const std::lock_guard lock(mutex_);
  if (!skew_ || steady_now() - skew_->first > kSkewRemembered) return std::nullopt;
  return skew_->second;
}

std::vector<store::topic::TokenUse> SharedTopic::take_token_uses() {
  const std::lock_guard lock(mutex_);
  return std::exchange(token_uses_, {});
}

void SharedTopic::let_change_secrets(std::function<bool()> lease_holds) {
  const std::lock_guard lock(mutex_);
  lease_holds_ = std::move(lease_holds);
}

Result<void> SharedTopic::publish_secrets(std::span<const Shared> messages) {
  {
    const std::lock_guard lock(mutex_);
    if (!lease_holds_ || !lease_holds_()) return std::unexpected(loop::no_leader());
  }
  return write(messages, kafka::within(config_.lease + kWaitPerSecret * static_cast<std::int64_t>(messages.size())));
}

}  // namespace esaas::ha
