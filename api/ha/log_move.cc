#include "api/ha/log_move.h"

#include <thread>
#include <utility>
#include <vector>

#include "api/config/layout.h"
#include "api/ha/steady_time.h"
#include "api/ha/term.h"
#include "api/ha/topic_copy.h"
#include "api/ha/topic_setup.h"
#include "store/log/stored_records.h"
#include "store/snapshots/durable_file.h"
#include "store/topic/messages.h"

namespace esaas::api::ha {
namespace {

namespace fs = std::filesystem;
using store::topic::Gate;

/// For Kafka to answer at all, and for the next message of a topic that is known to have more.
constexpr std::chrono::seconds kPatience{30};
constexpr std::chrono::milliseconds kPause{100};
constexpr std::size_t kBatchBytes = 512U << 10U;
constexpr std::size_t kMessagesAtOnce = 8;
constexpr std::uint64_t kEventsPerReport = 1'000'000;

/// Asks until the answer is true, or an error that is not kUnavailable.
Result<void> wait_until(const std::string& what, Duration patience, const std::function<Result<bool>()>& is_so) {
  for (const kafka::Deadline deadline = kafka::within(patience);; std::this_thread::sleep_for(kPause)) {
    const Result<bool> answer = is_so();
    if (answer.value_or(false)) return {};
    if (!answer && (answer.error().code != ErrorCode::kUnavailable || kafka::is_over(deadline))) {
      return std::unexpected(answer.error());
    }
    if (kafka::is_over(deadline)) return fail(ErrorCode::kUnavailable, what);
  }
}

class Move {
 public:
  Move(const config::Config& config, const Keys& keys, store::DurableLog& log, const MoveProgress& progress)
      : data_dir_(config.data_dir), config_(*config.ha), log_(log), progress_(progress), shared_(config_, keys) {}
  ~Move() {
    if (has_claimed_) term_->resign("`esaas log move` ran");
  }

  Result<Moved> to_kafka() {
    ESAAS_CHECK(connect(true));
    // Looked at before anything is written: a topic that is not this log's stays as it is.
    ESAAS_TRY(const std::uint64_t held, compare_beginning());
    if (held > 0 && shared_.gate() == Gate::OPEN) {
      return fail(ErrorCode::kConflict, "the log is in topic " + config_.topic + " already");
    }
    ESAAS_CHECK(set_gate(Gate::MOVING_IN));
    ESAAS_CHECK(claim());
    ESAAS_TRY(const std::uint64_t sent, compare_beginning());
    ESAAS_CHECK(send_from(sent + 1));
    ESAAS_TRY(const auto secrets, store::list_secret_store(config::secret_directory(data_dir_)));
    ESAAS_CHECK(shared_.secrets().replace_with(secrets));
    progress_("reading the topic back");
    TopicCopy copy(config_, log_, {});
    ESAAS_CHECK(read(copy, last_offset_));
    ESAAS_CHECK(copy.follower().check_end());
    // From here on the directory refuses to serve alone, so the log cannot go on in two places.
    TopicCopy hinted(config_, log_, config::topic_position_file(data_dir_));
    hinted.advance(copy.follower().position());
    ESAAS_CHECK(hinted.save_position());
    ESAAS_CHECK(set_gate(Gate::OPEN));
    std::error_code ignored;
    fs::remove_all(config::secret_directory(data_dir_), ignored);  // what is erased later must not linger here
    return moved();
  }

  Result<Moved> from_kafka(bool again) {
    ESAAS_CHECK(connect(false));
    if (shared_.gate() == Gate::MOVING_IN) {
      return fail(ErrorCode::kConflict, "the log has not been moved into topic " + config_.topic + " completely");
    }
    if (shared_.gate() == Gate::MOVED_OUT && !shared_.was_moved_by(config_.name) && !again) {
      return fail(ErrorCode::kConflict, shared_.mover() + " has moved the log out of topic " + config_.topic +
                                            " already, and it may have gone on there. Only if that log is lost, add "
                                            "--again: all that was logged since that move is then lost too");
    }
    TopicCopy copy(config_, log_, config::topic_position_file(data_dir_));
    ESAAS_CHECK(copy.save_position());  // until the end it is a copy, which does not serve alone
    ESAAS_CHECK(read(copy, -1));
    ESAAS_CHECK(copy.follower().check_end());
    ESAAS_CHECK(set_gate(Gate::MOVED_OUT));
    ESAAS_CHECK(claim());
    ESAAS_CHECK(read(copy, last_offset_));
    progress_("verifying the chain of hashes");
    ESAAS_CHECK(verify_chain());
    ESAAS_CHECK(write_secrets());
    ESAAS_CHECK(log_.sync());
    std::error_code ignored;
    fs::remove(config::topic_position_file(data_dir_), ignored);
    ESAAS_CHECK(store::sync_directory(config::log_directory(data_dir_)));
    return moved();
  }

 private:
  Result<void> connect(bool may_create) {
    progress_("checking the topics, and that no controller runs on them");
    ESAAS_TRY(const auto topics, kafka::Topics::open(config_.kafka));
    ESAAS_CHECK(wait_until({}, kPatience, [&]() -> Result<bool> {
      ESAAS_CHECK(ensure_topics(config_, *topics, may_create));
      return true;
    }));
    ESAAS_CHECK(shared_.start());
    ESAAS_CHECK(
        wait_until("cannot read topic " + shared_topic_of(config_), kPatience, [&] { return shared_.is_read(); }));
    // One that was killed is still believed for a lease. Standbys would take over, so they count too.
    std::this_thread::sleep_for(2 * loop::kPresenceEvery);
    std::string running;
    const auto is_idle = [&](const loop::Succession& others) {
      const Time now = steady_now();
      const auto* leader = others.leader(now);
      running = leader != nullptr ? leader->controller() : "";
      for (const auto& [name, member] : others.members()) {
        if (member.is_there(now)) running = name;
      }
      return running.empty();
    };
    if (wait_until({}, config_.lease + loop::kPresenceLasts, [&] { return shared_.with(is_idle); })) return {};
    return fail(ErrorCode::kConflict,
                "controller " + running + " runs on topic " + config_.topic + ": stop all controllers first");
  }

  Result<void> set_gate(Gate::State state) {
    store::topic::Shared message;
    message.mutable_gate()->set_state(state);
    message.mutable_gate()->set_controller(config_.name);
    return shared_.write({&message, 1}, kafka::within(kPatience));
  }

  Result<void> claim() {
    ESAAS_CHECK(wait_until({}, kPatience, [&]() -> Result<bool> {
      ESAAS_TRY(auto producer, open_fenced_producer(config_));
      ESAAS_CHECK(term_.emplace(config_, shared_, log_, std::move(producer)).claim());
      return true;
    }));
    has_claimed_ = true;
    last_offset_ = term_->claim_offset();
    return wait_until("an earlier leader's lease does not end", 2 * kPatience, [&] { return term_->is_alone(); });
  }

  /// Up to the end of the topic, and at least up to `offset`.
  Result<void> read(TopicCopy& copy, std::int64_t offset) {
    std::uint64_t seq = 0;
    for (kafka::Deadline deadline = kafka::within(kPatience); !copy.has_caught_up() || !copy.has_read(offset);) {
      ESAAS_CHECK(copy.follow(kPause));
      const std::uint64_t before = std::exchange(seq, copy.follower().topic_seq());
      if (seq != before) deadline = kafka::within(kPatience);
      if (seq / kEventsPerReport > before / kEventsPerReport) progress_("read " + std::to_string(seq) + " events");
      if (kafka::is_over(deadline)) return fail(ErrorCode::kUnavailable, "cannot read topic " + config_.topic);
    }
    return {};
  }

  /// How many events the topic has; all of them are the log's. The log is read-only, so a longer topic fails too.
  Result<std::uint64_t> compare_beginning() {
    TopicCopy copy(config_, log_, {});
    const auto same = read(copy, last_offset_);
    if (same) return copy.follower().topic_seq();
    if (same.error().code == ErrorCode::kUnavailable) return std::unexpected(same.error());
    return fail(ErrorCode::kConflict,
                "topic " + config_.topic + " has events that this log does not have: name a new topic", "ha.topic");
  }

  Result<void> send_from(std::uint64_t first) {
    ESAAS_TRY(const auto stored, store::open_stored_records(config::log_directory(data_dir_)));
    ESAAS_TRY(const auto keys, log_.idempotency_entries());
    const std::uint64_t last = log_.last_seq();
    std::vector<std::string> records;
    std::vector<std::string> messages;
    std::size_t bytes = 0;
    std::uint64_t seq = first - 1;
    Result<void> sent;
    ESAAS_CHECK(stored->read(first, last, [&](std::string_view /*key*/, std::string_view record) {
      if (!sent) return;
      bytes += records.emplace_back(record).size();
      if (++seq % kEventsPerReport == 0) progress_("sent " + std::to_string(seq) + " events");
      if (bytes < kBatchBytes && seq < last) return;
      // The last batch brings the keys, which are of no later time.
      const auto batch_keys = std::span(keys).first(seq == last ? keys.size() : 0);
      for (std::string& message : store::topic::encode_batch(seq + 1 - records.size(), records, batch_keys)) {
        messages.push_back(std::move(message));
      }
      records.clear();
      bytes = 0;
      if (messages.size() >= kMessagesAtOnce || seq == last) sent = send(std::exchange(messages, {}));
    }));
    return sent;
  }

  Result<void> send(const std::vector<std::string>& messages) {
    for (std::span rest(messages); !rest.empty();) {
      const auto some = rest.first(std::min(rest.size(), kMessagesAtOnce));
      ESAAS_TRY(const std::int64_t offset, term_->send(some));
      last_offset_ = offset + static_cast<std::int64_t>(some.size()) - 1;
      rest = rest.subspan(some.size());
    }
    return {};
  }

  Result<void> verify_chain() {
    ESAAS_TRY(const auto cursor, log_.read(1, {.verify_chain = true, .as_logged = true}));
    for (;;) {
      ESAAS_TRY(const event::Event* event, cursor->next());
      if (event == nullptr) return {};
    }
  }

  Result<void> write_secrets() {
    const fs::path place = config::secret_directory(data_dir_);
    const fs::path made = place.string() + ".moving";
    std::error_code error;
    fs::remove_all(made, error);
    ESAAS_CHECK(shared_.secrets().copy_to(made));
    ESAAS_TRY(const auto written, store::list_secret_store(made));
    if (written != shared_.secrets().list())
      return fail(ErrorCode::kDataLoss, made.string() + " does not hold what was written");
    fs::remove_all(place, error);
    fs::rename(made, place, error);
    if (error) return fail(ErrorCode::kInternal, "cannot rename " + made.string() + ": " + error.message());
    return store::sync_directory(data_dir_);
  }

  Result<Moved> moved() {
    Moved result{.events = log_.last_seq()};
    ESAAS_TRY(result.chain_hash, log_.hash_of(result.events));
    for (const auto& secret : shared_.secrets().list()) result.secrets += secret.value ? 1U : 0U;
    return result;
  }

  const fs::path data_dir_;
  const config::HaConfig& config_;
  store::DurableLog& log_;
  const MoveProgress& progress_;
  SharedTopic shared_;
  std::optional<Term> term_;
  bool has_claimed_ = false;
  std::int64_t last_offset_ = -1;  // of the newest message that this move wrote
};

}  // namespace

Result<Moved> move_to_kafka(const config::Config& config, const MoveProgress& progress) {
  ESAAS_TRY(const Keys keys, read_keys(config.ha->key_file.path));
  ESAAS_TRY(const auto log,
            store::open_rocksdb_log({.directory = config::log_directory(config.data_dir), .only_reads = true}));
  if (fs::exists(config::topic_position_file(config.data_dir)) &&
      !fs::exists(config::secret_directory(config.data_dir))) {
    return fail(ErrorCode::kConflict, config.data_dir.string() + " is a copy of a log that is in Kafka already");
  }
  return Move(config, keys, *log, progress).to_kafka();
}

Result<Moved> move_from_kafka(const config::Config& config, bool again, const MoveProgress& progress) {
  ESAAS_TRY(const Keys keys, read_keys(config.ha->key_file.path));
  ESAAS_TRY(const auto log,
            store::open_rocksdb_log({.directory = config::log_directory(config.data_dir), .is_copy = true}));
  if (log->last_seq() > 0 && !fs::exists(config::topic_position_file(config.data_dir))) {
    return fail(ErrorCode::kConflict, config.data_dir.string() + " holds an embedded log already");
  }
  return Move(config, keys, *log, progress).from_kafka(again);
}

}  // namespace esaas::api::ha
