#pragma once
// CopyReading: how a local log stands to the topic that it is a copy of. Its position is a hint: what is found there is
// compared with the copy, and if it does not fit, the topic is read from its beginning. A subclass brings the reader.
// One thread.

#include <cstdint>
#include <optional>
#include <string_view>

#include "core/base/time.h"
#include "reconcilers/runtime/ha/topic/follower.h"

namespace esaas::store::topic {

class CopyReading {
 public:
  /// `log` outlives it. `saved`: where the log was last known to end in this topic.
  CopyReading(RecordLog& log, const std::optional<Position>& saved);
  CopyReading(const CopyReading&) = delete;
  CopyReading& operator=(const CopyReading&) = delete;
  virtual ~CopyReading() = default;

  /// Says which filling the topic has. Reading begins anew when that is another one than before.
  void join(const Gate& gate);
  [[nodiscard]] const Gate& joined() const { return gate_; }
  /// For a log that ends where the topic does: it is a copy of this filling from now on.
  void adopt() { filling_ = gate_.filling(); }
  /// The filling of which the log is a copy; nothing: it is not known to have come from this topic.
  [[nodiscard]] const std::optional<std::uint64_t>& filling() const { return filling_; }
  /// Adopts the filling if the copy fits, and notes since when it is too long. To be called often.
  void measure(Time now);

  /// Stops reading. It goes on at the copy's newest batch, which is thereby compared again.
  void pause();
  /// The same, but it goes on from the topic's beginning.
  void read_anew();
  /// Notes how far the leader's own appends have come.
  void advance(const std::optional<Position>& position);

  /// False while the topic is being filled, and when its gate is older than the copy.
  [[nodiscard]] bool can_follow(const Gate& gate) const;
  /// The end of the topic has been seen since reading began.
  [[nodiscard]] bool has_caught_up() const { return has_caught_up_; }
  [[nodiscard]] bool has_read(std::int64_t offset) const { return next_offset_ > offset; }
  [[nodiscard]] std::uint64_t messages_read() const { return messages_read_; }
  /// What the follower has refused. Nothing more is taken until reading begins anew.
  [[nodiscard]] const std::optional<Error>& failure() const { return failure_; }
  /// Of one that has read.
  [[nodiscard]] const Follower& follower() const { return *follower_; }
  [[nodiscard]] const EventLog& log() const { return log_; }

  /// Since reading last began, the copy has been seen to end where the topic does.
  [[nodiscard]] bool fits_topic() const { return has_caught_up_ && follower_->check_end(); }
  /// It has been longer than the topic for more than `time`. A moment says nothing: a broker that has just taken a
  /// partition over may show an earlier end.
  [[nodiscard]] bool stays_longer(Time now, Duration time) const;
  /// Its events came from the topic, and no person has given up those that the topic lacks.
  [[nodiscard]] bool is_irreplaceable() const { return filling_ >= gate_.discards_before(); }

 protected:
  /// Answers the offset at which to open a reader; nothing: the beginning.
  std::optional<std::int64_t> begin();
  [[nodiscard]] bool is_reading() const { return is_reading_; }
  void take(std::int64_t offset, std::string_view bytes);
  void take_end();
  /// Of the newest batch of the copy, with the filling; nothing while that is not the topic's.
  [[nodiscard]] std::optional<Position> position_to_save() const;

 private:
  /// The reader is no longer wanted. Also called from within `take` and `take_end`.
  virtual void close_reader() = 0;
  [[nodiscard]] bool is_hint_unproven() const { return position_ && !follower_->position(); }

  RecordLog& log_;
  Gate gate_;
  std::optional<std::uint64_t> filling_;
  std::optional<Position> position_;
  std::optional<Follower> follower_;
  std::optional<Error> failure_;
  std::optional<Time> longer_since_;
  std::int64_t next_offset_ = 0;
  std::uint64_t messages_read_ = 0;
  bool is_reading_ = false;
  bool is_from_beginning_ = false;
  bool has_caught_up_ = false;
};

}  // namespace esaas::store::topic
