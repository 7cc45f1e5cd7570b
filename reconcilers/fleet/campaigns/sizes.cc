#include "reconcilers/fleet/campaigns/sizes.h"

#include <algorithm>

#include "core/model/request.h"
#include "core/state/fleet_state.h"
#include "core/state/transfers.h"
#include "reconcilers/fleet/preview/restart_time.h"

namespace esaas::campaigns {
namespace {

using reconcile::kNodeStarts;
using reconcile::kRequestIsAnswered;

Duration time_to_replace(const state::Cluster& cluster, const model::Resources& resources) {
  return kNodeStarts + state::time_to_move(cluster, reconcile::assumed_bytes_on(resources));
}

}  // namespace

std::uint32_t wave_size(const model::CampaignPlan& plan, std::uint32_t changed) {
  const model::Waves& waves = plan.waves();
  if (changed == 0) return static_cast<std::uint32_t>(std::max(waves.canaries_size(), 1));
  if (plan.has_agents()) return waves.size_max();  // and no more than one rack
  return static_cast<std::uint32_t>(
      std::min<std::uint64_t>(waves.size_max(), std::uint64_t{changed} * (waves.growth() - 1) + 1));
}

bool is_canary(const model::CampaignPlan& plan, const model::Target& target) {
  return std::ranges::any_of(plan.waves().canaries(), [&](const std::string& name) {
    return name == target.name() || name == target.hostname();
  });
}

Duration time_for(const state::Cluster& cluster, const model::Request& request) {
  if (request.has_label() || model::runs_alongside(request)) return kRequestIsAnswered;
  if (request.has_scale() || request.has_resize()) {
    const model::NodeGroup* group =
        state::find_group(cluster.spec(), request.has_scale() ? request.scale().group() : request.resize().group());
    if (group == nullptr || (request.has_scale() && request.scale().count() >= group->count())) return kNodeStarts;
    return time_to_replace(cluster, group->resources()) * (group->count() - request.scale().count());
  }
  if (request.has_move()) {
    Duration all{0};
    for (const model::NodeGroup& group : cluster.spec().node_groups())
      all += (state::holds_data(group) ? time_to_replace(cluster, group.resources()) : kNodeStarts) * group.count();
    return all;
  }
  const reconcile::Restarts restarts = reconcile::restarts_of(cluster, request);
  return kNodeStarts * std::max(restarts.count, 1U) + restarts.recovery;
}

Duration time_to_vacate(std::span<const state::Cluster* const> clusters, std::string_view agent_id, bool reboots) {
  Duration longest = reboots ? kNodeStarts : Duration{};
  for (const state::Cluster* cluster : clusters) {
    for (const state::Node& node : cluster->nodes()) {
      if (!reboots && node.place().agent_id() == agent_id)
        longest = std::max(longest, time_to_replace(*cluster, node.resources()));
    }
  }
  return longest;
}

}  // namespace esaas::campaigns
