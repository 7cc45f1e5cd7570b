#pragma once
// ControllerLife: `serve` as it should be: the controller controls, and everything that goes with it runs. One life is
// one object: nothing of it is left for the next. Everything is built in the order in which it depends on each other,
// and taken down in the opposite one.

#include <atomic>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <thread>

#include "api/config/config.h"
#include "api/routes/fleet/secret_files.h"
#include "api/serve/http_side.h"
#include "api/serve/stores.h"
#include "api/serve/wiring.h"
#include "core/state/fleet_state.h"
#include "reconcilers/runtime/host/controller_host.h"
#include "reconcilers/runtime/host/life_clock.h"
#include "reconcilers/runtime/http/fetch.h"
#include "reconcilers/runtime/jobs/backup_keeper.h"
#include "reconcilers/runtime/jobs/budget_watch.h"
#include "reconcilers/runtime/monitor/monitor.h"
#include "reconcilers/runtime/sinks/runner.h"
#include "store/secrets/secret_store.h"

namespace esaas::api {

/// What the leader among several controllers takes over from the standby that it was. The references outlive the life.
struct TermGround {
  Stores& stores;
  store::EventLog& log;  ///< appends through Kafka
  store::SecretStore& secrets;
  state::FleetState fleet;
  const PeerGround& peers;
  std::string why;  ///< the term before ended
  std::function<bool()> may_act;
  std::function<void(const Error&)> on_failed_commit;
};

class ControllerLife {
 public:
  /// What is given outlives it.
  ControllerLife(const config::Config& config, const MesosSecrets& secrets, const std::string& version);
  ControllerLife(const ControllerLife&) = delete;
  ControllerLife& operator=(const ControllerLife&) = delete;
  ~ControllerLife();

  /// Until it serves. After an error there is nothing to do but to destroy it.
  Result<void> start();
  /// The same for one term on a log in Kafka.
  Result<void> start_term(TermGround term);
  /// Stops all action at once, and tells who waits that the outcome is unknown.
  void end_term();
  /// A commit of the term has failed.
  [[nodiscard]] bool has_ended() const { return has_ended_; }

  // Of one that has started:
  [[nodiscard]] const loop::LifeClock& clock() const { return *clock_; }
  [[nodiscard]] loop::Front& front() { return *host_; }

 private:
  Result<void> control(store::EventLog& log, state::FleetState fleet,
                       const std::function<void(loop::HostConfig&)>& adjust);
  void begin_clock(const state::Fleet& head);
  [[nodiscard]] Result<void> check_framework(const state::FleetState& fleet) const;
  Result<void> forget_secrets(const state::FleetState& fleet);
  Result<loop::HostConfig> host_config(const state::FleetState& fleet);
  sinks::Runner& start_sinks(loop::ControllerHost& controller);
  [[nodiscard]] Result<void> check_backup_room() const;
  Result<void> serve_http(loop::ControllerHost& controller);

  const config::Config& config_;
  const MesosSecrets& secrets_;
  const std::string& version_;
  std::optional<loop::LifeClock> clock_;
  http_client::Tls tls_;
  std::unique_ptr<boost::asio::ssl::context> proxy_tls_;
  std::unique_ptr<store::SecretStore> own_secrets_;  // of a controller that is alone
  std::unique_ptr<Stores> own_stores_;
  store::SecretStore* kept_secrets_ = nullptr;
  Stores* stores_ = nullptr;
  const PeerGround* peers_ = nullptr;
  std::atomic<bool> has_ended_ = false;
  SecretFiles secret_files_;
  loop::RecentLoads loads_;
  std::optional<loop::ControllerHost> host_;
  std::optional<jobs::BackupKeeper> backups_;
  std::optional<jobs::BudgetWatch> budgets_;
  std::optional<sinks::Runner> sinks_;
  std::unique_ptr<monitor::Monitor> monitor_;
  std::optional<HttpSide> http_;
};

}  // namespace esaas::api
