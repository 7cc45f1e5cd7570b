#pragma once
// Volumes and indices that are kept for a second chance (decision 0045): how keeping begins, and when it ends. Pure.

#include <string>
#include <vector>

#include "core/events/event.pb.h"
#include "reconcilers/plan/draft.h"
#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// `place` is cut down to its disk.
event::Event volume_kept(model::Place place, Time until, std::string why);
/// The stopped node leaves its place, whose volume is kept. With `returns` it starts there again.
void keep_place(Draft& draft, const state::Node& node, Time until, bool returns, std::string why);
event::Event kept_purged(const state::Cluster& cluster, const model::Kept& kept, model::Warrant warrant);
event::Event kept_ended(const std::string& name, std::string why);

/// With no more CPU and memory than its group has now. The node can start on one machine only and nothing replaces it
/// before that, so a smaller size would otherwise never reach it.
model::Resources size_on_kept_volume(const state::Cluster& cluster, const state::Node& node);

/// A restored log does not know what was undeleted or restored since. So what it keeps is kept for `keep_for` at
/// least, once after each `restore`.
std::vector<event::Event> prolonged_after(const event::Event& restore, const state::Cluster& cluster, Time now,
                                          Duration keep_for);

/// Purges what has had its time. A volume goes only while its cluster shows that it can do without it.
void reconcile_kept(const View& view, Draft& draft);
/// For a cluster that is being deleted. True when nothing is left to wait for.
bool purge_all_kept(const View& view, Draft& draft);

}  // namespace esaas::reconcile
