#pragma once
// How many master-eligible nodes there are, could be and shall be. What must follow from it:
// before7/minimum_master_nodes.h. Pure.

#include <cstdint>
#include <optional>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

constexpr std::uint32_t quorum(std::uint32_t masters) { return masters / 2 + 1; }

struct MasterCount {
  /// Could be up at once; one that waits for its first launch is not in it.
  std::uint32_t possible = 0;
  /// Of those: the ones that were never seen as members.
  std::uint32_t never_joined = 0;
  /// Of `possible`: they stay, have lost their place, and have no other yet.
  std::uint32_t without_machine = 0;
  /// Are up, and listed by the fresh observation.
  std::uint32_t joined = 0;
  /// Of the nodes that do not leave.
  std::uint32_t planned = 0;
  /// `possible` and the next one; until the cluster is complete for the first time, all planned.
  std::uint32_t to_be_ready_for = 0;
  /// The value in force lies between these. They differ only while a change is on its way: what was
  /// applied last and what the newest observation shows need not be of one moment. 0: none is set.
  std::uint32_t in_force_min = 0;
  std::uint32_t in_force_max = 0;
  /// Placed, and waits for its first launch into a cluster that has formed; or null.
  const state::Node* next = nullptr;
  /// An incomplete cluster has the quorum of all planned masters, unless that is beyond those which formed it.
  bool start_together = false;
};

MasterCount count_masters(const View& view);

/// It waits for its first launch into a cluster that has formed.
bool is_new_master(const View& view, const state::Node& node);
std::optional<Refusal> refuse_unjoined_masters(const MasterCount& masters);
/// The cluster has a master, and each master-eligible node that is missing has no machine.
bool lacks_only_machines(const MasterCount& masters);

/// The group that gets one node more until a master is elected, or null. A master that was leaving has been given up,
/// so nothing replaces it, and those that are left are one vote short of the quorum that they have stored.
const model::NodeGroup* group_that_lends_a_vote(const View& view);

/// It has only ever had one master, whose own configuration says one. A stored one would rule on a second master too.
bool needs_no_stored_quorum(const View& view);

/// The second master of a cluster whose quorum is still one, if it holds data: it gets no shard yet.
bool waits_for_quorum_of_two(const View& view, const state::Node& node);

}  // namespace esaas::reconcile
