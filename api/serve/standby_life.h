#pragma once
// StandbyLife: `serve` while another controller leads. It shows the state of its copy of the log and forwards the rest;
// Mesos, Elasticsearch, sinks and backups are the leader's.

#include <optional>
#include <string>

#include "api/serve/http_side.h"
#include "api/serve/stores.h"
#include "reconcilers/runtime/ha/membership.h"
#include "reconcilers/runtime/ha/rules/standby.h"
#include "reconcilers/runtime/host/snapshot_saver.h"
#include "reconcilers/runtime/host/watchdog.h"
#include "store/os/worker.h"

namespace esaas::api {

class StandbyLife {
 public:
  /// What is given by reference outlives it. `fleet` is a fold of the beginning of the copy.
  StandbyLife(const config::Config& config, const std::string& version, Stores& stores, store::SecretStore& secrets,
              ha::Membership& membership, state::FleetState fleet);
  StandbyLife(const StandbyLife&) = delete;
  StandbyLife& operator=(const StandbyLife&) = delete;
  ~StandbyLife();

  /// Begins to answer requests. Errors: those of the server.
  Result<void> serve(const PeerGround& peers);
  /// Folds what the copy has gained, compares plans, and saves a snapshot when one is due. Errors: the log's.
  Result<void> advance();
  void save_snapshot();

  [[nodiscard]] std::uint64_t seq() const { return standby_.state().seq(); }
  /// For the controller that takes this life's place; afterwards there is nothing to do but to destroy it.
  [[nodiscard]] state::FleetState promote() { return standby_.promote(); }

 private:
  /// PlanWatch::Planning
  bool plans(const std::string& cluster);

  const config::Config& config_;
  const std::string& version_;
  Stores& stores_;
  store::SecretStore& secrets_;
  ha::Membership& membership_;
  const reconcile::Settings settings_;
  loop::SnapshotSaver snapshots_;
  store::WorkPool saver_{"standby-disk", 1};
  loop::Watchdog watchdog_;  // over the comparison of plans
  loop::Standby standby_;
  std::optional<HttpSide> http_;
};

}  // namespace esaas::api
