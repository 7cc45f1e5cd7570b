#pragma once
// Whether others may stop one node of a cluster without the controller, as a drain of Kubernetes does. They choose the
// node, so the cluster has to be able to spare each. Pure.

#include <cstdint>

#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

enum class Spare : std::uint8_t {
  kNone,
  kOne,
  kAsBefore,  ///< nothing is known that would change the last verdict
};

/// The part of a verdict that costs a pass over all shards. It holds for as long as the cluster state does.
struct ShardVerdict {
  std::int64_t state_version = 0;
  bool can_spare = false;
};

Spare nodes_to_spare(const View& view, ShardVerdict& shards);

}  // namespace esaas::reconcile
