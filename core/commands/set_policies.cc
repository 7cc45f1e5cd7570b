#include "core/commands/set_policies.h"

#include "core/commands/attribution.h"
#include "core/commands/calendars.h"
#include "core/commands/checks.h"
#include "core/commands/decide_operation.h"
#include "core/commands/validate.h"
#include "core/events/event.pb.h"

namespace esaas::command {

Result<Events> decide(const state::FleetState& state, const SetTenantPolicies& command, const Context& context) {
  const state::Tenant* tenant = state.find_tenant(command.tenant);
  if (tenant == nullptr || !may_see(context.caller, command.tenant)) {
    return fail(ErrorCode::kNotFound, "there is no tenant " + command.tenant);
  }
  if (command.reason.size() > kReasonLengthMax) {
    return refuse("reason", "has more than " + std::to_string(kReasonLengthMax) + " characters", "length");
  }
  ESAAS_CHECK(validate_policies(command.policies, "policies"));
  event::Event event;
  auto& payload = *event.mutable_tenant_policies_set();
  payload.set_name(command.tenant);
  if (tenant->has_policies()) *payload.mutable_before() = tenant->policies();
  *payload.mutable_after() = command.policies;
  payload.set_method(command.method);
  payload.set_url(command.url);
  std::vector<const state::Cluster*> governed = state.clusters_of_tenant(command.tenant);
  std::erase_if(governed, [](const state::Cluster* one) { return one->spec().has_policies() || one->has_deleted(); });
  if (tenant->policies().SerializeAsString() == command.policies.SerializeAsString()) governed.clear();
  ESAAS_TRY(*payload.mutable_reason(), reason_past_freezes(state, governed, command.reason, context));
  event.set_tenant(command.tenant);
  attribute(event, context);
  return Events{std::move(event)};
}

}  // namespace esaas::command
