#pragma once
// What has to exist before any Pod of a cluster does: its tenant's namespace, quota, policies and folder of snapshots,
// and its own budget. What somebody changes or deletes of them is put back.

#include "reconcilers/kubernetes/platform/round.h"

namespace esaas::kubernetes {

struct Ground {
  const Namespace* space = nullptr;  ///< null: nothing can be created in it
  bool is_ready = false;             ///< for Pods
  bool allows_no_eviction = false;
  std::string obstacle = {};
  std::string snapshot_claim = {};
};

Ground tend_ground(Round& round, const state::Cluster& cluster);

/// Creates or replaces the object. True when the cache shows it as declared.
bool declare(Round& round, Kind kind, const Store<Declared>& store, boost::json::object manifest, Ground& ground);

/// Why nothing can be created in a namespace of another installation, or of none.
std::string why_foreign(const Namespace& space);

}  // namespace esaas::kubernetes
