// decide for the end of tenants.

#include "core/commands/tenants.h"

#include <algorithm>

#include "core/billing/calendar.h"
#include "core/commands/attribution.h"
#include "core/commands/checks.h"
#include "core/commands/validate.h"
#include "core/events/event.pb.h"

namespace esaas::command {
namespace {

/// One without amounts promises and limits nothing: that is how it is taken away.
bool has_amounts(const model::Quota& quota) {
  return quota.guarantee().ByteSizeLong() > 0 || quota.limit().ByteSizeLong() > 0;
}

}  // namespace

Result<std::vector<event::Event>> decide(const state::FleetState& state, const DeleteTenant& command,
                                         const Context& context) {
  if (!context.caller.tenant.empty()) {
    return fail(ErrorCode::kPermissionDenied, "only an administrator of all tenants can delete tenants");
  }
  const state::Tenant* tenant = state.find_tenant(command.name);
  if (tenant == nullptr) return fail(ErrorCode::kNotFound, "there is no tenant " + command.name);
  if (command.reason.size() > kReasonLengthMax) {
    return refuse("reason", "has more than " + std::to_string(kReasonLengthMax) + " characters", "length");
  }
  std::vector<std::string> clusters;
  for (const state::Cluster* cluster : state.clusters_of_tenant(command.name)) clusters.push_back(cluster->name());
  if (!clusters.empty()) {
    return fail(ErrorCode::kConflict,
                "tenant " + command.name + " still has clusters; delete them first: " + joined(clusters), "name",
                "no_clusters");
  }
  const auto campaign = std::ranges::find(state.head.campaigns(), command.name, &model::Campaign::tenant);
  if (campaign != state.head.campaigns().end()) {
    return fail(ErrorCode::kConflict, campaign->id() + " is still open: cancel it first", "name", "no_campaigns");
  }
  if (has_amounts(tenant->quota()) || tenant->has_quota_intended()) {
    return fail(ErrorCode::kConflict,
                "the platform still has a quota for tenant " + command.name +
                    ": remove it first, with `esaas tenant quota set " + command.name + " --none --wait`",
                "name", "no_quota");
  }
  event::Event event;
  event::TenantDeleted& payload = *event.mutable_tenant_deleted();
  payload.set_name(command.name);
  payload.set_method(command.method);
  payload.set_url(command.url);
  payload.set_reason(command.reason);
  if (!tenant->billing_terms().time_zone().empty()) {
    payload.set_last_month(billing::calendar_of(tenant->billing_terms()).month_of(context.now).text());
  }
  event.set_tenant(command.name);
  attribute(event, context);
  return std::vector<event::Event>{std::move(event)};
}

}  // namespace esaas::command
