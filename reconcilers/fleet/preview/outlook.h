#pragma once
// What stands in the way of an upgrade or a restore, by Elasticsearch's answer. Pure.

#include <optional>
#include <set>
#include <string>

#include "core/base/result.h"
#include "core/state/state.pb.h"
#include "reconcilers/plan/observation.h"

namespace esaas::reconcile {

/// A plugin that cannot follow refuses an upgrade before the cluster is looked at.
bool is_of_plugins(const Error& refusal);
/// Whoever removes the plugin wants to know what else is in the way.
Error with_other_obstacles(Error refusal, const state::Cluster& cluster, const std::string& target,
                           const Observation& seen);

struct RestoreOutlook {
  std::string lacks = {};             ///< the snapshot or an index that is not there, as a clause; empty: all are
  std::string open = {};              ///< an index that would be restored and is open in this cluster
  std::set<std::string> closed = {};  ///< indices of this cluster that the restore replaces
  bool is_complete = true;            ///< false: there were too many names to check all
};

/// Nothing: `seen` is null, or does not tell of the snapshot.
std::optional<RestoreOutlook> outlook_of(const model::RestoreSnapshot& wanted, const Observation* seen);

/// A dry run has no offers for a rehearsal, and has applied nothing that could be seen.
bool is_only_of_dry_run(const state::Hold& hold);

}  // namespace esaas::reconcile
