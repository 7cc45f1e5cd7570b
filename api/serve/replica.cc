#include "api/serve/replica.h"

#include <thread>
#include <utility>

#include "api/config/layout.h"
#include "api/ha/membership.h"
#include "api/ha/seed.h"
#include "api/ha/steady_time.h"
#include "api/ha/term.h"
#include "api/ha/topic_copy.h"
#include "api/ha/topic_setup.h"
#include "api/http/listening.h"
#include "api/serve/controller_life.h"
#include "api/serve/leader_duties.h"
#include "api/serve/recovered_state.h"
#include "api/serve/standby_life.h"
#include "reconcilers/loop/standby/handover.h"
#include "store/log/free_space.h"

namespace esaas::api {
namespace {

namespace fs = std::filesystem;
using ha::steady_now;

constexpr std::chrono::milliseconds kTick{20};
constexpr Duration kPositionEvery = std::chrono::seconds{10};
constexpr Duration kAfterFailedAttempt = std::chrono::milliseconds{250};
/// One that made way stays out of the election until another leads, at most so long: if none can, it must
/// itself be back within the 10 s of a failover.
constexpr Duration kAbstention = std::chrono::seconds{5};
/// For a claimant to read the topic up to its claim; it had caught up before.
constexpr Duration kClaimRead = std::chrono::seconds{60};

/// The topic is fine, and the copy can be made anew from it.
bool is_of_the_copy(const Error& error) {
  return error.code == ErrorCode::kDataLoss &&
         (error.rule == store::topic::kCopyDiverged || error.rule == "copy_broken");
}

template <typename T>
Result<T> blame_copy(Result<T> result) {
  if (!result && result.error().code == ErrorCode::kDataLoss) result.error().rule = "copy_broken";
  return result;
}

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
        membership_(ha_, version, shared_, *link_) {}

  Result<void> run() {
    ESAAS_CHECK(http::check_address_is_free(config_.http.address, config_.http.port));
    for (;;) {
      const Result<void> ended = serve_copy();
      membership_.set({.problem = "its copy of the log is being made"});
      peers_.listener.reset();
      copy_.reset();
      stores_.reset();
      if (ended || !is_of_the_copy(ended.error())) return ended;
      ESAAS_CHECK(set_copy_aside(ended.error()));
    }
  }

 private:
  // ---- The copy ----

  Result<void> serve_copy() {
    if (!fs::exists(config::log_directory(config_.data_dir))) ESAAS_CHECK(seed());
    if (is_stopping_()) return {};
    ESAAS_TRY(stores_, blame_copy(Stores::open(config_)));
    ha::remove_unfinished_seeds(config_.data_dir);
    copy_.emplace(ha_, *stores_->log, config::topic_position_file(config_.data_dir));
    while (!is_stopping_()) {
      ESAAS_TRY(state::FleetState fleet, recover());
      ESAAS_TRY(auto promoted, stand_by(std::move(fleet)));
      if (promoted) ESAAS_CHECK(lead(std::move(*promoted)));
    }
    return copy_->has_caught_up() || peers_.listener ? copy_->save_position() : Result<void>();
  }

  /// From the most advanced controller; if none gives a seed, the whole topic is read.
  Result<void> seed() {
    Result<bool> is_connected = false;
    while (!is_stopping_() && (is_connected = connect(true)) && !*is_connected) std::this_thread::sleep_for(kTick);
    ESAAS_CHECK(is_connected);
    std::this_thread::sleep_for(3 * loop::kPresenceEvery);
    std::vector<ControllerView> others = membership_.all();
    std::erase_if(others, [&](const auto& one) {
      return one.name == ha_.name || one.seq == 0 || !one.problem.empty() || !one.lag;
    });
    // A standby before the leader, which has other work.
    std::ranges::sort(others, {}, [&](const auto& one) {
      return std::pair(*one.lag >= ha_.lease, one.role == ControllerView::Role::kLeader);
    });
    for (const ControllerView& other : others) {
      const auto fetched = ha::fetch_seed(*link_, other.url, config_.data_dir, [this] { return !is_stopping_(); });
      if (fetched) log::info("seeded", {{"from", other.name}});
      if (fetched || is_stopping_()) break;
      log::warning("seed_failed", {{"from", other.name}, {"why", fetched.error().detail}});
    }
    return {};
  }

  /// A power failure may have taken events of the copy that a snapshot has.
  Result<state::FleetState> recover() {
    auto fleet = recover_state(*stores_->log, *stores_->snapshots);
    if (fleet || fleet.error().code != ErrorCode::kDataLoss) return fleet;
    log::warning("snapshot_not_used", {{"why", fleet.error().detail}});
    ESAAS_TRY(const auto files, stores_->snapshots->list());
    std::error_code ignored;
    for (const fs::path& file : files) fs::remove(file, ignored);
    return blame_copy(recover_state(*stores_->log, *stores_->snapshots));
  }

  /// Never deleted: if Kafka has lost events, this is where they still are.
  Result<void> set_copy_aside(const Error& why) {
    const fs::path log = config::log_directory(config_.data_dir);
    const fs::path aside = log.string() + ".dropped-" + std::to_string(to_us(system_now()) / 1'000);
    log::error("copy_dropped", {{"why", why.detail}, {"kept_in", aside.string()}});
    std::error_code error;
    fs::remove_all(config::snapshot_directory(config_.data_dir), error);
    fs::remove_all(config::past_directory(config_.data_dir), error);
    fs::rename(log, aside, error);
    if (!error) return {};
    return fail(ErrorCode::kInternal, "cannot rename " + log.string() + ": " + error.message());
  }

  void save_position_sometimes() {
    if (steady_now() < position_due_) return;
    position_due_ = steady_now() + kPositionEvery;
    if (const auto saved = copy_->save_position(); !saved)
      log::warning("position_not_saved", {{"why", saved.error().detail}});
  }

  // ---- Kafka ----

  /// One attempt. True once the topics are checked and the shared one is read.
  Result<bool> connect(bool may_create) {
    if (has_topics_) {
      if (shared_.gate() != store::topic::Gate::MOVED_OUT || !shared_.is_read().value_or(false))
        return shared_.is_read();
      return fail(ErrorCode::kConflict,
                  "the log was moved out of topic " + ha_.topic + ": remove [ha], or run `esaas log move --to-kafka`");
    }
    if (steady_now() < next_attempt_) return false;
    if (topics_ == nullptr) {
      ESAAS_TRY(topics_, kafka::Topics::open(ha_.kafka));
    }
    const Result<void> checked = ha::ensure_topics(ha_, *topics_, may_create);
    if (!checked && checked.error().code == ErrorCode::kNotFound) return not_moved_yet();
    if (!checked && checked.error().code != ErrorCode::kUnavailable) return std::unexpected(checked.error());
    if (!checked) return note_attempt("waiting_for_kafka", checked.error());
    disposal_.take(std::move(topics_));
    ESAAS_CHECK(shared_.start());
    ESAAS_CHECK(membership_.start());
    has_topics_ = true;
    return false;
  }

  [[nodiscard]] std::unexpected<Error> not_moved_yet() const {
    return fail(ErrorCode::kConflict, config_.data_dir.string() + " has a log, but topic " + ha_.topic +
                                          " has none: check ha.topic and ha.kafka, or run `esaas log move --to-kafka`");
  }

  /// Told once a minute at most, since an outage repeats it four times a second.
  bool note_attempt(std::string_view what, const Error& why) {
    next_attempt_ = steady_now() + kAfterFailedAttempt;
    if (steady_now() < quiet_until_) return false;
    quiet_until_ = steady_now() + std::chrono::minutes{1};
    log::warning(what, {{"why", why.detail}});
    return false;
  }

  // ---- Standing by ----

  /// The state to lead with; nothing when the process stops.
  Result<std::optional<state::FleetState>> stand_by(state::FleetState fleet) {
    StandbyLife life(config_, version_, *stores_, shared_.secrets(), membership_, std::move(fleet));
    membership_.set({.seq = life.seq(), .problem = "it is catching up"});
    // A copy that is still being made would accept tokens that were revoked long ago.
    bool is_whole = peers_.listener || fs::exists(config::topic_position_file(config_.data_dir));
    for (bool serves = false; !is_stopping_();) {
      if (is_whole && !std::exchange(serves, true)) ESAAS_CHECK(serve(life));
      ESAAS_TRY(const std::string problem, follow(life));
      if (membership_.leader()) abstains_until_ = {};
      membership_.set({.seq = life.seq(), .problem = problem, .abstains = steady_now() < abstains_until_});
      is_whole = is_whole || copy_->has_caught_up();
      if (is_whole) save_position_sometimes();
      if (!serves || !problem.empty()) continue;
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

  /// One turn. Answers why this controller cannot lead now; empty: it can.
  Result<std::string> follow(StandbyLife& life) {
    ESAAS_TRY(const bool is_connected, connect(stores_->log->last_seq() == 0));
    const Result<void> followed = is_connected ? copy_->follow(kTick) : Result<void>();
    if (!followed && followed.error().code != ErrorCode::kUnsupportedVersion) return std::unexpected(followed.error());
    if (!is_connected || !followed) std::this_thread::sleep_for(kTick);
    ESAAS_CHECK(blame_copy(life.advance()));
    if (!is_connected) return "it has not reached Kafka";
    if (!followed && !std::exchange(needs_upgrade_, true))
      log::error("needs_upgrade", {{"why", followed.error().detail}});
    if (!followed) return "it needs an upgrade: " + followed.error().detail;
    if (shared_.gate() != store::topic::Gate::OPEN) return "`esaas log move` has not finished";
    if (!copy_->has_caught_up()) return "it is catching up";
    if (copy_->follower().topic_seq() == 0 && life.seq() > 0) return not_moved_yet();
    return own_problem();
  }

  std::string own_problem() {
    if (const auto skew = shared_.clock_skew(); skew && std::chrono::abs(*skew) >= state::kClockStep) {
      return "its clock differs from the leader's by more than a minute";
    }
    if (steady_now() >= disk_due_) {
      disk_due_ = steady_now() + loop::kPresenceEvery;
      has_room_ =
          store::check_reserve(store::probe_file_system(config_.data_dir), config_.free_space_reserve_mib << 20U)
              .has_value();
    }
    return has_room_ ? "" : "its disk is below the reserve of free space";
  }

  /// True: `term_` is the only writer, nobody else can act, and `life` has folded all of the log.
  Result<bool> try_to_claim(StandbyLife& life) {
    if (producer_ == nullptr) {
      ESAAS_TRY(producer_, ha::open_fenced_producer(ha_));
    }
    if (steady_now() < next_attempt_ || !membership_.should_claim()) return false;
    predecessor_ = shared_.with([](const loop::Succession& others) {
      return others.newest() == nullptr ? store::topic::Heartbeat() : *others.newest();
    });
    term_ = std::make_unique<ha::Term>(ha_, shared_, *stores_->log, std::move(producer_));
    term_->set_handovers(predecessor_.handovers());
    if (const auto claimed = term_->claim(); !claimed) {
      disposal_.take(std::move(term_));
      return note_attempt("claim_failed", claimed.error());
    }
    const Result<bool> is_ready = read_up_to_claim(life);
    if (!is_ready.value_or(false)) resign(ha_.name + " could not take over");
    return is_ready;
  }

  Result<bool> read_up_to_claim(StandbyLife& life) {
    const Time deadline = steady_now() + kClaimRead;
    while (!copy_->has_read(term_->claim_offset()) || !term_->is_alone()) {
      ESAAS_TRY(const std::string problem, follow(life));
      if (!problem.empty() || !term_->holds() || is_stopping_() || steady_now() > deadline) return false;
    }
    ESAAS_CHECK(copy_->follower().check_end());
    return shared_.gate() == store::topic::Gate::OPEN;
  }

  // ---- Leading ----

  Result<void> lead(state::FleetState fleet) {
    copy_->pause();
    store::topic::TopicLog log(*stores_->log, *term_);
    std::optional<Error> failed_commit;
    Result<std::string> ended = std::string();
    {
      ControllerLife life(config_, secrets_, version_);
      const auto started = life.start_term({.stores = *stores_,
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
    copy_->advance(log.position());
    if (ended && ended->empty()) ended = ha_.name + " lost its lease: " + term_->why_ended();
    resign(ended ? *ended : ha_.name + " failed: " + ended.error().detail);
    ESAAS_CHECK(ended);
    return {};
  }

  /// Until the term is to end, and why; empty: the lease was lost.
  std::string watch(ControllerLife& life, const store::topic::TopicLog& log) {
    log::info("leading", {{"generation", std::to_string(term_->generation())}});
    quiet_until_ = {};
    loop::Handover handover(ha_.name, term_->generation(), ha_.lease, predecessor_.handovers(), steady_now());
    LeaderDuties duties(life.front(), shared_, [&life] { return life.clock().now(); });
    for (; term_->holds() && !life.has_ended(); std::this_thread::sleep_for(kTick)) {
      if (is_stopping_()) return ha_.name + " was stopped";
      if (life.clock().is_over(read_clocks())) return "the system clock of " + ha_.name + " was changed";
      const loop::ControllerStatus status = life.front().status();
      ha::Membership::Standing standing{.generation = term_->generation(), .seq = status.durable_seq};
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
      copy_->advance(log.position());
      save_position_sometimes();
    }
    return {};
  }

  [[nodiscard]] std::string why_the_term_before_ended() const {
    if (predecessor_.controller().empty()) return {};
    return predecessor_.resigns() ? predecessor_.why() : predecessor_.controller() + " fell silent";
  }

  void resign(const std::string& why) {
    log::warning("term_ended", {{"why", why}});
    membership_.set({.seq = stores_->log->last_seq(), .problem = "it is catching up"});
    term_->resign(why);
    disposal_.take(std::move(term_));
  }

  const config::Config& config_;
  const config::HaConfig& ha_;
  const MesosSecrets& secrets_;
  const std::string& version_;
  const std::function<bool()>& is_stopping_;
  const std::unique_ptr<ha::PeerLink> link_;
  ha::SharedTopic shared_;
  ha::Membership membership_;
  PeerGround peers_{.peers = membership_, .link = *link_, .listener = nullptr};
  ha::Disposal disposal_;
  std::unique_ptr<kafka::Topics> topics_;
  std::unique_ptr<kafka::Producer> producer_;  // connected beforehand, for the next claim
  std::unique_ptr<Stores> stores_;
  std::optional<ha::TopicCopy> copy_;
  std::unique_ptr<ha::Term> term_;
  store::topic::Heartbeat predecessor_;
  bool has_topics_ = false;
  bool has_room_ = true;
  bool needs_upgrade_ = false;
  Time next_attempt_{};
  Time quiet_until_{};
  Time abstains_until_{};
  Time position_due_{};
  Time disk_due_{};
};

}  // namespace

Result<void> run_replica(const config::Config& config, const MesosSecrets& secrets, const std::string& version,
                         const std::function<bool()>& is_stopping) {
  ESAAS_TRY(const ha::Keys keys, ha::read_keys(config.ha->key_file.path));
  ESAAS_TRY(auto link, ha::PeerLink::open(*config.ha, keys));
  return Replica(config, secrets, version, is_stopping, keys, std::move(link)).run();
}

}  // namespace esaas::api
