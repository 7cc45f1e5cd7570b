#pragma once
// The write blocks of a switch that the copier will not lift, because the follower has left or leads again, and those
// of a close that was cut short. The cluster that has them lifts them itself, whenever it can. Pure.

#include <vector>

#include "core/events/event.pb.h"
#include "reconcilers/plan/draft.h"
#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// Hands the blocks that `following` lists to the cluster that has them: its source, or after a switch the follower.
void leave_write_blocks(const state::Cluster& follower, std::vector<event::Event>& events);

void reconcile_write_blocks(const View& view, Draft& draft);

/// For the owner of a source outside ESaaS. `also` names an index that may be hidden from wildcards.
std::string command_that_blocks_writes(std::string_view url, const std::string& also = {});

}  // namespace esaas::reconcile
