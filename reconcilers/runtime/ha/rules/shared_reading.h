#pragma once
// SharedReading: what one process has read of the shared topic, and how well it hears Kafka. Offsets alone cannot show
// that a topic has gone back and grown again, so in doubt it is read anew. Not thread-safe.

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "reconcilers/runtime/ha/rules/succession.h"
#include "reconcilers/runtime/ha/topic/testimony.h"

namespace esaas::loop {

class SharedReading {
 public:
  /// The topic has had messages up to before `end`, in this filling.
  struct Mark {
    std::int64_t end = 0;
    std::uint64_t filling = 0;
  };

  // ---- The reader ----
  /// The gate and the testimony stay as they are until the new reading is done.
  void read_anew();
  [[nodiscard]] bool wants_reader() const { return wants_reader_; }
  /// From now on the messages are those of a reader that began at the beginning.
  void begin();
  /// `message` nothing: no controller wrote it.
  void take(std::int64_t offset, const std::optional<store::topic::Shared>& message, Time now);
  void take_end(Time now);
  /// Whether all that the topic had when reading last began has been read.
  [[nodiscard]] bool is_read() const { return is_read_; }
  [[nodiscard]] bool has_read(std::int64_t offset) const { return is_read_ && next_offset_ > offset; }
  /// How often it has been read to its end.
  [[nodiscard]] std::uint64_t readings() const { return readings_; }

  // ---- This process's writes ----
  [[nodiscard]] Mark mark() const { return mark_; }
  /// Kafka has acknowledged, at `offset`, a message that was sent after `before` was taken.
  void note_written(const Mark& before, std::int64_t offset);
  /// The newest filling in which Kafka gave an offset away twice, and so has lost messages. Unlike an early end, which
  /// a broker may show for a moment, that is certain.
  [[nodiscard]] const std::optional<std::uint64_t>& went_back_in() const { return went_back_in_; }
  /// A presence that was sent at `sent_at` has been read back.
  void note_heard(Time sent_at);
  /// All that the topic had then has been read.
  [[nodiscard]] Time heard_at() const { return heard_at_; }
  /// Whether Kafka is heard now, and each has told of its copy since the last break, or has had the time to.
  [[nodiscard]] bool has_heard(std::span<const std::string> controllers, Time now) const;

  // ---- What the topic says ----
  [[nodiscard]] Succession& others() { return succession_; }
  [[nodiscard]] const Succession& others() const { return succession_; }
  [[nodiscard]] const store::topic::Gate& gate() const { return known_.gate; }
  /// As that of Testimony, since a person last gave events up.
  [[nodiscard]] store::topic::Testimony::Acknowledged acknowledged(std::uint64_t log) const;
  /// As that of Testimony, since the gate's filling.
  [[nodiscard]] std::optional<store::topic::Loss> loss(std::uint64_t log) const;

 private:
  struct Found {
    store::topic::Gate gate;
    store::topic::Testimony testimony;
    std::vector<store::topic::Heartbeat> last_words;  // of each term, in order, until all is read
  };

  void take(const store::topic::Heartbeat& heartbeat, Time now);

  Succession succession_;
  Found known_;
  Found coming_;                            // until it is read
  std::map<TermName, std::int64_t> heard_;  // the writer's clock in its newest heartbeat
  Mark mark_;
  std::optional<std::uint64_t> went_back_in_;
  std::int64_t next_offset_ = 0;
  std::uint64_t readings_ = 0;
  Time heard_at_{};
  Time heard_since_{};  // without a break
  bool is_read_ = false;
  bool wants_reader_ = false;
  bool has_read_since_break_ = false;
};

}  // namespace esaas::loop
