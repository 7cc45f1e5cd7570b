#include "api/serve/serve.h"

#include <pthread.h>
#include <signal.h>

#include <algorithm>
#include <chrono>
#include <iostream>
#include <optional>
#include <utility>

#include "api/config/load.h"
#include "api/serve/controller_life.h"
#include "api/serve/failed_commit.h"
#include "api/serve/reading_life.h"
#include "api/serve/replica.h"
#include "api/serve/stuck_thread.h"
#include "api/serve/task_user.h"
#include "api/serve/wiring.h"
#include "core/base/backoff.h"
#include "reconcilers/kubernetes/client/kubeconfig.h"
#include "reconcilers/kubernetes/platform/drains.h"
#include "reconcilers/runtime/ha/keys.h"
#include "reconcilers/runtime/host/life_clock.h"
#include "reconcilers/runtime/host/remote_access.h"
#include "reconcilers/runtime/kafka/files.h"
#include "reconcilers/runtime/logging/log.h"
#include "store/layout.h"
#include "store/log/free_space.h"

namespace esaas::api {
namespace {

constexpr int kStartFailed = 1;
constexpr int kWrongConfig = 2;
/// Written to see whether there is room: more than what a page or a block that is in use already has left.
constexpr std::size_t kTrialBytes = 256U << 10U;
/// A full disk is looked at this often.
constexpr std::chrono::seconds kLookEvery{2};
/// The longest pause after a start that found too little room although there was some.
constexpr std::chrono::seconds kPauseMax{300};

/// Blocked in every thread that is made from now on, so that one thread can wait for them.
sigset_t block_signals() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGTERM);
  sigaddset(&signals, SIGINT);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  ::signal(SIGPIPE, SIG_IGN);
  return signals;
}

/// The signal that came; nothing when none did.
std::optional<int> wait_for_signal(const sigset_t& signals, std::chrono::seconds timeout) {
  const timespec time{.tv_sec = timeout.count(), .tv_nsec = 0};
  const int received = ::sigtimedwait(&signals, nullptr, &time);
  return received > 0 ? std::optional(received) : std::nullopt;
}

/// From its start to its end: one life after the other, as the disk allows.
class Service {
 public:
  Service(config::Config config, MesosSecrets secrets, std::string version, const sigset_t& signals)
      : config_(std::move(config)), secrets_(std::move(secrets)), version_(std::move(version)), signals_(signals) {}

  int run() {
    recall_hung_clusters();
    if (config_.ha) return replicate();
    if (std::filesystem::exists(store::topic_position_file(config_.data_dir))) {
      log::error(
          "start_failed",
          {{"why",
            config_.data_dir.string() +
                " holds a copy of a log in Kafka: restore the table [ha], or run `esaas log move --from-kafka`"}});
      return kStartFailed;
    }
    bool reads = takes_over_from_full_disk() || is_disk_full();
    for (;;) {
      const std::optional<int> ended = reads ? read() : control();
      if (ended) return *ended;
      reads = !reads;
    }
  }

 private:
  int replicate() {
    std::optional<int> received;
    const auto is_stopping = [&] {
      if (!received) received = wait_for_signal(signals_, std::chrono::seconds{0});
      return received.has_value();
    };
    const auto ended = run_replica(config_, secrets_, version_, is_stopping);
    if (ended) return end_by(received.value_or(SIGTERM));
    log::error("ending", {{"why", ended.error().detail}});
    return kStartFailed;
  }

  /// Each answers the exit code, or nothing when the other life is to follow.
  std::optional<int> control() {
    for (;;) {
      ControllerLife life(config_, secrets_, version_);
      if (const auto started = life.start(); !started) return end_by(started.error());
      pause_ = kLookEvery;
      while (!life.clock().is_over(loop::read_clocks())) {
        if (const auto received = wait_for_signal(signals_, kLookEvery)) {
          finish_drain(life.front());
          return end_by(*received);
        }
      }
      log::info("begins_anew", {{"why", "the system clock was changed"}});
    }
  }

  /// A drain evicts the controller's Pod at once, and then waits for Pods that only the controller can stop. So it
  /// works on in its grace period, until a second signal at most.
  void finish_drain(loop::Front& front) const {
    // The cordon may reach the controller after the signal, and a Pod that moves waits for its machine for a moment.
    constexpr int kQuietSeconds = 5;
    for (const kubernetes::Config& one : config_.kubernetes) {
      bool has_told = false;
      for (int quiet_s = 0; !one.options.controller_machine.empty() && quiet_s < kQuietSeconds; ++quiet_s) {
        if (wait_for_signal(signals_, std::chrono::seconds{1})) return;
        const loop::Picture fleet = front.picture();
        const auto needs_it = [&](const auto& cluster) {
          return kubernetes::is_needed_by_drain(one.options, *fleet.head, *cluster);
        };
        if (std::ranges::none_of(fleet.clusters, needs_it)) continue;
        quiet_s = 0;
        if (!std::exchange(has_told, true)) log::info("stays_for_drain", {{"machine", one.options.controller_machine}});
      }
    }
  }

  std::optional<int> read() {
    ReadingLife life(config_, version_);
    if (const auto started = life.start(); !started) {
      log::error("start_failed", {{"why", "the disk is full: " + started.error().detail}});
      return kStartFailed;
    }
    log::error("disk_full", {{"why", "changes are refused until space is freed in " + config_.data_dir.string()}});
    do {
      if (const auto received = wait_for_signal(signals_, pause_)) return end_by(*received);
    } while (!has_room_again());
    log::info("disk_has_room", {{"directory", config_.data_dir.string()}});
    return std::nullopt;
  }

  /// Of a controller that could not start.
  std::optional<int> end_by(const Error& why) {
    const bool is_for_want_of_room = store::is_disk_full(why) || is_disk_full();
    log::error(is_for_want_of_room ? "no_room_to_start" : "start_failed", {{"why", why.detail}});
    if (!is_for_want_of_room) return kStartFailed;
    pause_ = std::chrono::floor<std::chrono::seconds>(doubled(pause_, 1, kPauseMax));
    return std::nullopt;
  }

  static int end_by(int signal) {
    log::info("stopping", {{"signal", std::to_string(signal)}});
    return 0;
  }

  /// Of a data directory that is there: there is nothing to read in another.
  [[nodiscard]] bool is_disk_full() const {
    const auto tried = store::try_to_write(config_.data_dir, kTrialBytes);
    return !tried && store::is_disk_full(tried.error());
  }

  [[nodiscard]] bool has_room_again() const {
    const std::uint64_t reserve_bytes = config_.free_space_reserve_mib * 1024 * 1024;
    return store::check_reserve(store::probe_file_system(config_.data_dir), reserve_bytes) &&
           store::try_to_write(config_.data_dir, kTrialBytes);
  }

  const config::Config config_;
  const MesosSecrets secrets_;
  const std::string version_;
  const sigset_t signals_;
  std::chrono::seconds pause_ = kLookEvery;
};

}  // namespace

int serve(const std::string& config_file, bool check_only, const std::string& version) {
  const auto environment = config::read_environment();
  auto config = config::load(config_file, environment);
  if (!config) {
    std::cerr << config::to_text(config.error(), config_file);
    return kWrongConfig;
  }
  auto secrets = read_secrets(config->mesos, environment);
  if (!secrets) {
    std::cerr << config::to_text(secrets.error(), config_file);
    return kWrongConfig;
  }
  if (const auto keys = config->ha ? ha::read_keys(config->ha->key_file.path) : ha::Keys(); !keys) {
    std::cerr << config::to_text({{config->ha->key_file.line, "ha.key_file", keys.error().detail}}, config_file);
    return kWrongConfig;
  }
  std::vector<model::KafkaCluster> kafkas = config->kafkas;
  if (config->ha) kafkas.emplace_back(config->ha->kafka).name = "of [ha]";
  for (const model::KafkaCluster& one : kafkas) {
    for (const auto& file : {kafka::read_password(one), kafka::read_authorities(one), kafka::read_certificate(one)}) {
      if (file) continue;
      std::cerr << config_file << ": kafka " << one.name << ": " << file.error().detail << "\n";
      return kWrongConfig;
    }
  }
  for (const model::RemoteCluster& one : config->remotes) {
    const auto access = loop::read_access(one);
    if (access) continue;
    std::cerr << config_file << ": remote " << one.url << ": " << access.error().detail << "\n";
    return kWrongConfig;
  }
  for (const kubernetes::Config& one : config->kubernetes) {
    const auto access = kubernetes::read_access(one.access, false);
    if (access) continue;
    std::cerr << config_file << ": kubernetes " << one.options.name << ": " << access.error().detail << "\n";
    return kWrongConfig;
  }
  if (check_only) {
    if (const auto fits = check_task_user(*config); !fits) {
      std::cerr << config_file << ": " << fits.error().detail << "\n";
      return kWrongConfig;
    }
    std::cout << config_file << " is valid\n";
    return 0;
  }
  const sigset_t signals = block_signals();  // first: the log has a thread too
  log::start(config->log.level, config->log.format);
  return Service(std::move(*config), std::move(*secrets), version, signals).run();
}

}  // namespace esaas::api
