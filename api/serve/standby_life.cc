#include "api/serve/standby_life.h"

#include <utility>

#include "api/serve/recovered_state.h"
#include "api/serve/stuck_thread.h"
#include "api/serve/wiring.h"
#include "reconcilers/runtime/ha/steady_time.h"

namespace esaas::api {

StandbyLife::StandbyLife(const config::Config& config, const std::string& version, Stores& stores,
                         store::SecretStore& secrets, ha::Membership& membership, state::FleetState fleet)
    : config_(config),
      version_(version),
      stores_(stores),
      secrets_(secrets),
      membership_(membership),
      settings_(host_config_of(config, {}, version).controller.settings),
      snapshots_(*stores.log, &*stores.snapshots, config.snapshot_events, fleet.seq()),
      watchdog_(std::chrono::seconds(config.stuck_after_s),
                [](const std::string& cluster) { end_when_stuck(cluster, true); }),
      standby_(
          std::move(fleet), *stores.log, settings_,
          [&membership](const command::Caller& use) { membership.relay(use); },
          [this](const std::string& cluster) { return plans(cluster); }) {}

StandbyLife::~StandbyLife() {
  if (http_) http_->stop();
}

Result<void> StandbyLife::serve(const PeerGround& peers) {
  ESAAS_CHECK(stores_.keep_past_states(config_));
  http_.emplace(HttpGround{.config = config_,
                           .version = version_,
                           .controller = standby_,
                           .log = *stores_.log,
                           .secrets = secrets_,
                           .backups = nullptr,
                           .past_states = *stores_.past_states,
                           .sink_progress = [](std::string_view) { return std::nullopt; },
                           .now = system_now,
                           .peers = &peers,
                           .is_standby = true});
  return http_->start();
}

Result<void> StandbyLife::advance() {
  const auto leader = membership_.leader();
  const bool leader_acts = leader && leader->mesos_connected && membership_.is_current();
  ESAAS_TRY(const auto differences, standby_.advance(leader_acts, ha::steady_now()));
  for (const auto& difference : differences) {
    log::warning("plan_differs", {{"cluster", difference.cluster}, {"what", difference.what}});
    membership_.relay(difference);
  }
  membership_.set_plans_pending(standby_.plans_pending());
  if (snapshots_.is_due(seq())) save_snapshot();
  return {};
}

bool StandbyLife::plans(const std::string& cluster) {
  if (cluster.empty()) {
    watchdog_.rest();
    return true;
  }
  if (hung_clusters().contains(cluster)) return false;
  watchdog_.works_on(cluster);
  return true;
}

void StandbyLife::save_snapshot() {
  if (!snapshots_.begin(seq())) return;
  loop::Picture whole = standby_.picture();
  whole.head = std::make_shared<const state::Fleet>(standby_.state().head);
  saver_.post([this, whole = std::move(whole)] {
    if (const auto saved = snapshots_.write(whole); !saved)
      log::warning("snapshot_failed", {{"why", saved.error().detail}});
  });
}

}  // namespace esaas::api
