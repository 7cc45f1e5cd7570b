#include "core/commands/set_aside.h"

#include <algorithm>

#include "core/commands/attribution.h"
#include "core/commands/decide_operation.h"
#include "core/events/event.pb.h"

namespace esaas::command {

const state::Hold* hang_of(const state::Cluster& cluster) {
  const auto found = std::ranges::lower_bound(cluster.holds(), kPlanningHung, {}, &state::Hold::rule);
  return found != cluster.holds().end() && found->rule() == kPlanningHung ? &*found : nullptr;
}

event::Event hang_ended() {
  event::Event event;
  event.mutable_hold_ended()->set_rule(std::string(kPlanningHung));
  return event;
}

Result<Events> decide(const state::FleetState& state, const ReinstateCluster& command, const Context& context) {
  if (!context.caller.tenant.empty())
    return fail(ErrorCode::kPermissionDenied, "only an administrator of all tenants can reinstate a cluster");
  ESAAS_TRY(const state::Cluster* cluster, find_visible(state, command.cluster, context));
  const state::Hold* hang = hang_of(*cluster);
  if (hang == nullptr) {
    return fail(ErrorCode::kConflict, "cluster " + command.cluster + " is not set aside for a hang", "",
                "changes_something");
  }
  event::Event event = hang_ended();
  event.set_cluster(cluster->name());
  event.set_tenant(cluster->tenant());
  event.set_cause_seq(hang->seq());
  attribute_with_request(event, context);
  return Events{std::move(event)};
}

}  // namespace esaas::command
