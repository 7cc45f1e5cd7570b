#include "reconcilers/runtime/ha/log_move.h"

#include <utility>

#include "reconcilers/runtime/ha/losses.h"
#include "reconcilers/runtime/ha/rules/loss_judge.h"
#include "reconcilers/runtime/ha/shared_copy.h"
#include "reconcilers/runtime/ha/steady_time.h"
#include "reconcilers/runtime/ha/topic_filler.h"
#include "reconcilers/runtime/ha/topic_setup.h"
#include "store/layout.h"
#include "store/os/durable_file.h"

namespace esaas::ha {
namespace {

namespace fs = std::filesystem;
using store::topic::Gate;

class Move {
 public:
  Move(const HaConfig& config, const std::filesystem::path& data_dir, const Keys& keys, store::DurableLog& log,
       const Progress& progress)
      : data_dir_(data_dir),
        config_(config),
        log_(log),
        progress_(progress),
        shared_(config_, keys),
        kept_(config, data_dir, shared_.secrets()),
        filler_({.config = config,
                 .data_dir = data_dir,
                 .shared = shared_,
                 .log = log,
                 .command = "esaas log move",
                 .progress = progress}) {}

  Result<Moved> to_kafka() {
    ESAAS_CHECK(connect(true));
    // Looked at before anything is written: a topic that is not this log's stays as it is.
    ESAAS_TRY(const std::uint64_t held, compare_beginning());
    if (held > 0 && shared_.gate().state() == Gate::OPEN) {
      return fail(ErrorCode::kConflict, "the log is in topic " + config_.topic + " already");
    }
    Gate gate = shared_.gate();
    gate.set_filling(next_filling(gate.filling()));
    gate.set_discards_before(gate.filling());
    ESAAS_CHECK(set_gate(gate, Gate::MOVING_IN));
    ESAAS_CHECK(filler_.claim());
    ESAAS_TRY(const std::uint64_t sent, compare_beginning());
    ESAAS_CHECK(filler_.send_from(sent + 1));
    ESAAS_TRY(const auto secrets, store::list_secret_store(store::secret_directory(data_dir_)));
    ESAAS_CHECK(shared_.secrets().replace_with(secrets));
    progress_("reading the topic back");
    TopicCopy copy(config_, log_, {});
    copy.join(gate);
    ESAAS_CHECK(filler_.read(copy));
    ESAAS_CHECK(copy.follower().check_end());
    // From here on the directory refuses to serve alone, so the log cannot go on in two places.
    TopicCopy hinted(config_, log_, store::topic_position_file(data_dir_));
    hinted.join(gate);
    hinted.adopt();
    hinted.advance(copy.follower().position());
    ESAAS_CHECK(hinted.save_position());
    kept_.adopt(gate.filling());
    kept_.save({});
    ESAAS_CHECK(set_gate(gate, Gate::OPEN));
    std::error_code ignored;
    fs::remove_all(store::secret_directory(data_dir_), ignored);  // what is erased later must not linger here
    return moved();
  }

  Result<Moved> from_kafka(bool again) {
    ESAAS_CHECK(kept_.load());
    ESAAS_CHECK(or_refill(connect(false)));
    const Gate gate = shared_.gate();
    if (gate.state() == Gate::MOVING_IN) {
      return fail(ErrorCode::kConflict, "the log has not been moved into topic " + config_.topic + " completely");
    }
    if (gate.state() == Gate::MOVED_OUT && gate.controller() != config_.name && !again) {
      return fail(ErrorCode::kConflict, shared_.mover() + " has moved the log out of topic " + config_.topic +
                                            " already, and it may have gone on there. Only if that log is lost, add "
                                            "--again: all that was logged since that move is then lost too");
    }
    TopicCopy copy(config_, log_, store::topic_position_file(data_dir_));
    copy.join(gate);
    if (log_.last_seq() == 0) copy.adopt();
    ESAAS_CHECK(copy.save_position());  // until the end it is a copy, which does not serve alone
    ESAAS_CHECK(or_refill(filler_.read(copy)));
    ESAAS_CHECK(or_refill(copy.follower().check_end()));
    ESAAS_CHECK(or_refill(check_nothing_is_lost(gate)));
    ESAAS_CHECK(set_gate(gate, Gate::MOVED_OUT));
    ESAAS_CHECK(filler_.claim());
    ESAAS_CHECK(filler_.read(copy));
    progress_("verifying the chain of hashes");
    ESAAS_CHECK(verify_chain());
    ESAAS_CHECK(write_secrets());
    ESAAS_CHECK(log_.sync());
    std::error_code ignored;
    fs::remove(store::topic_position_file(data_dir_), ignored);
    fs::remove(store::kept_shared_file(data_dir_), ignored);
    ESAAS_CHECK(store::sync_directory(store::log_directory(data_dir_)));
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
    listen_for(2 * loop::kPresenceEvery);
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

  Result<void> set_gate(Gate gate, Gate::State state) {
    gate.set_state(state);
    gate.set_controller(config_.name);
    gate.clear_refill();
    return write_gate(shared_, gate);
  }

  /// For a copy that has read all of the topic.
  Result<void> check_nothing_is_lost(const Gate& gate) {
    ESAAS_TRY(const std::uint64_t log, loop::short_log_id(log_));
    if (kept_.filling() < gate.filling()) kept_.adopt(gate.filling());
    std::string why = lost_events(shared_, log, log_.last_seq());
    if (why.empty()) why = lost_secrets(config_, shared_, log_.last_seq());
    const auto loss = shared_.with_reading([&](const loop::SharedReading& reading) { return reading.loss(log); });
    if (loss && why.empty()) why = loss->why();
    if (why.empty() && gate.state() == Gate::REFILLING) why = "a refill has not finished";
    return why.empty() ? Result<void>() : fail(ErrorCode::kDataLoss, why);
  }

  /// Names the way out, if this directory has a copy to refill Kafka with.
  Result<void> or_refill(Result<void> result) const {
    if (result || log_.last_seq() == 0) return result;
    const ErrorCode code = result.error().code;
    if (code == ErrorCode::kDataLoss || code == ErrorCode::kNotFound || code == ErrorCode::kInvalidArgument) {
      result.error().detail += ". Start the controllers, and run `esaas log refill` first";
    }
    return result;
  }

  /// How many events the topic has; all of them are the log's. The log is read-only, so a longer topic fails too.
  Result<std::uint64_t> compare_beginning() {
    TopicCopy copy(config_, log_, {});
    copy.join(shared_.gate());
    const auto same = filler_.read(copy);
    if (copy.failure() && copy.follower().first_seq() > 1) {
      return fail(ErrorCode::kConflict, "topic " + config_.topic + " has lost its first events: name a new topic",
                  "ha.topic");
    }
    if (same) return copy.follower().topic_seq();
    if (same.error().code == ErrorCode::kUnavailable) return std::unexpected(same.error());
    return fail(ErrorCode::kConflict,
                "topic " + config_.topic + " has events that this log does not have: name a new topic", "ha.topic");
  }

  Result<void> verify_chain() {
    ESAAS_TRY(const auto cursor, log_.read(1, {.verify_chain = true, .as_logged = true}));
    for (;;) {
      ESAAS_TRY(const event::Event* event, cursor->next());
      if (event == nullptr) return {};
    }
  }

  Result<void> write_secrets() {
    const fs::path place = store::secret_directory(data_dir_);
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
  const HaConfig& config_;
  store::DurableLog& log_;
  const Progress& progress_;
  SharedTopic shared_;
  SharedCopy kept_;
  TopicFiller filler_;
};

}  // namespace

Result<Moved> move_to_kafka(const HaConfig& config, const std::filesystem::path& data_dir, const Progress& progress) {
  ESAAS_TRY(const Keys keys, read_keys(config.key_file.path));
  ESAAS_TRY(const auto log, store::open_rocksdb_log({.directory = store::log_directory(data_dir), .only_reads = true}));
  if (fs::exists(store::topic_position_file(data_dir)) && !fs::exists(store::secret_directory(data_dir))) {
    return fail(ErrorCode::kConflict, data_dir.string() + " is a copy of a log that is in Kafka already");
  }
  return Move(config, data_dir, keys, *log, progress).to_kafka();
}

Result<Moved> move_from_kafka(const HaConfig& config, const std::filesystem::path& data_dir, bool again,
                              const Progress& progress) {
  ESAAS_TRY(const Keys keys, read_keys(config.key_file.path));
  ESAAS_TRY(const auto log, store::open_rocksdb_log({.directory = store::log_directory(data_dir), .is_copy = true}));
  if (log->last_seq() > 0 && !fs::exists(store::topic_position_file(data_dir))) {
    return fail(ErrorCode::kConflict, data_dir.string() + " holds an embedded log already");
  }
  return Move(config, data_dir, keys, *log, progress).from_kafka(again);
}

}  // namespace esaas::ha
