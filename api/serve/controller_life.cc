#include "api/serve/controller_life.h"

#include <sodium/randombytes.h>

#include <chrono>
#include <string_view>

#include "api/http/listening.h"
#include "api/serve/controller_identity.h"
#include "api/serve/embedded_process.h"
#include "api/serve/failed_commit.h"
#include "api/serve/first_token.h"
#include "api/serve/recovered_state.h"
#include "api/serve/sinks.h"
#include "api/serve/stuck_thread.h"
#include "api/serve/task_user.h"
#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "reconcilers/runtime/gateway/secret.h"
#include "reconcilers/runtime/logging/log.h"
#include "reconcilers/runtime/monitor/fleet_monitor.h"
#include "store/backup/backup_room.h"
#include "store/backup/restore.h"
#include "store/layout.h"
#include "store/log/free_space.h"
#include "store/secrets/references.h"

namespace esaas::api {
namespace {

constexpr Duration kRestoredLately = std::chrono::hours(24 * 30);

}  // namespace

ControllerLife::ControllerLife(const config::Config& config, const MesosSecrets& secrets, const std::string& version)
    : config_(config), secrets_(secrets), version_(version) {}

ControllerLife::~ControllerLife() {
  if (http_) http_->stop();
  monitor_.reset();
  sinks_.reset();
  budgets_.reset();
  backups_.reset();
  if (host_) host_->stop();
  host_.reset();  // before the server: requests that it never answered have timers there
}

Result<void> ControllerLife::start() {
  // Before anything is made or started: the embedded Mesos outlives a start that fails.
  ESAAS_CHECK(http::check_address_is_free(config_.http.address, config_.http.port));
  ESAAS_TRY(own_stores_, Stores::open(config_));
  stores_ = own_stores_.get();
  ESAAS_TRY(state::FleetState fleet, recover_state(*stores_->log, *stores_->snapshots));
  ESAAS_TRY(own_secrets_, store::open_secret_store(store::secret_directory(config_.data_dir)));
  kept_secrets_ = own_secrets_.get();
  return control(*stores_->log, std::move(fleet),
                 [](loop::HostConfig& host) { host.on_fatal = end_after_failed_commit; });
}

Result<void> ControllerLife::start_term(TermGround term) {
  stores_ = &term.stores;
  kept_secrets_ = &term.secrets;
  peers_ = &term.peers;
  return control(term.log, std::move(term.fleet), [&](loop::HostConfig& host) {
    host.controller.name = config_.ha->name;
    host.controller.why_it_leads = term.why;
    host.may_act = term.may_act;
    host.on_fatal = [this, tell = term.on_failed_commit](const Error& why) {
      tell(why);
      has_ended_ = true;
    };
  });
}

void ControllerLife::end_term() {
  if (host_) host_->end_term();
}

Result<void> ControllerLife::control(store::EventLog& log, state::FleetState fleet,
                                     const std::function<void(loop::HostConfig&)>& adjust) {
  begin_clock(fleet.head);
  ESAAS_CHECK(check_framework(fleet));
  ESAAS_CHECK(check_task_user(config_, fleet.head));
  ESAAS_CHECK(forget_secrets(fleet));
  ESAAS_TRY(loop::HostConfig host, host_config(fleet));
  adjust(host);
  auto& controller = host_.emplace(std::move(host), log, &*stores_->snapshots, std::move(fleet));
  controller.start();
  const auto token_file = store::admin_token_file(config_.data_dir);
  ESAAS_TRY(const bool made, ensure_first_token(controller, token_file, clock_->now()));
  if (made) log::info("first_admin_token_written", {{"file", token_file.string()}});
  // Clusters and tokens work without an account, so a full disk here does not end the start.
  const auto password_file = store::admin_password_file(config_.data_dir);
  const auto account = ensure_first_account(controller, *kept_secrets_, password_file);
  if (!account) log::warning("first_account_failed", {{"why", account.error().detail}});
  if (account.value_or(false))
    log::info("first_account_created", {{"user", "admin"}, {"file", password_file.string()}});
  forget_hung_clusters();
  return serve_http(controller);
}

void ControllerLife::begin_clock(const state::Fleet& head) {
  const loop::LifeClock& clock = clock_.emplace(head);
  const Duration corrected{clock.told().corrected_by_us()};
  const Duration ahead = clock.ahead_of_wall(loop::read_clocks());
  if (corrected != Duration{0}) {
    log::warning("clock_was_set", {{"since_event", std::to_string(clock.told().corrected_since_seq())},
                                   {"corrected_by", to_text(corrected)}});
  } else if (ahead >= state::kClockStep) {
    log::warning("clock_is_behind_the_log", {{"by", to_text(ahead)}});
  }
}

/// The one that is named is for a log that knows none; what this log knows are the tasks of another.
Result<void> ControllerLife::check_framework(const state::FleetState& fleet) const {
  const std::string& known = fleet.head.framework_id();
  const std::string& named = config_.mesos.framework_id;
  if (named.empty() || known.empty() || named == known) return {};
  return fail(ErrorCode::kInvalidArgument,
              "mesos.framework_id is " + named + ", but the log in " + config_.data_dir.string() +
                  " belongs to framework " + known + ": remove the setting, or use another data_dir",
              "mesos.framework_id");
}

/// What nothing refers to any more: of users that are gone, of passwords that were changed. But a log that was
/// restored may be taken for a newer one again, whose secrets these are.
Result<void> ControllerLife::forget_secrets(const state::FleetState& fleet) {
  std::error_code ignored;
  std::filesystem::remove(store::secret_directory(config_.data_dir) / store::kUnfinished, ignored);
  ESAAS_TRY(const bool is_restored, store::was_restored_within(*stores_->log, kRestoredLately, clock_->now()));
  if (is_restored) return {};
  const auto needed = store::secrets_of(fleet);
  ESAAS_TRY(const std::size_t erased, kept_secrets_->erase_unless([&](std::string_view id, std::uint32_t version) {
    return is_of_the_controller(id) || needed.contains({std::string(id), version});
  }));
  if (erased > 0) log::info("secrets_erased", {{"count", std::to_string(erased)}});
  return {};
}

Result<loop::HostConfig> ControllerLife::host_config(const state::FleetState& fleet) {
  loop::HostConfig host = host_config_of(config_, secrets_, version_);
  ESAAS_TRY(const auto identity, ensure_controller_identity(*kept_secrets_));
  ESAAS_TRY(proxy_tls_, haproxy::client_context(identity));
  host.controller.settings.haproxy.controller_certificate = identity.certificate;
  host.proxy_tls = proxy_tls_.get();
  if (config_.gateways.exist()) {
    ESAAS_TRY(const auto secret, gateway::ensure_secret(*kept_secrets_));
    host.gateway_key = secret.password;
  }
  host.secrets = kept_secrets_;
  host.loads = &loads_;
  host.controller.load_patience = 3 * config_.monitoring.interval;
  if (config_.monitoring.health_interval.count() != 0)
    host.controller.poll_at_rest = config_.monitoring.health_interval;
  host.controller.incarnation = model::incarnation_of(clock_->now());
  host.controller.installation = model::installation_name(randombytes_random());
  if (config_.mesos.embedded) {
    const auto work_dir = store::embedded_mesos_directory(config_.data_dir);
    // Through an open Mesos a confined task could start one that is not.
    const bool is_new = fleet.seq() == 0 || fleet.head.safe_defaults();
    const bool confines = host.controller.settings.isolation.confine.value_or(is_new);
    ESAAS_TRY(auto credentials, embedded_credentials(work_dir, host.scheduler.principal, confines));
    if (credentials) host.mesos.credentials = std::move(credentials);
    ESAAS_CHECK(set_embedded_limits(work_dir, config_.mesos.embedded_mesos.limits.value_or(is_new && confines)));
    ESAAS_TRY(const std::uint16_t port, find_or_start_embedded_mesos(config_.mesos, work_dir));
    host.mesos.masters = {{"127.0.0.1", port}};
  }
  if (config_.mesos.tls) {
    ESAAS_TRY(tls_, http_client::trusting(config_.mesos.ca_file, "mesos.ca_file"));
    host.mesos.tls = tls_.get();
  }
  host.controller.clock = clock_->told();
  host.controller.hung_clusters = hung_clusters();
  host.on_stuck = [is_replicated = config_.ha.has_value()](const std::string& cluster) {
    end_when_stuck(cluster, is_replicated);
  };
  host.now = [&clock = *clock_] { return clock.now(); };
  if (const std::string& url = config_.isolation.secrets_url; !url.empty() && !config_.mesos.embedded)
    host.withhold_secrets = [this, url](model::LaunchSpec& spec) { secret_files_.withhold(spec, url, clock_->now()); };
  host.note = note_of_controller;
  return host;
}

sinks::Runner& ControllerLife::start_sinks(loop::ControllerHost& controller) {
  sinks::RunnerOptions options;
  options.seed = static_cast<std::uint64_t>(to_us(clock_->now()));
  return sinks_.emplace(
      options, controller, *stores_->log,
      [&secrets = *kept_secrets_](const model::Sink& sink) { return make_destination(sink, secrets); },
      [&log = *stores_->log](const model::Sink& sink, const event::Event& event) {
        return render_for(sink, event, log);
      });
}

/// The reserve is for the log: a backup on another disk need not leave it.
Result<void> ControllerLife::check_backup_room() const {
  const auto& folder = config_.backup.folder;
  const std::uint64_t reserve_bytes = config_.free_space_reserve_mib * 1024 * 1024;
  return store::check_backup_room(*stores_->log, folder, store::probe_file_system(store::existing_part_of(folder)),
                                  store::are_on_one_file_system(config_.data_dir, folder) ? reserve_bytes : 0);
}

Result<void> ControllerLife::serve_http(loop::ControllerHost& controller) {
  const SinkProgress progress = [&runner = start_sinks(controller)](std::string_view sink) {
    return runner.progress(sink);
  };
  ESAAS_CHECK(stores_->keep_past_states(config_));
  const auto now = [&clock = *clock_] { return clock.now(); };
  backups_.emplace(config_.backup, jobs::BackupGround{.front = controller,
                                                      .log = *stores_->log,
                                                      .secrets = *kept_secrets_,
                                                      .now = now,
                                                      .check_room = [this] { return check_backup_room(); }});
  monitor_ = monitor::start_fleet_monitor({config_.monitoring, config_.data_dir, config_.free_space_reserve_mib,
                                           std::chrono::seconds(config_.certificate_lifetime_s), config_.kafkas,
                                           controller, *stores_->log, kept_secrets_, now, &loads_});
  http_.emplace(HttpGround{.config = config_,
                           .version = version_,
                           .controller = controller,
                           .log = *stores_->log,
                           .secrets = *kept_secrets_,
                           .backups = &*backups_,
                           .past_states = *stores_->past_states,
                           .sink_progress = progress,
                           .now = now,
                           .monitor = monitor_.get(),
                           .peers = peers_,
                           .secret_files = &secret_files_});
  ESAAS_CHECK(http_->start());
  budgets_.emplace(controller, *stores_->log, config_.budget_check, now);
  return {};
}

}  // namespace esaas::api
