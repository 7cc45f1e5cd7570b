#pragma once
// Whose votes count in an election, from Elasticsearch 7 on by the voting configuration (nodes/voting.h). Pure.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// From 7.0 on Elasticsearch keeps its voting configuration itself.
bool keeps_voting_configuration(std::string_view version);
/// By the version that the cluster shall run.
bool keeps_voting_configuration(const View& view);

/// A master of 6.x leads the cluster while it is upgraded, and counts by minimum_master_nodes: there are no votes to be
/// handed over, and nobody to ask for it. It tells of no voters, and a node of 7.x tells that there are none.
bool is_led_by_an_older_master(const View& view);

struct VoteCount {
  std::uint32_t others = 0;  ///< voters that are members, without the node
  std::uint32_t needed = 0;  ///< for an election; 0: not known
};

/// By the observed voting configuration where there is one, else by minimum_master_nodes.
VoteCount count_votes(const View& view, const state::Node& node);

/// The node has a vote that counts, or it is not known whether it has, or it leaves and may be given one yet: until it
/// is excluded, it is when another voter goes. Only of a cluster that keeps its voting configuration itself.
bool may_have_vote(const View& view, const state::Node& node);

/// Nobody can take away the vote of a master that is gone, and so it may be one too many for those that are left:
/// before 7.8 only members can be excluded.
bool keeps_lost_vote(const View& view);

/// Null when none is known. An empty one is what a node of 7.x tells while a master of 6.8 is elected still: then
/// minimum_master_nodes counts.
const std::vector<std::string>* voters_of(const View& view);

/// From 7.8 on who is not there can be excluded, by id. While the cluster is upgraded any node may be the one that is
/// asked.
bool excludes_by_id(const View& view);

}  // namespace esaas::reconcile
