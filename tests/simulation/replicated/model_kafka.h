#pragma once
// ModelKafka: the two topics, as far as controllers can tell. A producer's epoch fences all earlier ones. A write that
// times out is there, or partly, or not at all, or arrives later, until the next fence. Offsets have gaps, and the
// shared topic is compacted. What was acknowledged is lost only when the brokers go back. One thread.

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "tests/support/prng.h"
#include "tests/support/simulation_clock.h"

namespace esaas::simulation {

/// How often what has happened.
using Counts = std::map<std::string, std::uint64_t>;

enum class Topic : std::uint8_t { kLog, kShared };

/// What becomes of one write.
enum class Fate : std::uint8_t {
  kPlain,
  kSlow,            ///< held up for a good part of a lease
  kUnacknowledged,  ///< it arrives, and its writer never learns so
  kCutShort,        ///< its last messages never arrive, perhaps none does
  kLate,            ///< it arrives after its writer has given up
};

/// One machine's way to the brokers.
struct KafkaClient {
  Time cut_until = {};
  Time lags_until = {};
  bool is_paused = false;
  std::uint64_t process = 0;  ///< goes up when one ends: what it had not sent is lost
};

class ModelKafka {
 public:
  struct Message {
    std::int64_t offset = 0;
    std::string key = {};
    std::string value = {};
  };
  struct Write {
    Topic topic = Topic::kShared;
    std::uint64_t epoch = 0;  ///< 0: past the fence
    std::vector<Message> messages = {};
    Time deadline = {};
    std::optional<Fate> fate = {};      ///< absent: by chance
    std::function<void()> landed = {};  ///< when all of it is in the topic, whether its writer learns so or not
  };
  /// The offset of the first message, or the epoch. Called once, by the deadline at the latest.
  using Done = std::function<void(const Result<std::int64_t>&)>;

  /// `fences` false: a broken Kafka, which takes the writes of any epoch.
  ModelKafka(test::SimulationClock& clock, test::Prng prng, Counts& counts, bool fences)
      : clock_(clock), prng_(prng), counts_(counts), fences_(fences) {}

  /// Clients outlive the model's callbacks.
  void fence(const KafkaClient& client, Time deadline, Done done);
  void write(const KafkaClient& client, Write write, Done done);

  [[nodiscard]] bool is_reached_by(const KafkaClient& client) const;
  /// By offset.
  [[nodiscard]] const std::vector<Message>& messages(Topic topic) const { return partition(topic).messages; }
  /// Calls `grown` after each new message, for as long as somebody keeps it.
  void watch(Topic topic, std::weak_ptr<std::function<void()>> grown);
  /// How long this client's next fetch takes.
  Duration fetch_time(const KafkaClient& client);

  /// The offset that the next message gets, at the least.
  [[nodiscard]] std::int64_t end(Topic topic) const { return partition(topic).next_offset; }

  /// What the brokers have on their disks at one moment.
  struct Disks {
    std::array<std::vector<Message>, 2> messages;
    std::array<std::int64_t, 2> ends{};
    std::uint64_t epoch = 0;
  };
  [[nodiscard]] Disks copy_disks() const;
  /// `only_the_log`: as when a replica that was out of sync takes that partition over.
  void go_back(const Disks& disks, bool only_the_log);

  /// A second outage does not shorten the first.
  void fail_until(Time until) { down_until_ = std::max(down_until_, until); }
  void recover() { down_until_ = {}; }
  /// From now on some writes meet another fate than the plain one; or no longer.
  void set_rough(bool rough) { rough_ = rough; }
  /// When a write last went wrong by itself or arrived late.
  [[nodiscard]] Time upset_at() const { return upset_at_; }

 private:
  struct Partition {
    std::vector<Message> messages;
    std::int64_t next_offset = 0;
    bool has_gone_back = false;  // since its newest message
    std::vector<std::weak_ptr<std::function<void()>>> watchers;
  };
  struct Flight;

  [[nodiscard]] const Partition& partition(Topic topic) const { return partitions_[std::to_underlying(topic)]; }
  Fate choose_fate(Topic topic);
  void send(const KafkaClient& client, Write write, Done done, Duration takes);
  void advance(const std::shared_ptr<Flight>& flight);
  void arrive(const std::shared_ptr<Flight>& flight);
  void answer(const std::shared_ptr<Flight>& flight, Result<std::int64_t> outcome);
  void give_up(Flight& flight);
  std::int64_t append(Topic topic, Message message);
  static void wake_watchers(const Partition& partition);
  static void compact(std::vector<Message>& messages);
  Duration latency();

  test::SimulationClock& clock_;
  test::Prng prng_;
  Counts& counts_;
  const bool fences_;
  std::array<Partition, 2> partitions_;
  std::uint64_t epoch_ = 0;
  std::uint64_t writes_ = 0;
  std::uint64_t writes_before_loss_ = 0;
  std::map<const KafkaClient*, std::uint64_t> newest_unfenced_;  // of the writes that have arrived; only looked up
  Time down_until_;
  Time upset_at_;
  bool rough_ = false;
};

}  // namespace esaas::simulation
