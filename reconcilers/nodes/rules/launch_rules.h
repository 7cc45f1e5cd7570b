#pragma once
// When a node that has a place may be launched.

#include <span>
#include <vector>

#include "reconcilers/nodes/rules/rule.h"

namespace esaas::reconcile {

/// A place that this plan has chosen and the state does not know yet.
struct PlannedPlace {
  const state::Node* node = nullptr;
  model::Place place;    ///< without a volume id until its event is made
  std::string offer_id;  ///< empty on a platform that makes no offers
  std::vector<model::Figure> basis;
};

struct LaunchSubject {
  const state::Node& node;  ///< one that keeps nothing has no place yet
  std::span<const PlannedPlace> planned;
  bool is_before_stop = false;  ///< see before7/write_stop.h
};

using LaunchRule = Rule<LaunchSubject>;

extern const std::span<const LaunchRule> kLaunchRules;

/// Holds by the rule that refuses; true when the node may be launched.
bool may_launch(const View& view, Draft& draft, const LaunchSubject& subject);

/// Where the node is or will be; null while it has no place, or its platform has not scheduled it.
const model::Place* place_of(const state::Node& node, std::span<const PlannedPlace> planned);

/// The exit from a wait for a node, to follow a sentence.
std::string how_to_give_up(const View& view, const std::string& node);

}  // namespace esaas::reconcile
