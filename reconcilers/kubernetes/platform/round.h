#pragma once
// Round: one comparison of a cluster's state with the cache. What the log does not know yet becomes events, and what
// Kubernetes does not have yet becomes writes. It is level-triggered, so after a crash the next round goes on.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/events/fwd.h"
#include "reconcilers/kubernetes/manifests/manifest.h"
#include "reconcilers/kubernetes/objects/store.h"
#include "reconcilers/kubernetes/watch/writes.h"
#include "reconcilers/nodes/rules/sparing.h"
#include "reconcilers/plan/ledger_line.h"

namespace esaas::kubernetes {

using Events = std::vector<event::Event>;

/// Tasks whose Pod is yet to be seen, by id. Their commands have secrets, so the log cannot give them back: a task that
/// is neither here nor has a Pod has ended. Without a value: the intent is not durable yet.
using Launches = std::map<std::string, std::optional<model::LaunchSpec>, std::less<>>;

/// Since when something has been waited for. It is forgotten by the first round that does not wait for it.
using Waits = std::map<std::string, Time, std::less<>>;

/// What the rounds of a cluster remember of its disruption budget.
struct BudgetMemory {
  reconcile::ShardVerdict shards;
  bool may_be_open = true;  ///< until the cache has shown that it allows nothing
};

struct Round {
  const Options& options;
  const loop::PlatformContext& context;
  const Cache& cache;
  Writes& writes;
  Launches& launches;
  const std::string& cluster;  ///< its name; it may be gone
  const Waits& earlier_waits;
  BudgetMemory& budget;
  Time now;
  Waits waits = {};
  std::vector<reconcile::LedgerLine> lines = {};

  [[nodiscard]] const state::FleetState& fleet() const { return context.journal.state(); }
  [[nodiscard]] bool is_here(std::string_view agent_id) const {
    return model::platform_of_agent(agent_id) == options.name;
  }
  [[nodiscard]] Owner owner_of(const state::Cluster& one) const { return {options, cache.installation, one}; }

  /// Returns what keeps the object from going, if anything does.
  std::string remove(Kind kind, const Meta& present, std::optional<Duration> grace = std::nullopt);

  /// Gives an existing object the overlay's labels and annotations. Returns the obstacle.
  std::string apply_overlay(const state::Cluster& of, Kind kind, const Meta& present);

  Duration waited_for(const std::string& what) {
    const auto earlier = earlier_waits.find(what);
    return now - waits.try_emplace(what, earlier == earlier_waits.end() ? now : earlier->second).first->second;
  }
};

/// The objects of one place. Each is null when there is none. Borrowed of the cache.
struct Site {
  const Pod* pod = nullptr;
  const Pod* growth = nullptr;
  const Claim* claim = nullptr;
  const Volume* volume = nullptr;  ///< once it is retained
  const Service* service = nullptr;

  [[nodiscard]] bool is_empty() const { return !pod && !growth && !claim && !volume && !service; }
};

/// Of the claim that a tenant's volume of snapshots is reserved for. `volume` may be null.
std::string snapshot_claim_name(const Volume* volume);

/// Copies that somebody has made of our objects, under other names or in other namespaces, are not among them.
Site site_of(const Cache& cache, const std::string& place);

/// Null: the Node object does not exist.
const Machine* machine_of(const Cache& cache, const state::Node& node);

/// Its volume is gone, and a backup tool has made its claim again, for a new volume that is not retained yet.
bool is_being_restored(const Cache& cache, const Site& site);

/// It cannot start: its volume is lost, or on a machine that is away.
bool is_stranded(const Cache& cache, const state::Cluster& cluster, const state::Node& node, const Site& site);

}  // namespace esaas::kubernetes
