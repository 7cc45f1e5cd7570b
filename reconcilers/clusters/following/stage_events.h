#pragma once
// The events by which followers change their stage. Each names its cluster, since a switch changes several at once.
// Pure.

#include <string>
#include <vector>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

event::Event stage_changed(const state::Cluster& cluster, model::Following after, model::CopyStage stage,
                           std::string why);
event::Event following_ended(std::string why);

std::vector<event::Event> copy_began(const state::Cluster& cluster, const model::CopyCluster& request);
/// The follower of the view leads, and its source and that one's other followers follow it.
/// `differences` stay with the source, for whoever releases it.
std::vector<event::Event> switched(const View& view, bool forced, const std::string& why,
                                   const std::vector<std::string>& differences);
std::vector<event::Event> cluster_released(const View& view);

}  // namespace esaas::reconcile
