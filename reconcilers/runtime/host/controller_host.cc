#include "reconcilers/runtime/host/controller_host.h"

#include <atomic>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <future>
#include <mutex>
#include <optional>

#include "core/events/event.pb.h"
#include "core/state/fleet_state.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/engines/rest/security.h"
#include "reconcilers/loop/owed_answers.h"
#include "reconcilers/runtime/clients/elasticsearch.h"
#include "reconcilers/runtime/clients/probe.h"
#include "reconcilers/runtime/host/command_inbox.h"
#include "reconcilers/runtime/host/companion_secrets.h"
#include "reconcilers/runtime/host/copy_runner.h"
#include "reconcilers/runtime/host/dropped_secrets.h"
#include "reconcilers/runtime/host/live_reads.h"
#include "reconcilers/runtime/host/platform_connections.h"
#include "reconcilers/runtime/host/proxy_calls.h"
#include "reconcilers/runtime/host/snapshot_saver.h"
#include "reconcilers/runtime/host/watchdog.h"
#include "store/os/worker.h"

namespace esaas::loop {
namespace {

namespace asio = boost::asio;

constexpr std::chrono::milliseconds kLeaseLook{100};
constexpr Duration kFreeSpaceInterval = std::chrono::seconds{5};

/// How long a change may take, beyond the time for any answer.
Duration time_to_carry_out(std::string_view path) {
  if (path.contains("/_forcemerge")) return {};  // it goes on without its client
  const bool handles_data = path.starts_with("/_snapshot/") || path.contains("/_flush");
  return handles_data ? std::chrono::minutes{10} : es::kMasterTimeout;
}

}  // namespace

class ControllerHost::Impl final : public Ports {
 public:
  Impl(HostConfig config, store::EventLog& log, store::SnapshotStore* snapshots, state::FleetState recovered)
      : config_(std::move(config)),
        log_(log),
        snapshots_(log, snapshots, config_.snapshot_events, recovered.seq()),
        inbox_(config_.queued_commands_max),
        writer_(store::make_group_commit_writer(log)),
        elasticsearch_(io_, config_.now),
        controller_(config_.controller, std::move(recovered), log, *writer_, published_, *this, platforms_.platform()) {
    if (config_.secrets != nullptr) {
      published_.on_replaced([this](const PublishedState::Change& replaced) { erase_dropped_secrets(replaced); });
    }
  }

  // ---- Life ----

  void start() {
    publish_status();
    asio::post(io_, [this] {
      beat();
      watch_free_space();
      if (!config_.only_reads) controller_.start(config_.now());
      run_turn();
    });
    thread_ = store::start_thread("controller", [this](const std::stop_token&) {
      if (!config_.may_act) io_.run();
      // A wait that a pause has outlasted returns without running anything, so the lease is asked first.
      while (may_act() && !io_.stopped()) io_.run_one_for(kLeaseLook);
      watchdog_.rest();
      ended_.set_value();
    });
  }

  void stop() {
    if (!thread_.joinable()) return;
    asio::post(io_, [this] {
      stopping_ = true;
      platforms_.stop();
      run_turn();
      controller_.when_durable([this] {
        save_snapshot();
        io_.stop();
      });
    });
    // A log that no longer answers must not keep the process from ending.
    ended_.get_future().wait_for(std::chrono::seconds{30});
    io_.stop();
    thread_.join();
    snapshot_pool_.finish();
  }

  void end_term() {
    is_over_ = true;
    io_.stop();
    owed_.end_term();
  }

  /// A process that was paused wakes up inside a step, so the steps that begin something ask again.
  bool may_act() {
    if (config_.may_act && !is_over_ && !config_.may_act()) end_term();
    return !is_over_;
  }

  /// The callback to answer with; null when the term is over and the caller has been told.
  template <typename T>
  std::function<void(Result<T>)> owe(std::function<void(Result<T>)> answer) {
    return owed_.owe(std::move(answer), [](const Error& why) { return Result<T>(std::unexpected(why)); });
  }

  // ---- Ports ----

  void read_failure(FailedTask task) override {
    const TaskOnAgent on_agent{.task_id = task.task_id, .agent_id = task.agent_id};
    live_reads_.read_masked_log(on_agent, [this, task = std::move(task)](const Result<TaskLog>& log) {
      Result<std::string> text = log ? Result<std::string>(log->out + "\n" + log->err) : std::unexpected(log.error());
      controller_.failures().read(task, text, config_.now());
      turn_soon();
    });
  }

  void elasticsearch_observe(ClusterAddress address, reconcile::Questions questions) override {
    if (!may_act()) return;
    std::string name = address.cluster;
    elasticsearch_.observe(
        keys_.target_of(std::move(address)), std::move(questions), config_.elasticsearch_timeout,
        [this, name = std::move(name)](reconcile::Observation observation) {
          controller_.polls().answered(name, std::move(observation), config_.now());
          turn_soon();
        },
        es::SlowQuestions::kDefer);
  }

  void elasticsearch_put(ClusterAddress address, event::Event intent) override {
    if (!may_act()) return;
    es::SettingRequest request = es::setting_request(intent, address.version);
    std::string name = address.cluster;
    const Duration timeout = config_.elasticsearch_timeout + time_to_carry_out(request.path);
    elasticsearch_.put_setting(keys_.target_of(std::move(address)), std::move(request), timeout,
                               [this, name = std::move(name), intent = std::move(intent)](const Result<void>& outcome) {
                                 controller_.requests().setting_answered(name, intent, outcome, config_.now());
                                 turn_soon();
                               });
  }

  void elasticsearch_request(ClusterAddress address, event::Event intent) override {
    if (!may_act()) return;
    const auto& payload = intent.elasticsearch_request_intended();
    const auto answered = [this, name = address.cluster, seq = intent.seq()](const Result<es::RequestAnswer>& answer) {
      controller_.requests().answered(name, seq, answer, config_.now());
      turn_soon();
    };
    auto hash = keys_.hash_for(address.keys, payload);
    auto send = [this, target = keys_.target_of(std::move(address)), payload,
                 answered](const Result<std::string>& made) {
      if (!made)
        return post([answered] { answered(es::RequestAnswer{400, "The password is not in the secret store."}); });
      elasticsearch_.request(target, es::with_hash(payload, *made),
                             config_.elasticsearch_timeout + time_to_carry_out(payload.path()), answered);
    };
    if (!hash) return send(std::string());
    snapshot_pool_.post(
        [this, hash = std::move(hash), send = std::move(send)] { post([send, made = hash()] { send(made); }); });
  }

  void proxy_follow(CompanionAddress address, model::ProxyAccess access, event::Event intent) override {
    if (!may_act()) return;
    proxies_.follow(address, access, intent,
                    [this, address, seq = intent.seq()](const Result<haproxy::Answer>& answer) {
                      const auto heard = answer ? Result<ProxyAnswer>({answer->sessions, answer->up, answer->callers})
                                                : std::unexpected(answer.error());
                      controller_.companions().proxy_answered(address.cluster, address.node, seq, heard, config_.now());
                      turn_soon();
                    });
  }

  void add_credentials(const std::string& keys, const model::Place& place, model::LaunchSpec& launch) override {
    const auto added = keys_.add_credentials(keys, place, launch);
    if (!added) write_note(Severity::kError, "certificate_not_issued", {{"keys", keys}, {"why", added.error().detail}});
    withhold_secrets(launch);
  }

  void add_file_secrets(const std::string& keys, const model::LaunchInputs& inputs,
                        model::LaunchSpec& launch) override {
    const auto added = keys_.add_file_secrets(keys, inputs, launch);
    if (!added) write_note(Severity::kError, "keystore_not_read", {{"keys", keys}, {"why", added.error().detail}});
    // Otherwise add_credentials follows, and withholds them all in one file.
    if (!inputs.secure()) withhold_secrets(launch);
  }

  Result<ClientCredentials> client_credentials(const state::Cluster& cluster) override {
    return keys_.of_clients(cluster);
  }

  bool has_keys(const std::string& keys) override { return keys_.has(keys); }

  std::optional<model::Load> load_of(const state::Cluster& cluster, Time since) override {
    return config_.loads == nullptr ? std::nullopt : config_.loads->since(cluster.created_seq(), since);
  }

  void works_on(const std::string& cluster) override { watchdog_.works_on(cluster); }

  void copy_start(CopyJob job) override {
    const std::string name = job.follower.cluster;
    const auto permit = [this, name](const IndexDrop& drop, const std::function<void(Result<gate::Permit>)>& answer) {
      post([this, name, drop, answer] { controller_.copies().permit_drop(name, drop, answer, config_.now()); });
    };
    auto run = copies_.prepare(name, permit, [this, name](const Result<reconcile::CopyResult>& result) {
      post([this, name, result] { controller_.copies().answered(name, result, config_.now()); });
    });
    proxies_.collect_queries(std::move(job), std::move(run));
  }

  void copy_stop(const std::string& follower) override { copies_.stop(follower); }

  void copy_limit(const std::string& follower, std::uint32_t rate_max_mib) override {
    copies_.limit(follower, rate_max_mib);
  }

  void add_companion_secrets(const model::LaunchInputs& inputs, model::LaunchSpec& launch) override {
    const auto added = add_secrets(keys_, config_.controller.settings, inputs, launch);
    if (!added) write_note(Severity::kError, "companion_secret_missing", {{"why", added.error().detail}});
    withhold_secrets(launch);
  }

  void companion_probe(CompanionAddress address, model::HealthCheck check) override {
    companion::probe(io_, address.host, address.port, std::move(check), config_.companion_timeout,
                     [this, address](const Result<void>& answer) {
                       controller_.companions().probed(address.cluster, address.node, answer, config_.now());
                       turn_soon();
                     });
  }

  /// On the thread that writes snapshots, which waits for the disk as well.
  void digest_sign(event::DigestSigned asked) override {
    snapshot_pool_.post([this, asked = std::move(asked)]() mutable {
      Result<store::SignedDigest> outcome =
          fail(ErrorCode::kUnavailable, "there is no secret store for the signing key");
      if (config_.secrets != nullptr) outcome = store::sign_digest(log_, *config_.secrets, std::move(asked));
      post([this, outcome = std::move(outcome)] { controller_.digests().answered(outcome, config_.now()); });
    });
  }

  void post(std::function<void()> function) override {
    asio::post(io_, [this, function = std::move(function)] {
      if (!may_act()) return;
      function();
      turn_soon();
    });
  }

  void fatal(const Error& error) override {
    write_note(Severity::kError, "commit_failed", {{"why", error.detail}});
    config_.on_fatal(error);
    if (!config_.may_act) std::abort();  // or somebody would be told what is not on disk
    end_term();
  }

  void note(std::string_view what, std::vector<std::pair<std::string_view, std::string>> fields) override {
    std::vector<std::pair<std::string, std::string>> copied;
    for (auto& [name, value] : fields) copied.emplace_back(name, std::move(value));
    write_note(Severity::kWarning, what, std::move(copied));
  }

  // ---- Front ----

  void submit(std::vector<Submission> submissions, Answers answers) {
    if (config_.may_act) {
      answers = owed_.owe(std::move(answers), [count = submissions.size()](const Error& why) {
        return std::vector<Result<Accepted>>(count, std::unexpected(why));
      });
      if (!answers) return;
    }
    CommandInbox::Item item{std::move(submissions), std::move(answers)};
    switch (inbox_.put(item)) {
      case CommandInbox::Put::kFirst: asio::post(io_, [this] { take_commands(); }); return;
      case CommandInbox::Put::kBehindOthers: return;
      case CommandInbox::Put::kFull: break;
    }
    std::vector<Result<Accepted>> refused(
        item.submissions.size(), fail(ErrorCode::kResourceExhausted, "too many commands are waiting for the controller",
                                      "", "queued_commands_max"));
    item.answers(std::move(refused));
  }

  void preview(Submission submission, std::function<void(Result<Preview>)> answer) {
    asio::post(io_, [this, submission = std::move(submission), answer = std::move(answer)] {
      controller_.preview(submission, answer, config_.now());
    });
  }

  void try_each(std::vector<Submission> operations, std::function<void(Result<Trials>)> answer) {
    asio::post(io_, [this, operations = std::move(operations), answer = std::move(answer)] {
      answer(controller_.try_each(operations, config_.now()));
    });
  }

  void ledger(std::function<void(Result<reconcile::Ledger>)> answer) {
    asio::post(io_, [this, answer = std::move(answer)]() mutable {
      controller_.platform().compare(std::move(answer), config_.now());
    });
  }

  void sign_digest(command::Caller caller, std::function<void(Result<std::uint64_t>)> answer) {
    asio::post(io_, [this, caller = std::move(caller), answer = std::move(answer)]() mutable {
      controller_.digests().ask(caller, std::move(answer));
      turn_soon();
    });
  }

  void observe(std::string cluster, reconcile::Questions questions,
               std::function<void(Result<reconcile::Observation>)> answer) {
    asio::post(io_, [this, cluster = std::move(cluster), questions = std::move(questions),
                     answer = std::move(answer)]() mutable {
      live_reads_.observe(cluster, std::move(questions), std::move(answer));
    });
  }

  void read_log(TaskOnAgent task, std::function<void(Result<TaskLog>)> answer) {
    asio::post(io_, [this, task = std::move(task), answer = std::move(answer)]() mutable {
      live_reads_.read_log(task, std::move(answer));
    });
  }

  void read_documents(std::string cluster, EngineRead read, std::function<void(Result<es::RequestAnswer>)> answer) {
    asio::post(io_, [this, cluster = std::move(cluster), read = std::move(read), answer = std::move(answer)]() mutable {
      live_reads_.read_documents(cluster, std::move(read), std::move(answer));
    });
  }

  void read_searches(std::string cluster, std::function<void(Result<haproxy::Searches>)> answer) {
    asio::post(io_, [this, cluster = std::move(cluster), answer = std::move(answer)]() mutable {
      live_reads_.read_searches(controller_.state(), cluster, std::move(answer));
    });
  }

  void propose_adoption(std::string url, std::string tenant,
                        std::function<void(Result<reconcile::AdoptionProposal>)> answer) {
    asio::post(io_, [this, url = std::move(url), tenant = std::move(tenant), answer = std::move(answer)]() mutable {
      live_reads_.propose_adoption(controller_.state(), url, tenant, std::move(answer));
    });
  }

  void refresh_survey(std::function<void()> done) {
    asio::post(io_, [this, done = std::move(done)]() mutable {
      platforms_.refresh_survey([this, done = std::move(done)] {
        publish_status();
        done();
      });
    });
  }

  void vet(std::shared_ptr<const state::Cluster> cluster, std::function<void(std::vector<std::string>)> answer) {
    asio::post(io_, [this, cluster = std::move(cluster), answer = std::move(answer)]() mutable {
      controller_.platform().vet(*cluster, std::move(answer));
    });
  }

  [[nodiscard]] const PublishedState& published() const { return published_; }

  [[nodiscard]] ControllerStatus status() const {
    const std::lock_guard lock(status_mutex_);
    ControllerStatus status = status_;
    status.queued_commands = inbox_.queued();
    status.is_stuck = watchdog_.is_stuck();
    return status;
  }

 private:
  /// On the thread that writes snapshots too: erasing writes files anew. What a crash leaves is erased at the next
  /// start.
  void erase_dropped_secrets(const PublishedState::Change& replaced) {
    auto dropped = dropped_secrets(replaced, published_);
    if (dropped.empty()) return;
    for (const auto& [id, version] : dropped) keys_.forget(id);
    snapshot_pool_.post([this, dropped = std::move(dropped)] {
      const auto erased = config_.secrets->erase_unless(
          [&](std::string_view id, std::uint32_t version) { return !dropped.contains({std::string(id), version}); });
      if (!erased) write_note(Severity::kWarning, "secrets_not_erased", {{"why", erased.error().detail}});
      if (erased && *erased > 0) write_note(Severity::kInfo, "secrets_erased", {{"count", std::to_string(*erased)}});
    });
  }

  void take_commands() {
    if (!may_act()) return;  // a refusal needs no write, so the fence would not stop it
    check_free_space();
    const Time now = config_.now();
    for (CommandInbox::Item& item : inbox_.take_all()) {
      controller_.submit(std::move(item.submissions), std::move(item.answers), now);
    }
    run_turn();
  }

  /// One turn for everything that happened since the last.
  void turn_soon() {
    if (std::exchange(turn_planned_, true)) return;
    asio::post(io_, [this] { run_turn(); });
  }

  void run_turn() {
    turn_planned_ = false;
    if (config_.only_reads || !may_act()) return publish_status();
    const auto next = controller_.turn(config_.now());
    publish_status();
    if (snapshots_.is_due(controller_.durable_seq())) save_snapshot();
    if (!next || stopping_) return;
    timer_.expires_after(std::max<Duration>(*next - config_.now(), Duration{0}));
    timer_.async_wait([this](const boost::system::error_code& ended) {
      if (!ended) run_turn();
    });
  }

  void publish_survey(std::shared_ptr<const loop::Survey> survey) {
    const std::lock_guard lock(status_mutex_);
    status_.survey = std::move(survey);
  }

  void publish_status() {
    const std::lock_guard lock(status_mutex_);
    status_.log_writable = writable_;
    const PlatformStatus platform = controller_.platform().status();
    status_.mesos_connected = platform.connected;
    status_.use_known_until = platform.use_known_until;
    status_.ledger_lines = platform.ledger.by_status;
    status_.stock = platform.ledger.stock;
    status_.framework_id = controller_.state().head.framework_id();
    status_.stopped_reason = controller_.stopped_reason();
    status_.durable_seq = controller_.durable_seq();
    status_.sequenced_seq = controller_.state().seq();
    status_.leader_term = controller_.state().head.leader_term();
    status_.copies_complete_at = controller_.copies().complete_times();
    status_.copy_tallies = copies_.tallies();
    platforms_.describe(status_);
    // What keeps a reader from Mesos is its disk.
    if (config_.only_reads) status_.mesos_problem = store::kDiskFull;
  }

  void withhold_secrets(model::LaunchSpec& launch) {
    if (!launch.in_pod()) config_.withhold_secrets(launch);
  }

  /// Commands come in groups that are committed together, and a group may be large: what was taken since the last look
  /// counts before the next is, and what other programs wrote.
  void check_free_space() {
    if (!config_.free_space) return;
    const auto enough = store::check_reserve(config_.free_space, config_.free_space_reserve_bytes);
    if (writable_ == enough.has_value()) return;
    writable_ = enough.has_value();
    write_note(writable_ ? Severity::kInfo : Severity::kError, writable_ ? "log_writable" : "log_read_only",
               {{"why", enough ? "" : enough.error().detail}});
    controller_.set_writable(writable_);
  }

  void beat() {
    watchdog_.beat();
    beat_timer_.expires_after(config_.stuck_after / 10);
    beat_timer_.async_wait([this](const boost::system::error_code& ended) {
      if (!ended) beat();
    });
  }

  void watch_free_space() {
    check_free_space();
    publish_status();
    free_space_timer_.expires_after(kFreeSpaceInterval);
    free_space_timer_.async_wait([this](const boost::system::error_code& ended) {
      if (!ended) watch_free_space();
    });
  }

  /// None below the reserve of free space: it only makes starts quick.
  void save_snapshot() {
    if (!writable_ || !snapshots_.begin(controller_.state().seq())) return;
    controller_.picture_when_durable([this](Picture whole) {
      snapshot_pool_.post([this, whole = std::move(whole)] {
        if (const auto saved = snapshots_.write(whole); !saved)
          write_note(Severity::kWarning, "snapshot_failed", {{"why", saved.error().detail}});
      });
    });
  }

  void write_note(Severity severity, std::string_view what, std::vector<std::pair<std::string, std::string>> fields) {
    if (config_.note) config_.note(severity, what, std::move(fields));
  }

  HostConfig config_;
  store::EventLog& log_;
  SnapshotSaver snapshots_;
  OwedAnswers owed_;
  CommandInbox inbox_;
  PublishedState published_;
  asio::io_context io_{1};
  asio::executor_work_guard<asio::io_context::executor_type> work_{io_.get_executor()};
  asio::steady_timer timer_{io_};
  asio::steady_timer free_space_timer_{io_};
  asio::steady_timer beat_timer_{io_};
  Watchdog watchdog_{config_.stuck_after, config_.on_stuck};
  store::WorkPool snapshot_pool_{"controller-disk", 1};
  std::unique_ptr<store::LogWriter> writer_;
  es::Client elasticsearch_;
  ClusterKeys keys_{config_.secrets, config_.controller.settings.certificate_lifetime,
                    config_.controller.settings.remotes};
  ProxyCalls proxies_{io_, config_, keys_};
  CopyRunner copies_{keys_, config_.controller.settings.remotes};
  PlatformConnections platforms_{io_,
                                 config_,
                                 {.now = config_.now,
                                  .may_act = [this] { return may_act(); },
                                  .turn_soon = [this] { turn_soon(); },
                                  .note = std::bind_front(&Impl::write_note, this),
                                  .publish_survey = std::bind_front(&Impl::publish_survey, this)}};
  LiveReads live_reads_{config_, published_, keys_, elasticsearch_, platforms_, proxies_};
  Controller controller_;
  bool turn_planned_ = false;
  bool stopping_ = false;
  bool writable_ = true;
  std::atomic<bool> is_over_ = false;
  std::promise<void> ended_;
  mutable std::mutex status_mutex_;
  ControllerStatus status_;
  std::jthread thread_;
};

ControllerHost::ControllerHost(HostConfig config, store::EventLog& log, store::SnapshotStore* snapshots,
                               state::FleetState recovered)
    : impl_(std::make_unique<Impl>(std::move(config), log, snapshots, std::move(recovered))) {}

ControllerHost::~ControllerHost() { impl_->stop(); }

void ControllerHost::start() { impl_->start(); }
void ControllerHost::stop() { impl_->stop(); }
void ControllerHost::end_term() { impl_->end_term(); }

void ControllerHost::submit(std::vector<Submission> submissions, Answers answers) {
  impl_->submit(std::move(submissions), std::move(answers));
}
void ControllerHost::preview(Submission submission, std::function<void(Result<Preview>)> answer) {
  if (auto owed = impl_->owe(std::move(answer))) impl_->preview(std::move(submission), std::move(owed));
}
void ControllerHost::try_each(std::vector<Submission> operations, std::function<void(Result<Trials>)> answer) {
  if (auto owed = impl_->owe(std::move(answer))) impl_->try_each(std::move(operations), std::move(owed));
}
void ControllerHost::observe(std::string cluster, reconcile::Questions questions,
                             std::function<void(Result<reconcile::Observation>)> answer) {
  if (auto owed = impl_->owe(std::move(answer)))
    impl_->observe(std::move(cluster), std::move(questions), std::move(owed));
}
void ControllerHost::read_log(TaskOnAgent task, std::function<void(Result<TaskLog>)> answer) {
  if (auto owed = impl_->owe(std::move(answer))) impl_->read_log(std::move(task), std::move(owed));
}
void ControllerHost::read_documents(std::string cluster, EngineRead read,
                                    std::function<void(Result<es::RequestAnswer>)> answer) {
  if (auto owed = impl_->owe(std::move(answer)))
    impl_->read_documents(std::move(cluster), std::move(read), std::move(owed));
}
void ControllerHost::read_searches(std::string cluster, std::function<void(Result<haproxy::Searches>)> answer) {
  if (auto owed = impl_->owe(std::move(answer))) impl_->read_searches(std::move(cluster), std::move(owed));
}
void ControllerHost::propose_adoption(std::string url, std::string tenant,
                                      std::function<void(Result<reconcile::AdoptionProposal>)> answer) {
  if (auto owed = impl_->owe(std::move(answer)))
    impl_->propose_adoption(std::move(url), std::move(tenant), std::move(owed));
}
void ControllerHost::vet(std::shared_ptr<const state::Cluster> cluster,
                         std::function<void(std::vector<std::string>)> answer) {
  impl_->vet(std::move(cluster), std::move(answer));
}
void ControllerHost::refresh_survey(std::function<void()> done) { impl_->refresh_survey(std::move(done)); }
void ControllerHost::sign_digest(command::Caller caller, std::function<void(Result<std::uint64_t>)> answer) {
  if (auto owed = impl_->owe(std::move(answer))) impl_->sign_digest(std::move(caller), std::move(owed));
}
void ControllerHost::ledger(std::function<void(Result<reconcile::Ledger>)> answer) {
  if (auto owed = impl_->owe(std::move(answer))) impl_->ledger(std::move(owed));
}
const PublishedState& ControllerHost::published() const { return impl_->published(); }
ControllerStatus ControllerHost::status() const { return impl_->status(); }

}  // namespace esaas::loop
