#pragma once
// Temporary nodes: tasks for which nothing is reserved, and which end by themselves. Rehearsals (rehearsal.h) and
// network trials (network_trial.h) start them, and reconcile_rehearsals follows both to their end. Pure.

#include <optional>
#include <string>
#include <string_view>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

struct TemporaryNode {
  std::string name;
  model::Place place;
  std::optional<std::size_t> offer = {};  ///< nothing on a platform that makes no offers
};

/// On an agent of the platform that the group's nodes may be on. It may have one of them already.
std::optional<TemporaryNode> place_temporary_node(const View& view, const Draft& draft, std::string_view platform,
                                                  const model::NodeGroup& group, const model::Resources& resources);

/// `group` is the one whose configuration it tries with `inputs`; empty for a probe.
void start_temporary_node(const View& view, Draft& draft, const state::Operation& operation, TemporaryNode node,
                          const std::string& group, const model::LaunchInputs& inputs, model::LaunchSpec spec);

}  // namespace esaas::reconcile
