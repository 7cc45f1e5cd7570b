#include "reconcilers/runtime/host/snapshot_saver.h"

#include "core/base/assert.h"
#include "core/state/fleet_codec.h"

namespace esaas::loop {

bool SnapshotSaver::begin(std::uint64_t seq) {
  if (snapshots_ == nullptr || seq == 0 || under_way_.exchange(true)) return false;
  seq_ = seq;
  return true;
}

Result<void> SnapshotSaver::write(const Picture& whole) {
  Result<void> saved = save(whole);
  under_way_ = false;
  return saved;
}

Result<void> SnapshotSaver::save(const Picture& whole) {
  ESAAS_ASSERT(whole.head->seq() == whole.seq, "a snapshot has the head of its own event");
  store::Snapshot snapshot;
  snapshot.seq = whole.seq;
  snapshot.fleet = state::encode(*whole.head, whole.clusters, whole.operations);
  ESAAS_TRY(snapshot.hash, log_.hash_of(snapshot.seq));
  return snapshots_->save(snapshot);
}

}  // namespace esaas::loop
