#include "reconcilers/fleet/reports/planned_work.h"

namespace esaas::reports {

PlannedWork::PlannedWork(std::shared_ptr<const state::Fleet> head) : head_(std::move(head)) {
  for (const model::Campaign& campaign : head_->campaigns()) {
    auto& by_name = campaign.plan().has_agents() ? by_agent_ : by_cluster_;
    for (const model::Target& target : campaign.waiting()) by_name[target.name()].push_back({&campaign, false});
    for (const model::CampaignStep& step : campaign.steps()) by_name[step.target().name()].push_back({&campaign, true});
  }
}

std::vector<PlannedWork::Entry> PlannedWork::of(const state::Cluster& cluster) const {
  std::vector<Entry> entries;
  if (const auto found = by_cluster_.find(cluster.name()); found != by_cluster_.end()) {
    for (const Entry& entry : found->second) {
      // A younger cluster has only the name of the target, and may be another tenant's.
      if (cluster.created_seq() < entry.campaign->requested_seq()) entries.push_back(entry);
    }
  }
  if (by_agent_.empty()) return entries;
  for (const state::Node& node : cluster.nodes()) {
    const auto found = by_agent_.find(node.place().agent_id());
    if (found == by_agent_.end()) continue;
    for (const Entry& entry : found->second) entries.emplace_back(entry).node = node.name();
  }
  return entries;
}

}  // namespace esaas::reports
