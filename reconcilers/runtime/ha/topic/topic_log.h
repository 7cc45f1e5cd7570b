#pragma once
// TopicLog: the event log of a leader whose truth is a topic. An append is durable when the topic has acknowledged it,
// and only then reaches the local copy, from which everything is read. So a copy is never ahead of its topic.
//
// Thread-safety and promises: those of EventLog. One TopicLog serves one term: a failed send poisons it.

#include <cstdint>
#include <mutex>
#include <optional>
#include <span>
#include <string>

#include "reconcilers/runtime/ha/topic/topic.pb.h"
#include "store/log/record_log.h"

namespace esaas::store::topic {

/// The fenced way into the log topic.
class Writer {
 public:
  virtual ~Writer() = default;
  /// Blocks until all messages are acknowledged, and answers the offset of the first. After an error any prefix of them
  /// may be in the topic, or still arrive until the next writer has claimed it.
  virtual Result<std::int64_t> send(std::span<const std::string> messages) = 0;
};

class TopicLog final : public EventLog {
 public:
  /// `copy` holds all of the topic up to the writer's claim. Both outlive this.
  TopicLog(RecordLog& copy, Writer& writer) : copy_(copy), writer_(writer) {}

  Result<void> append(Batch batch) override;
  /// Of the newest batch that the copy has taken; nothing before the first. Its topic is not set.
  [[nodiscard]] std::optional<Position> position() const;

  [[nodiscard]] std::uint64_t last_seq() const override { return copy_.last_seq(); }
  [[nodiscard]] std::int64_t last_time_at_us() const override { return copy_.last_time_at_us(); }
  [[nodiscard]] Result<std::optional<IdempotencyEntry>> find_idempotency(std::string_view key) const override {
    return copy_.find_idempotency(key);
  }
  [[nodiscard]] Result<std::unique_ptr<Cursor>> read(std::uint64_t from_seq, ReadOptions options = {}) const override {
    return copy_.read(from_seq, options);
  }
  [[nodiscard]] Result<event::Event> read_one(std::uint64_t seq) const override;
  [[nodiscard]] Result<Hash> hash_of(std::uint64_t seq) const override { return copy_.hash_of(seq); }
  [[nodiscard]] Result<std::vector<std::uint64_t>> read_index(const IndexQuery& query) const override {
    return copy_.read_index(query);
  }
  [[nodiscard]] std::uint64_t events_to_index() const override { return copy_.events_to_index(); }
  [[nodiscard]] Tail& tail() override { return copy_.tail(); }

 private:
  RecordLog& copy_;
  Writer& writer_;
  std::optional<Error> poison_;
  mutable std::mutex mutex_;
  std::optional<Position> position_;
};

}  // namespace esaas::store::topic
