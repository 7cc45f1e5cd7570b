#include "core/state/outage.h"

#include "core/state/fleet_state.h"

namespace esaas::state {

bool has_all_primaries(const model::Health& health) {
  return health.status() == model::HEALTH_STATUS_GREEN || health.status() == model::HEALTH_STATUS_YELLOW;
}

void note_volume_left(Cluster& cluster, const Node& node, std::int64_t at_us) {
  const model::NodeGroup* group = find_group(cluster.spec(), node.group());
  if (cluster.has_outage() && (group == nullptr || holds_data(*group)))
    cluster.mutable_outage()->set_volume_left_at_us(at_us);
}

}  // namespace esaas::state
