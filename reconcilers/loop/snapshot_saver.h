#pragma once
// SnapshotSaver: saves the state from time to time, so that starts are quick. The state is encoded on its owner's
// thread and written on another, one snapshot at a time.

#include <atomic>
#include <cstdint>
#include <functional>

#include "core/state/fleet_state.h"
#include "store/log/event_log.h"
#include "store/snapshots/snapshot_store.h"

namespace esaas::loop {

class SnapshotSaver {
 public:
  /// `snapshots` null: none are saved. `every_events` 0: none is ever due. The references outlive the saver.
  SnapshotSaver(const store::EventLog& log, store::SnapshotStore* snapshots, std::uint64_t every_events,
                std::uint64_t seq)
      : log_(log), snapshots_(snapshots), every_events_(every_events), seq_(seq) {}

  [[nodiscard]] bool is_due(std::uint64_t seq) const { return every_events_ != 0 && seq >= seq_ + every_events_; }

  /// Encodes the state and returns the job that writes it: for any thread, once the state's newest event is durable.
  /// Null when there is nothing to save or a job is still to be run.
  [[nodiscard]] std::function<Result<void>()> take(const state::FleetState& state);

 private:
  Result<void> write(store::Snapshot& snapshot);

  const store::EventLog& log_;
  store::SnapshotStore* snapshots_;
  const std::uint64_t every_events_;
  std::uint64_t seq_;
  std::atomic<bool> under_way_ = false;
};

}  // namespace esaas::loop
