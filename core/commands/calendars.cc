#include "core/commands/calendars.h"

#include <algorithm>

#include "core/base/text.h"
#include "core/commands/attribution.h"
#include "core/commands/checks.h"
#include "core/commands/validate.h"
#include "core/events/event.pb.h"
#include "core/model/request.h"
#include "core/state/contents.h"
#include "core/state/timetable.h"

namespace esaas::command {
namespace {

constexpr std::ptrdiff_t kFreezesMax = 16;
constexpr std::chrono::days kFreezeLastsMax{90};
constexpr std::chrono::days kFreezeAheadMax{366};

/// A calendar, and an event that is about its owner.
struct Owned {
  const model::ChangeCalendar& calendar;
  event::Event event;
};

Result<Owned> find_calendar(const state::FleetState& state, const CalendarOwner& owner, const Context& context) {
  event::Event event;
  attribute_with_request(event, context);
  if (!owner.cluster.empty()) {
    ESAAS_TRY(const state::Cluster* cluster, find_visible(state, owner.cluster, context));
    event.set_cluster(cluster->name());
    event.set_tenant(cluster->tenant());
    return Owned{cluster->calendar(), std::move(event)};
  }
  if (owner.tenant.empty()) {
    if (context.caller.administers_all()) return Owned{state.head.calendar(), std::move(event)};
    return fail(ErrorCode::kPermissionDenied, "only an administrator of all tenants can freeze the fleet");
  }
  const state::Tenant* tenant = state.find_tenant(owner.tenant);
  if (tenant == nullptr || !may_see(context.caller, owner.tenant))
    return fail(ErrorCode::kNotFound, "there is no tenant " + owner.tenant);
  event.set_tenant(tenant->name());
  return Owned{tenant->calendar(), std::move(event)};
}

Result<void> require_reason(const std::string& reason, std::string_view field) {
  if (trimmed(reason).empty()) return refuse(field, "is required", "required");
  return check_reason(reason, field);
}

}  // namespace

Result<Events> decide(const state::FleetState& state, const SetWindows& command, const Context& context) {
  ESAAS_CHECK(check_reason(command.reason));
  if (command.owner.cluster.empty() && command.owner.tenant.empty()) return refuse("tenant", "is required", "required");
  ESAAS_TRY(Owned owned, find_calendar(state, command.owner, context));
  event::WindowsSet& payload = *owned.event.mutable_windows_set();
  payload.set_reason(command.reason);
  if (owned.calendar.has_windows()) *payload.mutable_before() = owned.calendar.windows();
  if (!command.windows.items().empty()) {
    ESAAS_TRY(*payload.mutable_after(), model::settle_windows(command.windows));
  }
  if (!command.owner.cluster.empty() && payload.before().SerializeAsString() != payload.after().SerializeAsString())
    payload.set_is_revision(true);
  return Events{std::move(owned.event)};
}

Result<Events> decide(const state::FleetState& state, const DeclareFreeze& command, const Context& context) {
  ESAAS_CHECK(require_reason(command.reason, "reason"));
  ESAAS_TRY(Owned owned, find_calendar(state, command.owner, context));
  const Time begins = std::max(command.begins_at.value_or(context.now), context.now);
  if (command.expires_at <= begins)
    return refuse("expires_at", "must be in the future, and after begins_at", "in_the_future");
  if (command.expires_at > begins + kFreezeLastsMax)
    return refuse("expires_at", "a freeze lasts at most 90 days", "range");
  if (begins > context.now + kFreezeAheadMax) return refuse("begins_at", "is more than a year ahead", "range");
  const bool by_platform = context.caller.tenant.empty();
  // Counted apart, so that a tenant cannot keep the platform from freezing.
  const auto counts = [&](const model::Freeze& one) {
    return from_us(one.expires_at_us()) > context.now && one.by_platform() == by_platform;
  };
  if (std::ranges::count_if(owned.calendar.freezes(), counts) >= kFreezesMax)
    return fail(ErrorCode::kConflict, "there are 16 freezes already: lift one first", "", "freezes_max");
  model::Freeze& freeze = *owned.event.mutable_freeze_declared()->mutable_freeze();
  freeze.set_id(context.next_seq);
  freeze.set_reason(command.reason);
  freeze.set_begins_at_us(to_us(begins));
  freeze.set_expires_at_us(to_us(command.expires_at));
  freeze.set_by(context.caller.actor());
  freeze.set_by_platform(by_platform);
  return Events{std::move(owned.event)};
}

Result<Events> decide(const state::FleetState& state, const LiftFreeze& command, const Context& context) {
  ESAAS_CHECK(check_reason(command.reason));
  const auto is_meant = [&](const model::Freeze& one) {
    return one.id() == command.freeze && from_us(one.expires_at_us()) > context.now;
  };
  const auto has_it = [&](const auto& owner) { return std::ranges::any_of(owner.calendar().freezes(), is_meant); };
  std::optional<CalendarOwner> owner;
  if (has_it(state.head)) owner.emplace();
  for (const state::Tenant& tenant : state.head.tenants()) {
    if (has_it(tenant) && may_see(context.caller, tenant.name())) owner = {.tenant = tenant.name()};
  }
  for (const state::Cluster* cluster : visible_clusters(state, context.caller)) {
    if (has_it(*cluster)) owner = {.cluster = cluster->name()};
  }
  if (!owner) return fail(ErrorCode::kNotFound, "there is no freeze " + std::to_string(command.freeze));
  ESAAS_TRY(Owned owned, find_calendar(state, *owner, context));
  if (std::ranges::find_if(owned.calendar.freezes(), is_meant)->by_platform() && !context.caller.tenant.empty())
    return fail(ErrorCode::kPermissionDenied, "the platform has declared this freeze, and only it can lift it");
  owned.event.mutable_freeze_lifted()->set_freeze(command.freeze);
  owned.event.mutable_freeze_lifted()->set_reason(command.reason);
  owned.event.set_cause_seq(command.freeze);
  return Events{std::move(owned.event)};
}

Result<model::Emergency> check_emergency(const std::string& reason, const Context& context) {
  if (context.caller.role != model::TOKEN_ROLE_ADMIN)
    return fail(ErrorCode::kPermissionDenied, "only an administrator can declare an emergency", "",
                "administrator_overrides");
  ESAAS_CHECK(require_reason(reason, "emergency"));
  model::Emergency emergency;
  emergency.set_reason(reason);
  emergency.set_by_platform(context.caller.tenant.empty());
  return emergency;
}

Result<bool> pass_freeze(const state::FleetState& state, const state::Cluster& cluster, const Context& context) {
  bool is_overridden = false;
  for (const model::Freeze* freeze : state::freezes_of(state.head, cluster, context.now)) {
    if (from_us(freeze->begins_at_us()) > context.now) continue;
    const bool has_a_say = context.caller.tenant.empty() || !freeze->by_platform();
    if (context.caller.emergency.empty() || !has_a_say) {
      const state::Closure closure{state::kFrozen, from_us(freeze->expires_at_us()), freeze};
      return fail(ErrorCode::kConflict,
                  closure.why() + (has_a_say ? "\nAn administrator can override that with --emergency REASON."
                                             : "\nOnly an administrator of all tenants can override that."),
                  "", std::string(state::kFrozen));
    }
    ESAAS_CHECK(check_emergency(context.caller.emergency, context));
    is_overridden = true;
  }
  return is_overridden;
}

Result<std::string> reason_past_freezes(const state::FleetState& state, std::span<const state::Cluster* const> clusters,
                                        const std::string& reason, const Context& context) {
  bool is_overridden = false;
  for (const state::Cluster* cluster : clusters) {
    ESAAS_TRY(const bool overrides, pass_freeze(state, *cluster, context));
    is_overridden |= overrides;
  }
  if (!is_overridden) return reason;
  return reason + (reason.empty() ? "" : "; ") + "overrides a freeze: " + context.caller.emergency;
}

bool goes_on_in_a_freeze(const state::Cluster& cluster, const SubmitOperation& command) {
  const model::Request& request = command.request;
  // A campaign has looked at the calendar itself.
  if (!command.campaign.empty() || state::is_drill_twin(cluster) || model::is_rehearsal_only(request)) return true;
  if (!request.undoes().empty() && request.undoes() == cluster.active_operation()) return true;
  if (request.has_scale() && command.cause_seq != 0) {  // the autoscaler
    const model::NodeGroup* group = state::find_group(cluster.spec(), request.scale().group());
    return group != nullptr && request.scale().count() > group->count();
  }
  return request.has_label() || request.has_take_snapshot() || request.protect().enabled() || request.has_resume() ||
         request.has_undelete() || request.has_restore_kept() || request.has_remove_user() ||
         request.has_limit_copy() || request.switch_over().force();
}

}  // namespace esaas::command
