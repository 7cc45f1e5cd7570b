#pragma once
// Follower: makes a local copy of the log from the messages of its topic. What the copy has already is compared, the
// rest is appended. Messages may be repeated, as mirrors do. It does no I/O of its own, so the simulation runs it too.
// One thread, the copy's only appender.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "reconcilers/runtime/ha/topic/topic.pb.h"
#include "store/log/record_log.h"

namespace esaas::store::topic {

// The rules of a follower's kDataLoss.
/// The copy has events that the topic does not have.
inline constexpr std::string_view kCopyDiverged = "copy_diverged";
/// The copy's first event is not the topic's.
inline constexpr std::string_view kOtherLog = "other_log";
/// The topic lacks events: before the offset that reading began at, or for good.
inline constexpr std::string_view kTopicHasGap = "topic_has_gap";

class Follower {
 public:
  /// Reading may begin at any Position of this copy, or at the start of the topic with the gate's `beginning`. `copy`
  /// outlives the follower.
  explicit Follower(RecordLog& copy, std::uint64_t beginning = 0) : copy_(copy), awaited_beginning_(beginning) {}

  /// Takes the next message. Errors: kDataLoss with a rule above, kUnsupportedVersion (a newer program wrote it), and
  /// the copy's. After an error the follower is of no further use.
  Result<void> take(std::int64_t offset, std::string_view bytes);

  /// For whoever knows that nothing more is in the topic, having read its own claim: kCopyDiverged if the copy is
  /// longer.
  [[nodiscard]] Result<void> check_end() const;

  /// The first event that was read; 0 before any.
  [[nodiscard]] std::uint64_t first_seq() const { return first_seq_; }
  /// The newest event of the topic that was read; 0 before any.
  [[nodiscard]] std::uint64_t topic_seq() const { return position_ ? position_->seq() : 0; }
  /// Of the newest whole batch. Its topic is not set.
  [[nodiscard]] const std::optional<Position>& position() const { return position_; }
  /// Messages that no controller wrote; they are skipped.
  [[nodiscard]] std::uint64_t foreign_messages() const { return foreign_messages_; }

 private:
  /// The parts of one batch so far.
  struct Gathered {
    std::int64_t offset = 0;
    std::uint64_t first_seq = 0;
    std::uint32_t parts = 0;
    std::string bytes;
  };

  Result<void> take_part(std::int64_t offset, const Part& part);
  Result<void> apply(const Gathered& gathered);
  [[nodiscard]] Result<bool> has(std::uint64_t seq, const std::string& record) const;
  [[nodiscard]] Result<void> check_follows(std::uint64_t seq, const std::string& record) const;
  Result<void> append(const Records& batch, std::span<const std::string> records);

  RecordLog& copy_;
  std::uint64_t awaited_beginning_;
  std::uint64_t first_seq_ = 0;
  std::optional<Gathered> gathered_;
  std::optional<Position> position_;
  std::uint64_t foreign_messages_ = 0;
};

}  // namespace esaas::store::topic
