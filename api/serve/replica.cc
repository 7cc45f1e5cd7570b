#include "api/serve/replica.h"

#include <map>
#include <thread>
#include <tuple>
#include <utility>

#include "api/http/listening.h"
#include "api/serve/controller_life.h"
#include "api/serve/leader_duties.h"
#include "api/serve/local_copy.h"
#include "api/serve/standby_life.h"
#include "reconcilers/runtime/ha/log_guard.h"
#include "reconcilers/runtime/ha/membership.h"
#include "reconcilers/runtime/ha/refill.h"
#include "reconcilers/runtime/ha/rules/handover.h"
#include "reconcilers/runtime/ha/rules/refill_rules.h"
#include "reconcilers/runtime/ha/steady_time.h"
#include "reconcilers/runtime/ha/term.h"
#include "reconcilers/runtime/ha/topic_setup.h"

namespace esaas::api {
namespace {

using ha::steady_now;
using store::topic::Gate;
using Verdict = loop::LossJudge::Verdict;

constexpr std::chrono::milliseconds kTick{20};
constexpr Duration kAfterFailedAttempt = std::chrono::milliseconds{250};
constexpr Duration kAfterRefusal = std::chrono::seconds{1};
/// One that made way stays out of the election until another leads, at most so long: if none can, it must itself be
/// back within the 10 s of a failover.
constexpr Duration kAbstention = std::chrono::seconds{5};
/// A standby that lacks more events than it takes in about a second leaves the log to another.
constexpr std::uint64_t kBehindMax = 100'000;
constexpr std::size_t kCausesToldMax = 10;

class Replica {
 public:
  Replica(const config::Config& config, const MesosSecrets& secrets, const std::string& version,
          const std::function<bool()>& is_stopping, const ha::Keys& keys, std::unique_ptr<ha::PeerLink> link)
      : config_(config),
        ha_(*config.ha),
        secrets_(secrets),
        version_(version),
        is_stopping_(is_stopping),
        link_(std::move(link)),
        shared_(ha_, keys),
        membership_(ha_, version, shared_, *link_),
        guard_(*config.ha, config.data_dir, shared_, membership_) {}

  Result<void> run() {
    ESAAS_CHECK(http::check_address_is_free(config_.http.address, config_.http.port));
    ESAAS_CHECK(guard_.load());
    for (;;) {
      const Result<void> ended = serve_copy();
      if (ended || !LocalCopy::can_be_remade(ended.error())) return ended;
      if (ended.error().rule == store::topic::kCopyDiverged && copy_->was_restored()) {
        return fail(ErrorCode::kConflict,
                    config_.data_dir.string() + " was restored from a backup, and topic " + ha_.topic +
                        " goes on beyond it. To go back to the backup, set a new ha.topic and run `esaas log move "
                        "--to-kafka`; to join the topic as it is, empty the directory");
      }
      membership_.set({.problem = "its copy of the log is being made"});
      membership_.offer(std::nullopt);
      peers_.listener.reset();
      copy_.reset();
      ESAAS_CHECK(LocalCopy::set_aside(config_, ended.error()));
    }
  }

 private:
  Result<void> serve_copy() {
    if (!LocalCopy::exists(config_)) ESAAS_CHECK(seed());
    if (is_stopping_()) return {};
    ESAAS_CHECK(copy_.emplace(config_).open());
    while (!is_stopping_()) {
      ESAAS_TRY(state::FleetState fleet, copy_->recover());
      ESAAS_TRY(auto promoted, stand_by(std::move(fleet)));
      if (promoted) ESAAS_CHECK(lead(std::move(*promoted)));
    }
    guard_.save();
    return copy_->save_position();
  }

  Result<void> seed() {
    for (; !is_stopping_(); std::this_thread::sleep_for(kTick)) {
      ESAAS_TRY(const bool is_connected, connect(true));
      if (!is_connected) continue;
      std::this_thread::sleep_for(3 * loop::kPresenceEvery);  // the others tell of themselves
      if (LocalCopy::seed(config_, membership_.all(), *link_, is_stopping_)) break;
    }
    return {};
  }

  // ---- Kafka ----

  /// One attempt. True once the topics are checked and the shared one is read.
  Result<bool> connect(bool may_create) {
    if (has_topics_) {
      if (shared_.gate().state() != Gate::MOVED_OUT || !shared_.is_read().value_or(false)) return shared_.is_read();
      return fail(
          ErrorCode::kConflict,
          "the log was moved out of topic " + ha_.topic + " by " + shared_.mover() +
              ". Only that one goes on, without [ha] and [ha.kafka], until `esaas log move --to-kafka` is run there");
    }
    if (steady_now() < next_attempt_) return false;
    if (topics_ == nullptr) {
      ESAAS_TRY(topics_, kafka::Topics::open(ha_.kafka));
    }
    const Result<void> checked = ha::ensure_topics(ha_, *topics_, may_create);
    const bool is_refused = !checked && checked.error().code != ErrorCode::kUnavailable;
    if (checked || is_refused) topics_fault_.clear();
    if (is_refused && copy_ && copy_->topic().filling()) {
      topics_fault_ = checked.error().detail;
      next_attempt_ = steady_now() + kAfterRefusal;
      return false;
    }
    if (!checked && checked.error().code == ErrorCode::kNotFound) return not_moved_yet();
    if (is_refused) return std::unexpected(checked.error());
    if (!checked) return note_attempt("waiting_for_kafka", checked.error());
    ESAAS_CHECK(shared_.start());
    ESAAS_CHECK(membership_.start());
    guard_.watch(std::move(topics_));
    has_topics_ = true;
    return false;
  }

  [[nodiscard]] std::unexpected<Error> not_moved_yet() const {
    return fail(ErrorCode::kConflict, config_.data_dir.string() + " has a log, but topic " + ha_.topic +
                                          " has none: check ha.topic and ha.kafka, or run `esaas log move --to-kafka`");
  }

  /// Each cause is told once a minute at most, since an outage repeats it four times a second.
  bool note_attempt(std::string_view what, const Error& why) {
    next_attempt_ = steady_now() + kAfterFailedAttempt;
    std::erase_if(quiet_until_, [](const auto& told) { return told.second <= steady_now(); });
    if (quiet_until_.size() == kCausesToldMax) return false;
    if (!quiet_until_.try_emplace(std::string(what) + why.detail, steady_now() + std::chrono::minutes{1}).second)
      return false;
    log::warning(what, {{"why", why.detail}});
    return false;
  }

  // ---- Standing by ----

  /// The state to lead with; nothing when the process stops.
  Result<std::optional<state::FleetState>> stand_by(state::FleetState fleet) {
    StandbyLife life(config_, version_, copy_->stores(), shared_.secrets(), membership_, std::move(fleet));
    membership_.set({.seq = life.seq(), .problem = "it is catching up"});
    for (bool serves = false; !is_stopping_();) {
      if (copy_->is_whole() && !std::exchange(serves, true)) ESAAS_CHECK(serve(life));
      ESAAS_TRY(const Verdict verdict, follow(life));
      ESAAS_CHECK(copy_->tend(!verdict.is_halted));
      ESAAS_CHECK(guard_.tend(copy_->topic(), false));
      if (membership_.leader()) abstains_until_ = {};
      membership_.set({.seq = life.seq(),
                       .problem = verdict.problem,
                       .is_halted = verdict.is_halted,
                       .abstains = steady_now() < abstains_until_,
                       .is_verified = copy_->topic().fits_topic() && !needs_upgrade_});
      if (verdict.is_halted) refill_if_asked();
      if (!serves || !verdict.problem.empty()) continue;
      ESAAS_TRY(const bool has_won, try_to_claim(life));
      if (has_won) return life.promote();
    }
    life.save_snapshot();
    return std::nullopt;
  }

  Result<void> serve(StandbyLife& life) {
    if (!peers_.listener) {
      ESAAS_TRY(peers_.listener, http::Listener::open(config_.http.address, config_.http.port));
    }
    log::info("standing_by", {{"seq", std::to_string(life.seq())}});
    return life.serve(peers_);
  }

  /// One turn. Answers why this controller cannot lead now.
  Result<Verdict> follow(StandbyLife& life) {
    ESAAS_TRY(const bool is_connected, connect(copy_->log().last_seq() == 0));
    const Gate gate = shared_.gate();
    const bool follows = is_connected && copy_->topic().can_follow(gate);
    if (is_connected) join(gate, follows);
    // Before it follows: a new filling ends what the guard knew of the one before.
    Verdict guarded = has_topics_ ? guard_.look(copy_->topic(), false) : Verdict();
    const Result<void> followed = follows ? copy_->topic().follow(kTick) : Result<void>();
    if (!follows || !followed) std::this_thread::sleep_for(kTick);
    const bool is_too_new = !followed && followed.error().code == ErrorCode::kUnsupportedVersion;
    if (!followed && !is_too_new && !guard_.blames_kafka(copy_->topic(), followed.error()))
      return unfollowable(followed.error());
    ESAAS_CHECK(LocalCopy::blame(life.advance()));
    if (!topics_fault_.empty()) return loop::LossJudge::halted(topics_fault_);
    if (guarded.is_halted) return guarded;
    if (!is_connected) return Verdict{"it is connecting to Kafka"};
    if (is_too_new && !std::exchange(needs_upgrade_, true))
      log::error("needs_upgrade", {{"why", followed.error().detail}});
    if (is_too_new) return Verdict{"it needs an upgrade: " + followed.error().detail};
    if (gate.state() != Gate::OPEN) return Verdict{"`esaas log move` has not finished"};
    if (!followed || !copy_->topic().has_caught_up() || is_far_behind(life.seq())) return Verdict{"it is catching up"};
    if (copy_->topic().follower().topic_seq() == 0 && life.seq() > 0 && !copy_->topic().filling())
      return not_moved_yet();
    if (!copy_->topic().fits_topic()) return Verdict{"its copy has events that the topic lacks"};
    return guarded.problem.empty() ? Verdict{own_problem()} : guarded;
  }

  /// Not when nothing more comes: then Kafka has lost the rest, which a claim proves.
  bool is_far_behind(std::uint64_t seq) {
    if (std::exchange(progress_.first, seq) != seq) progress_.second = steady_now();
    return newest_heartbeat().seq() > seq + kBehindMax && steady_now() - progress_.second < ha_.lease;
  }

  void join(const Gate& gate, bool follows) {
    // After a break the reader's offset may be another message's, so the copy's newest batch is compared again.
    const bool had_a_break = std::exchange(readings_, shared_.readings()) != shared_.readings();
    if (had_a_break || !follows) copy_->topic().pause();
    if (!follows) return;
    if (gate.filling() != copy_->topic().joined().filling())
      shared_.with([](loop::Succession& others) { others.forget_progress(); });
    copy_->topic().join(gate);
  }

  std::unexpected<Error> unfollowable(Error error) const {
    // It came from this topic, and a person has given it up.
    if (error.rule == store::topic::kOtherLog && copy_->topic().filling()) error.rule = store::topic::kCopyDiverged;
    if (error.rule == store::topic::kTopicHasGap)
      error.detail += ". Run `esaas log refill` beside a controller that has a copy";
    return std::unexpected(std::move(error));
  }

  void refill_if_asked() {
    Gate gate = shared_.gate();
    if (!loop::is_asked(gate, ha_.name) || !shared_.is_read().value_or(false) || steady_now() < next_attempt_) return;
    const auto tell = [this](const std::string& step) {
      membership_.set({.seq = copy_->log().last_seq(),
                       .problem = "it refills Kafka: " + step,
                       .is_halted = true,
                       .refill_step = step});
    };
    tell("fencing the topic");
    const auto refilled = ha::refill_topics({.config = *config_.ha,
                                             .data_dir = config_.data_dir,
                                             .shared = shared_,
                                             .log = copy_->log(),
                                             .command = "esaas log refill",
                                             .progress = tell,
                                             .is_stopping = is_stopping_});
    if (refilled) {
      log::info("refilled", {{"seq", std::to_string(copy_->log().last_seq())}});
      copy_->topic().join(shared_.gate());
      copy_->topic().adopt();
      return copy_->topic().advance(*refilled);
    }
    note_attempt("refill_failed", refilled.error());
    if (refilled.error().code == ErrorCode::kUnavailable) return;
    gate.mutable_refill()->set_refusal(refilled.error().detail);
    std::ignore = ha::write_gate(shared_, gate);  // or the next attempt comes to the same
  }

  [[nodiscard]] store::topic::Heartbeat newest_heartbeat() const {
    return shared_.with([](const loop::Succession& others) {
      return others.newest() == nullptr ? store::topic::Heartbeat() : *others.newest();
    });
  }

  [[nodiscard]] std::string own_problem() const {
    if (const auto skew = shared_.clock_skew(); skew && std::chrono::abs(*skew) >= state::kClockStep) {
      return "its clock differs from the leader's by more than a minute";
    }
    return copy_->has_room() ? "" : "its disk is below the reserve of free space";
  }

  /// True: `term_` is the only writer, nobody else can act, and `life` has folded all of the log.
  Result<bool> try_to_claim(StandbyLife& life) {
    if (producer_ == nullptr) {
      ESAAS_TRY(producer_, ha::open_fenced_producer(ha_));
    }
    if (steady_now() < next_attempt_ || !membership_.should_claim()) return false;
    predecessor_ = newest_heartbeat();
    term_ = std::make_unique<ha::Term>(ha_, shared_, copy_->log(), std::move(producer_));
    term_->set_handovers(predecessor_.handovers());
    if (const auto claimed = term_->claim(); !claimed) {
      disposal_.take(std::move(term_));
      return note_attempt("claim_failed", claimed.error());
    }
    // The claim may have taken the place of batches that it has read, so the newest one is looked for again.
    copy_->topic().pause();
    const Result<bool> is_ready = read_up_to_claim(life);
    if (!is_ready.value_or(false)) resign(ha_.name + " could not take over");
    return is_ready;
  }

  Result<bool> read_up_to_claim(StandbyLife& life) {
    // It holds the lease meanwhile, so it gives up when a reader stands still.
    Time deadline = steady_now() + ha_.lease;
    const ha::TopicCopy& topic = copy_->topic();
    const auto is_read = [&] { return topic.has_read(term_->claim_offset()) && topic.has_caught_up(); };
    Verdict verdict;
    // The others are heard once more: Kafka may have gone back while this process stood still in its claim.
    while (!is_read() || !term_->is_alone() || !membership_.has_heard_others()) {
      const std::uint64_t before = life.seq();
      ESAAS_TRY(verdict, follow(life));
      if (life.seq() > before || (is_read() && !term_->is_alone())) deadline = steady_now() + ha_.lease;
      if (verdict.is_halted || topic.failure() || !term_->holds() || is_stopping_() || steady_now() > deadline) {
        return false;
      }
    }
    if (!topic.is_irreplaceable()) ESAAS_CHECK(topic.follower().check_end());
    ESAAS_CHECK(guard_.tend(topic, false));
    if (!guard_.may_begin(topic, *term_) || !verdict.problem.empty() || !guard_.look(topic, false).problem.empty()) {
      return false;
    }
    const Gate gate = shared_.gate();
    return gate.state() == Gate::OPEN && gate.filling() == copy_->topic().filling() && shared_.readings() == readings_;
  }

  // ---- Leading ----

  Result<void> lead(state::FleetState fleet) {
    copy_->topic().pause();
    term_->watch_copy();
    membership_.set(as_leader());
    store::topic::TopicLog log(copy_->log(), *term_);
    std::optional<Error> failed_commit;
    Result<std::string> ended = std::string();
    {
      ControllerLife life(config_, secrets_, version_);
      const auto started = life.start_term({.stores = copy_->stores(),
                                            .log = log,
                                            .secrets = shared_.secrets(),
                                            .fleet = std::move(fleet),
                                            .peers = peers_,
                                            .why = why_the_term_before_ended(),
                                            .may_act = [this] { return term_->holds(); },
                                            .on_failed_commit = [&](const Error& why) { failed_commit = why; }});
      if (started) ended = watch(life, log);
      // What Kafka refused is no reason to end the process.
      if (!started && term_->holds() && started.error().code != ErrorCode::kUnavailable)
        ended = std::unexpected(started.error());
      if (!term_->holds() || !started) life.end_term();
    }
    if (failed_commit && failed_commit->code != ErrorCode::kUnavailable) ended = std::unexpected(*failed_commit);
    copy_->topic().advance(log.position());
    if (ended && ended->empty()) ended = ha_.name + " lost its lease: " + term_->why_ended();
    resign(ended ? *ended : ha_.name + " failed: " + ended.error().detail);
    ESAAS_CHECK(ended);
    return {};
  }

  /// Until the term is to end, and why; empty: the lease was lost.
  Result<std::string> watch(ControllerLife& life, const store::topic::TopicLog& log) {
    log::info("leading", {{"generation", std::to_string(term_->generation())}});
    quiet_until_.clear();
    loop::Handover handover(ha_.name, term_->generation(), ha_.lease, predecessor_.handovers(), steady_now());
    LeaderDuties duties(life.front(), shared_, [&life] { return life.clock().now(); });
    for (; term_->holds() && !life.has_ended(); std::this_thread::sleep_for(kTick)) {
      if (is_stopping_()) return ha_.name + " was stopped";
      if (life.clock().is_over(loop::read_clocks())) return "the system clock of " + ha_.name + " was changed";
      if (const Verdict verdict = guard_.look(copy_->topic(), true); !verdict.problem.empty()) {
        return ha_.name + (verdict.is_halted ? " " : " made way: ") + verdict.problem;
      }
      const loop::ControllerStatus status = life.front().status();
      if (status.mesos_problem == "live_framework") {
        return fail(ErrorCode::kConflict,
                    "topic " + ha_.topic +
                        " holds a new log, but Mesos runs the tasks of another one: check ha.topic and ha.kafka first");
      }
      ha::Membership::Standing standing = as_leader();
      if (status.mesos_connected) standing.mesos = {status.mesos_host, status.mesos_port};
      membership_.set(std::move(standing));
      const bool is_torn_down = !life.front().head()->framework_stopped().empty();
      const loop::Handover::Condition condition{.reaches_mesos = membership_.reaches_mesos() || is_torn_down,
                                                .was_displaced = !status.stopped_reason.empty(),
                                                .can_write = status.log_writable};
      const auto why =
          shared_.with([&](const loop::Succession& others) { return handover.look(condition, others, steady_now()); });
      term_->set_handovers(handover.handovers());
      if (why && !condition.was_displaced) abstains_until_ = steady_now() + kAbstention;
      if (why) return *why;
      duties.look();
      copy_->topic().advance(log.position());
      ESAAS_CHECK(copy_->tend(true));
      ESAAS_CHECK(guard_.tend(copy_->topic(), true));
    }
    return {};
  }

  ha::Membership::Standing as_leader() {
    return {.generation = term_->generation(), .seq = copy_->log().last_seq(), .lease_holds = [&term = *term_] {
              return term.holds();
            }};
  }

  [[nodiscard]] std::string why_the_term_before_ended() const {
    if (predecessor_.controller().empty()) return {};
    if (!predecessor_.resigns() && predecessor_.generation() == last_term_.first) return last_term_.second;
    return predecessor_.resigns() ? predecessor_.why() : predecessor_.controller() + " fell silent";
  }

  void resign(const std::string& why) {
    log::warning("term_ended", {{"why", why}});
    last_term_ = {term_->generation(), why};
    membership_.set(
        {.seq = copy_->log().last_seq(), .problem = is_stopping_() ? "it is stopping" : "it is catching up"});
    term_->resign(why);
    disposal_.take(std::move(term_));
  }

  const config::Config& config_;
  const ha::HaConfig& ha_;
  const MesosSecrets& secrets_;
  const std::string& version_;
  const std::function<bool()>& is_stopping_;
  const std::unique_ptr<ha::PeerLink> link_;
  ha::SharedTopic shared_;
  ha::Membership membership_;
  ha::LogGuard guard_;
  PeerGround peers_{.peers = membership_, .link = *link_, .listener = nullptr};
  ha::Disposal disposal_;
  std::unique_ptr<kafka::Topics> topics_;
  std::unique_ptr<kafka::Producer> producer_;  // connected beforehand, for the next claim
  std::optional<LocalCopy> copy_;
  std::unique_ptr<ha::Term> term_;
  store::topic::Heartbeat predecessor_;
  std::pair<std::uint64_t, std::string> last_term_;  // its own, and why it ended: Kafka may not have been told
  std::string topics_fault_;                         // why it cannot begin to read them
  std::uint64_t readings_ = 0;                       // of the shared topic
  std::pair<std::uint64_t, Time> progress_;          // the newest event, and when it came
  bool has_topics_ = false;
  bool needs_upgrade_ = false;
  Time next_attempt_{};
  std::map<std::string, Time> quiet_until_;
  Time abstains_until_{};
};

}  // namespace

Result<void> run_replica(const config::Config& config, const MesosSecrets& secrets, const std::string& version,
                         const std::function<bool()>& is_stopping) {
  ESAAS_TRY(const ha::Keys keys, ha::read_keys(config.ha->key_file.path));
  ESAAS_TRY(auto link, ha::PeerLink::open(*config.ha, keys));
  return Replica(config, secrets, version, is_stopping, keys, std::move(link)).run();
}

}  // namespace esaas::api
