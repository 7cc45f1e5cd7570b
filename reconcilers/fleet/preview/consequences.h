#pragma once
// What a change would come to, in plain sentences, before anybody asks for it: which nodes restart and how, what moves,
// what cannot be taken back, what each step waits for. For the dry run. Pure.

#include <cstdint>
#include <string>
#include <vector>

#include "core/model/model.pb.h"
#include "core/state/state.pb.h"
#include "reconcilers/plan/observation.h"

namespace esaas::reconcile {

/// In the order in which they should be read; none when there is nothing to say. `before` is null for a create. Nothing
/// is checked but what keeps a cluster from a later version, where `seen` is what Elasticsearch answered just now: all
/// else that would be refused has consequences here all the same.
std::vector<std::string> consequences(const state::Cluster* before, const model::Request& request,
                                      const Observation* seen = nullptr);

/// Whether `consequences` reads `seen` for this request.
bool needs_observation(const state::Cluster& cluster, const model::Request& request);

struct NodeChanges {
  std::uint64_t restarted = 0;  ///< or replaced by one of another size
  std::uint64_t added = 0;
  std::uint64_t removed = 0;
  bool all_at_once = false;
};

/// The same in figures, companions included. `after` is the cluster once the operation has begun.
NodeChanges node_changes(const state::Cluster* before, const state::Cluster& after, const model::Request& request);

}  // namespace esaas::reconcile
