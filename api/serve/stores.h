#pragma once
// Stores: the log of a data directory with its snapshots and past states. Alone, a controller opens them for one life;
// among several, they stay open while it changes between standby and leader.

#include <memory>
#include <optional>

#include "api/config/config.h"
#include "reconcilers/runtime/jobs/past_keeper.h"
#include "store/log/rocksdb_event_log.h"
#include "store/snapshots/past_states.h"
#include "store/snapshots/snapshot_store.h"

namespace esaas::api {

struct Stores {
  /// Creates what is missing. With `config.ha` the log is opened as a copy.
  static Result<std::unique_ptr<Stores>> open(const config::Config& config);
  /// Opens the past states and starts their keeper, unless that has been done. Left until the state is recovered, so
  /// that the keeper does not slow a start.
  Result<void> keep_past_states(const config::Config& config);

  std::unique_ptr<store::DurableLog> log;
  std::optional<store::SnapshotStore> snapshots;
  std::unique_ptr<store::PastStates> past_states;
  std::optional<jobs::PastKeeper> past_keeper;
};

}  // namespace esaas::api
