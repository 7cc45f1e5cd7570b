#include "core/commands/alerts.h"

#include <algorithm>

#include "core/commands/attribution.h"
#include "core/commands/checks.h"
#include "core/events/event.pb.h"
#include "core/state/monitoring.h"

namespace esaas::command {
namespace {

constexpr Duration kSilenceMax = std::chrono::days{90};

/// Finds the alerts of the cluster, or of the controller, and addresses the event to their owner.
Result<const state::Monitoring*> address(const state::FleetState& state, const std::string& name,
                                         const Context& context, event::Event& event) {
  if (name.empty()) {
    if (context.caller.tenant.empty()) return &state.head.monitoring();
    return fail(ErrorCode::kPermissionDenied, "alerts about the controller need a token for all tenants");
  }
  ESAAS_TRY(const state::Cluster* cluster, find_visible(state, name, context));
  event.set_cluster(name);
  event.set_tenant(cluster->tenant());
  return &cluster->monitoring();
}

Result<void> check_silence(const state::Monitoring& monitoring, const SilenceAlert& command, Duration lasting,
                           Time now) {
  if (command.alert.empty() || command.alert.size() > 255)
    return refuse("alert", "must be the name of an alert", "required");
  if (command.reason.find_first_not_of(" \t\r\n") == std::string::npos)
    return refuse("reason", "is required to silence an alert", "required");
  if (lasting <= Duration{0} || lasting > kSilenceMax)
    return refuse("for_s", "must be between 1 second and 90 days", "range");
  const auto others = std::ranges::count_if(monitoring.silences(), [&](const model::Silence& silence) {
    return silence.alert() != command.alert && silence.expires_at_us() > to_us(now);
  });
  if (others < kAlertsMax) return {};
  return fail(ErrorCode::kConflict, "there are " + std::to_string(others) + " silences: end some", "", "silences_max");
}

}  // namespace

Result<Events> decide(const state::FleetState& state, const ReportAlert& command, const Context& context) {
  event::Event event;
  ESAAS_TRY(const state::Monitoring* monitoring, address(state, command.cluster, context, event));
  const model::Alert* known = state::find_alert(*monitoring, command.alert.fingerprint());
  // The end of an earlier episode may arrive after the next one has begun.
  const bool ends = known != nullptr && !command.fires && known->started_at_us() <= command.alert.started_at_us();
  if (ends) {
    auto& payload = *event.mutable_alert_resolved();
    payload.set_fingerprint(known->fingerprint());
    payload.set_name(known->name());
    payload.set_why(command.why);
    event.set_cause_seq(known->seq());
  } else if (known != nullptr || !command.fires) {
    return fail(ErrorCode::kAlreadyExists, "the log has this state of the alert already", "", "told_once");
  } else if (monitoring->alerts_size() >= kAlertsMax) {
    return fail(ErrorCode::kConflict, std::to_string(kAlertsMax) + " alerts are firing already", "", "alerts_max");
  } else {
    *event.mutable_alert_fired()->mutable_alert() = command.alert;
  }
  attribute_with_request(event, context);
  if (context.caller.actor().empty()) event.mutable_actor()->set_kind(event::ACTOR_KIND_CONTROLLER);
  return Events{std::move(event)};
}

Result<Events> decide(const state::FleetState& state, const SilenceAlert& command, const Context& context) {
  event::Event event;
  ESAAS_TRY(const state::Monitoring* monitoring, address(state, command.cluster, context, event));
  if (command.lasting) {
    ESAAS_CHECK(check_silence(*monitoring, command, *command.lasting, context.now));
    model::Silence& silence = *event.mutable_alert_silenced()->mutable_silence();
    silence.set_alert(command.alert);
    silence.set_expires_at_us(to_us(context.now + *command.lasting));
    silence.set_reason(command.reason);
    const auto firing = std::ranges::find(monitoring->alerts(), command.alert, &model::Alert::name);
    if (firing != monitoring->alerts().end()) event.set_cause_seq(firing->seq());
  } else {
    const model::Silence* silence = state::find_silence(*monitoring, command.alert, context.now);
    if (silence == nullptr) return fail(ErrorCode::kNotFound, "alert " + command.alert + " is not silenced");
    event.mutable_silence_ended()->set_alert(command.alert);
    event.mutable_silence_ended()->set_reason(command.reason);
    event.set_cause_seq(silence->seq());
  }
  attribute_with_request(event, context);
  return Events{std::move(event)};
}

Result<Events> decide(const state::FleetState& state, const NoteLosses& command, const Context& context) {
  ESAAS_TRY(const state::Cluster* cluster, find_visible(state, command.cluster, context));
  event::Event event;
  for (model::LostRange& range : state::unlogged_losses(*cluster, command.ranges)) {
    if (state::find_group(cluster->spec(), range.group()) != nullptr)
      *event.mutable_messages_lost()->add_ranges() = std::move(range);
  }
  if (!event.has_messages_lost())
    return fail(ErrorCode::kAlreadyExists, "the log has these losses already", "", "told_once");
  event.set_cluster(cluster->name());
  event.set_tenant(cluster->tenant());
  event.mutable_actor()->set_kind(event::ACTOR_KIND_CONTROLLER);
  return Events{std::move(event)};
}

}  // namespace esaas::command
