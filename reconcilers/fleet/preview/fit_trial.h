#pragma once
// FitTrial: places nodes on paper, by the rules and in the order of placement/. The spread over zones is left out,
// since it gives way when no zone has room. Pure; one thread.

#include <cstdint>
#include <map>
#include <optional>
#include <set>

#include "core/state/state.pb.h"
#include "reconcilers/nodes/placement/group_constraints.h"
#include "reconcilers/plan/offers/offer_set.h"

namespace esaas::reconcile {

/// What the nodes of one group need, and get.
struct GroupFit {
  std::uint32_t needing = 0;  ///< nodes that need more room than they have
  std::uint32_t waiting = 0;  ///< of them, those that find none
  /// The most that is free on any agent that the first of those may use. Nothing: it may use none.
  std::optional<Quantities> most_free = {};
  std::vector<std::string> replaced = {};
};

/// Then none of them can restart to grow.
bool quorum_needs_each_node(const state::Cluster& cluster, const model::NodeGroup& group);

class FitTrial {
 public:
  /// `room` has one offer for each agent, and outlives this.
  FitTrial(const OfferSet& room, Time now) : room_(room), now_(now) {}

  /// Gives the group its count and size in `cluster`. With `has_single_copies` no data node can restart to grow.
  GroupFit fill(state::Cluster& cluster, const model::NodeGroup& group, bool has_single_copies);
  /// Gives the node a new place, and then takes its old one away. False: there is none, and all stays as it is.
  bool move(state::Cluster& cluster, state::Node& node, GroupFit& fit);

 private:
  [[nodiscard]] const Offer& agent(std::size_t index) const;
  /// Null: the master does not list the agent.
  Offer* change(std::string_view agent_id);
  [[nodiscard]] std::set<std::size_t> agents_in_use(const state::Cluster& cluster, const model::NodeGroup& group) const;
  bool place(const state::Cluster& cluster, const model::NodeGroup& group, state::Node& node,
             GroupConstraints& constraints, GroupFit& fit);
  bool take_where_it_is(const model::Place& held, const model::Resources& wanted);
  void release(const state::Node& node);

  const OfferSet& room_;
  Time now_;
  std::map<std::size_t, Offer> changed_;  // by index in room_
};

}  // namespace esaas::reconcile
