#pragma once
// What a cluster outside ESaaS would be as one of ESaaS, and what stands in the way of that. Pure.

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/model/remote_cluster.h"
#include "reconcilers/engines/launch/catalogue.h"
#include "reconcilers/fleet/preview/outside_answers.h"
#include "reconcilers/plan/observation.h"

namespace esaas::reconcile {

struct AdoptionProposal {
  model::ClusterSpec spec;
  model::Origin origin;
  std::vector<NodeInfo> nodes;
  std::vector<std::string> repositories;
  std::vector<std::string> obstacles;      ///< each would stop a move, or harm the cluster in one
  std::vector<std::string> owner_changes;  ///< to make on the old nodes before a move
  std::vector<std::string> notes;
  std::uint64_t bytes = 0;
  std::uint64_t seconds = 0;  ///< that a move takes, without the waits for the owner
};

/// kUnavailable: the answers are not those of an engine.
Result<std::vector<NodeInfo>> members_in(const OutsideAnswers& answers);
/// `declared` is the definition of a cluster that is watched already. Its files and plugins are no obstacles.
Result<AdoptionProposal> propose_adoption(const OutsideAnswers& answers, const model::RemoteCluster& remote,
                                          const es::Catalogue& catalogue, const model::ClusterSpec& declared = {});

}  // namespace esaas::reconcile
