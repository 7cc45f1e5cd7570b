#pragma once
// What a dry run can tell from Elasticsearch's answer, and of an operation that would be queued. Pure.

#include <string>

#include "core/base/result.h"
#include "core/state/state.pb.h"
#include "reconcilers/plan/observation.h"

namespace esaas::reconcile {

/// Some shard has no second copy, so its node cannot be replaced without a gap.
bool has_single_copies(const Observation& seen);

/// The cluster with the count and resources that a scale or a resize asks for.
state::Cluster with_size_of(const model::Request& request, state::Cluster cluster);

/// A plugin that cannot follow refuses an upgrade before the cluster is looked at.
bool is_of_plugins(const Error& refusal);
/// Whoever removes the plugin wants to know what else is in the way.
Error with_other_obstacles(Error refusal, const state::Cluster& cluster, const std::string& target,
                           const Observation& seen);

struct RestoreOutlook {
  std::string lacks = {};  ///< the snapshot or an index that is not there, as a clause; empty: all are
  std::string open = {};   ///< an index that would be restored and is open in this cluster
};

RestoreOutlook outlook_of(const model::RestoreSnapshot& wanted, const Observation& seen);

/// A dry run has no offers for a rehearsal, and has applied nothing that could be seen.
bool is_only_of_dry_run(const state::Hold& hold);

}  // namespace esaas::reconcile
