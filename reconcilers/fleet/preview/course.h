#pragma once
// Course: which nodes a request restarts, replaces, adds and removes. The request begins on a copy of the cluster, and
// each node is judged by the predicates that the planner goes by, so a new kind of request needs nothing here. Pure.

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/state/state.pb.h"
#include "reconcilers/plan/observation.h"

namespace esaas::reconcile {

/// With a node and a task for each that its groups still lack.
state::Cluster with_all_nodes(state::Cluster cluster);
/// Once its nodes are as they are wanted. New ones have no place.
state::Cluster when_converged(state::Cluster cluster);
/// Changes what is wanted, and no node. A missing confirmation does not refuse it.
Result<void> imagine_request(state::Cluster& cluster, model::Request request);

struct Course {
  struct Member {
    const state::Node* node;
    const model::NodeGroup* group;
  };

  std::vector<Member> restarted;
  std::vector<Member> replaced;  ///< a new node joins first
  std::vector<Member> removed;
  std::uint64_t added = 0;
  bool all_at_once = false;
  bool grows = false;  ///< some restart only if their agents have room, and are replaced otherwise

  /// Without companions.
  [[nodiscard]] std::uint64_t engine_restarts() const;
};

/// Those whose restart would stop the last copy of a shard. `seen` may be null.
std::set<std::string> nodes_with_single_copies(const state::Cluster& cluster, const Observation* seen);

/// Borrows from `after`. The nodes in `cannot_grow` are replaced if they get another size.
Course course_of(const state::Cluster& before, const state::Cluster& after, const model::Request& request,
                 const std::set<std::string>& cannot_grow);

}  // namespace esaas::reconcile
