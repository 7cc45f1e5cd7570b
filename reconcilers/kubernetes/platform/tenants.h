#pragma once
// What has to exist before any Pod of a cluster does: its tenant's namespace, quota, policies and folder of snapshots,
// and its own budget. What somebody changes or deletes of them is put back.

#include "reconcilers/kubernetes/platform/round.h"

namespace esaas::kubernetes {

struct Ground {
  const Namespace* space = nullptr;  ///< null: nothing can be created in it
  bool is_ready = false;             ///< for Pods
  std::string obstacle = {};
  std::string snapshot_claim = {};
};

Ground tend_ground(Round& round, const state::Cluster& cluster);

/// Of a cluster that has no place here any more.
void drop_budget(Round& round);

}  // namespace esaas::kubernetes
