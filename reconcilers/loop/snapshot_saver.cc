#include "reconcilers/loop/snapshot_saver.h"

#include <memory>

namespace esaas::loop {

std::function<Result<void>()> SnapshotSaver::take(const state::FleetState& state) {
  if (snapshots_ == nullptr || state.seq() == 0 || under_way_.exchange(true)) return nullptr;
  auto snapshot = std::make_shared<store::Snapshot>();
  snapshot->seq = seq_ = state.seq();
  snapshot->fleet = state::encode(state);
  return [this, snapshot] {
    Result<void> written = write(*snapshot);
    under_way_ = false;
    return written;
  };
}

Result<void> SnapshotSaver::write(store::Snapshot& snapshot) {
  ESAAS_TRY(snapshot.hash, log_.hash_of(snapshot.seq));
  return snapshots_->save(snapshot);
}

}  // namespace esaas::loop
