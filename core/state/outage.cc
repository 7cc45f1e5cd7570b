#include "core/state/outage.h"

#include <algorithm>
#include <utility>

#include "core/state/fleet_state.h"
#include "core/state/node_facts.h"

namespace esaas::state {

bool has_all_primaries(const model::Health& health) {
  return health.status() == model::HEALTH_STATUS_GREEN || health.status() == model::HEALTH_STATUS_YELLOW;
}

void note_volume_left(Cluster& cluster, const Node& node, std::int64_t at_us) {
  const model::NodeGroup* group = find_group(cluster.spec(), node.group());
  if (cluster.has_outage() && (group == nullptr || holds_data(*group)))
    cluster.mutable_outage()->set_volume_left_at_us(at_us);
}

bool counts_volume_that_left(const Cluster& cluster) {
  const auto volumes = std::ranges::count_if(cluster.nodes(), [&](const Node& node) {
    const model::NodeGroup* group = find_group(cluster.spec(), node.group());
    const bool may_be_another = node.has_kept_volume() || (!node.lost_volume_id().empty() && !node.task().joined());
    return group != nullptr && holds_data(*group) && is_reserved(node) && node.ever_joined() && !may_be_another;
  });
  return std::cmp_less(volumes, cluster.health().data_nodes());
}

}  // namespace esaas::state
