#include "api/ha/shared_topic.h"

#include <utility>

#include "api/ha/steady_time.h"
#include "api/ha/topic_setup.h"
#include "reconcilers/loop/owed_answers.h"
#include "store/topic/messages.h"

namespace esaas::api::ha {
namespace {

using store::topic::Shared;

constexpr std::chrono::milliseconds kReadWait{100};
constexpr Duration kSkewRemembered = std::chrono::seconds{30};
constexpr std::size_t kTokenUsesMax = 1'024;
/// A start may erase thousands of secrets at once.
constexpr std::chrono::milliseconds kWaitPerSecret{1};

}  // namespace

SharedTopic::SharedTopic(const config::HaConfig& config, const Keys& keys)
    : config_(config),
      topic_(shared_topic_of(config)),
      secrets_(keys.secrets, [this](std::span<const Shared> messages) { return publish_secrets(messages); }) {}

Result<void> SharedTopic::start() {
  ESAAS_TRY(reader_, kafka::PartitionReader::open(config_.kafka, topic_, kafka::PartitionReader::kBeginning));
  ESAAS_TRY(auto producer, kafka::Producer::open(config_.kafka, {topic_}, ""));
  const std::lock_guard lock(mutex_);
  producer_ = std::move(producer);
  thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
  return {};
}

void SharedTopic::run(const std::stop_token& stop) {
  while (!stop.stop_requested()) {
    const kafka::Incoming incoming = reader_->next(kReadWait);
    if (incoming.kind == kafka::Incoming::Kind::kNothing) continue;
    take(incoming);
    advanced_.notify_all();
  }
}

void SharedTopic::take(const kafka::Incoming& incoming) {
  const auto message = store::topic::decode_shared(incoming.value);
  const Result<void> opened = message && message->has_secret() ? secrets_.take(message->secret()) : Result<void>();
  const Time now = steady_now();
  const std::lock_guard lock(mutex_);
  if (!opened) failure_ = {opened.error().code, opened.error().detail + " than the one in ha.key_file", "ha.key_file"};
  if (incoming.kind == kafka::Incoming::Kind::kOutOfRange) {
    failure_ = {ErrorCode::kDataLoss, "topic " + topic_ + " was truncated or replaced"};
  } else if (incoming.kind == kafka::Incoming::Kind::kEnd) {
    is_read_ = true;
    // Nothing tells how old they are, so each counts as new: a lease is never taken for shorter than it is.
    for (const auto& [generation, heartbeat] : std::exchange(last_words_, {})) succession_.take(heartbeat, now);
  } else {
    next_offset_ = incoming.offset + 1;
  }
  if (!message) return;
  if (message->has_gate()) gate_ = message->gate();
  if (message->has_heartbeat()) take(message->heartbeat(), now);
  if (!is_read_) return;  // what is still true is said again
  if (message->has_presence()) succession_.take(message->presence(), now);
  if (message->has_token_use() && lease_holds_ && token_uses_.size() < kTokenUsesMax)
    token_uses_.push_back(message->token_use());
}

void SharedTopic::take(const store::topic::Heartbeat& heartbeat, Time now) {
  if (!is_read_) {
    last_words_[heartbeat.generation()] = heartbeat;
    return;
  }
  succession_.take(heartbeat, now);
  // Only a heartbeat that comes at the leader's own pace is known not to have waited in a buffer.
  const Duration gap = now - std::exchange(heartbeat_at_, now);
  const Duration lease{heartbeat.lease_us()};
  if (gap > lease / 16 && gap < lease) skew_ = {now, wall_now() - from_us(heartbeat.wall_at_us())};
}

Result<bool> SharedTopic::is_read() const {
  const std::lock_guard lock(mutex_);
  if (failure_) return std::unexpected(*failure_);
  return is_read_;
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
  ESAAS_TRY(const kafka::Offsets offsets, producer->send(topic_, outgoing, deadline));
  return await(offsets.last, deadline);
}

Result<void> SharedTopic::await(std::int64_t offset, kafka::Deadline deadline) {
  std::unique_lock lock(mutex_);
  if (advanced_.wait_until(lock, deadline, [&] { return is_read_ && next_offset_ > offset; })) return {};
  return fail(ErrorCode::kUnavailable, "cannot read topic " + topic_ + " in time");
}

store::topic::Gate::State SharedTopic::gate() const {
  const std::lock_guard lock(mutex_);
  return gate_.state();
}

std::string SharedTopic::mover() const {
  const std::lock_guard lock(mutex_);
  return gate_.controller().empty() ? "a controller" : "controller " + gate_.controller();
}

bool SharedTopic::was_moved_by(std::string_view controller) const {
  const std::lock_guard lock(mutex_);
  return gate_.controller() == controller;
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

}  // namespace esaas::api::ha
