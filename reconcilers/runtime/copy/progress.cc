#include "reconcilers/runtime/copy/progress.h"

#include <algorithm>

#include "core/model/capabilities.h"

namespace esaas::copy {

bool Progress::Shard::covers(const Side& side, const Activity& now) const {
  // A write above the checkpoint has its number but may not have been visible yet.
  return copied == now && (!can::kSequenceNumbers.contains(side.version) || now.checkpoint + 1 == now.operations);
}

bool Progress::covers(const Side& side, const IndexActivity& activity) const {
  return std::ranges::all_of(activity.shards, [&](const auto& now) {
    const auto shard = shards.find(now.first);
    return shard != shards.end() && shard->second.covers(side, now.second);
  });
}

std::size_t Progress::bytes() const {
  std::size_t sum = 0;
  for (const auto& [number, shard] : shards) sum += shard.bytes;
  return sum;
}

Progress recall(const Checkpoint& checkpoint, const Side& target, const IndexActivity& on_target) {
  // A first copy has written pages since its last note. Without sequence numbers, a restart hides a client's writes.
  const bool holds = checkpoint.is_filling ? on_target.operations() >= checkpoint.target_operations
                                           : on_target.operations() == checkpoint.target_operations &&
                                                 can::kSequenceNumbers.contains(target.version);
  Progress progress;
  if (!holds || checkpoint.shards.empty()) return progress;
  for (const auto& [number, copied] : checkpoint.shards) {
    progress.shards[number].copied = copied;
    progress.shards[number].is_recalled = true;
  }
  progress.documents = checkpoint.documents;
  progress.is_filling = checkpoint.is_filling;
  progress.is_checked = !checkpoint.is_filling;
  return progress;
}

}  // namespace esaas::copy
