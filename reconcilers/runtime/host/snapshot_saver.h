#pragma once
// SnapshotSaver: saves the state from time to time, so that starts are quick. It is encoded and written from the
// published objects, on another thread than its owner's, one snapshot at a time.

#include <atomic>
#include <cstdint>

#include "reconcilers/loop/front.h"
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

  /// False when there is nothing to save, or a snapshot is under way. Otherwise `write` has to follow.
  [[nodiscard]] bool begin(std::uint64_t seq);
  /// On any thread. The picture's head is of the picture's seq.
  Result<void> write(const Picture& whole);

 private:
  Result<void> save(const Picture& whole);

  const store::EventLog& log_;
  store::SnapshotStore* snapshots_;
  const std::uint64_t every_events_;
  std::uint64_t seq_;
  std::atomic<bool> under_way_ = false;
};

}  // namespace esaas::loop
