#include "core/commands/autoscaling.h"

#include <algorithm>

#include "core/base/time_zone.h"
#include "core/commands/attribution.h"
#include "core/commands/calendars.h"
#include "core/commands/checks.h"
#include "core/commands/validate.h"
#include "core/events/event.pb.h"
#include "core/signals/scaling_policy.h"
#include "core/state/monitoring.h"

namespace esaas::command {
namespace {

constexpr std::uint32_t kOutAfterS = 5 * 60;
constexpr std::uint32_t kInAfterS = 6 * 3600;
constexpr std::uint32_t kDayS = 24 * 3600;

Result<void> check_targets(const model::Autoscaling& policy, const model::NodeGroup& group) {
  const bool has_node_target =
      policy.has_disk_percent() || policy.has_cpu_percent() || policy.has_rejections_per_minute();
  if (!has_node_target && !policy.has_lag()) {
    return refuse("cpu_percent", "a target is required: cpu_percent, disk_percent, rejections_per_minute or lag",
                  "required");
  }
  if (has_node_target && state::is_companion(group))
    return refuse("lag", "is the only target for companions", "target_fits_group");
  if (policy.has_lag() && !group.companion().has_kafka())
    return refuse("lag", group.name() + " does not consume from Kafka", "target_fits_group");
  if (policy.has_disk_percent() && !state::holds_data(group))
    return refuse("disk_percent", group.name() + " holds no data", "target_fits_group");
  if (policy.has_disk_percent()) ESAAS_CHECK(in_range(policy.disk_percent(), 1, 95, "disk_percent"));
  if (policy.has_cpu_percent()) ESAAS_CHECK(in_range(policy.cpu_percent(), 1, 95, "cpu_percent"));
  if (policy.has_lag()) ESAAS_CHECK(in_range(policy.lag(), 1, 1'000'000'000'000, "lag"));
  return {};
}

Result<void> settle_quiet_hours(model::Autoscaling& policy) {
  if (policy.quiet_hours_size() > 24) return refuse("quiet_hours", "has more than 24 entries", "length");
  for (const model::QuietHours& hours : policy.quiet_hours()) {
    const auto from = signals::parse_time_of_day(hours.from());
    const auto until = signals::parse_time_of_day(hours.until());
    if (!from || !until || from == until)
      return refuse("quiet_hours", "from and until must be different times of day, such as 22:00 and 06:00",
                    "time_of_day");
  }
  if (policy.time_zone().empty()) return {};
  const auto zone = TimeZone::find(policy.time_zone());
  if (!zone) return refuse("time_zone", "must be a name such as Europe/Berlin", "time_zone");
  policy.set_time_zone(zone->name());
  return {};
}

/// The alert that a decision to grow answers, so that one trace shows both.
std::uint64_t alert_about(const state::Cluster& cluster, const event::ScalingDecided& decision) {
  if (decision.count_after() < decision.count_before()) return 0;
  const auto names_group = [&](const model::Label& label) {
    return label.key() == "group" && label.value() == decision.group();
  };
  for (const model::Alert& alert : cluster.monitoring().alerts()) {
    if (std::ranges::any_of(alert.labels(), names_group)) return alert.seq();
  }
  return 0;
}

/// Figures change with every sample, and are no reason for another event.
bool is_news(const event::ScalingDecided& last, const event::ScalingDecided& next) {
  const bool continues = last.outcome() == next.outcome() && last.count_before() == next.count_before();
  switch (next.outcome()) {
    case model::SCALING_OUTCOME_ADVISED: return !continues || last.count_after() != next.count_after();
    case model::SCALING_OUTCOME_HELD: return !continues || last.rule() != next.rule();
    case model::SCALING_OUTCOME_WITHDRAWN:
      return last.outcome() == model::SCALING_OUTCOME_ADVISED || last.outcome() == model::SCALING_OUTCOME_HELD;
    default: return true;
  }
}

}  // namespace

Result<model::Autoscaling> settle_policy(model::Autoscaling policy, const model::NodeGroup& group) {
  ESAAS_CHECK(in_range(policy.count_min(), 1, kNodesPerClusterMax, "count_min"));
  ESAAS_CHECK(in_range(policy.count_max(), policy.count_min(), kNodesPerClusterMax, "count_max"));
  ESAAS_CHECK(check_targets(policy, group));
  ESAAS_CHECK(settle_quiet_hours(policy));
  if (!policy.budget().empty() && !signals::budget_of(policy))
    return refuse("budget", "must be a positive amount such as 1200.50", "amount");
  if (policy.mode() == model::SCALING_MODE_UNSPECIFIED) policy.set_mode(model::SCALING_MODE_ADVISE);
  if (policy.out_after_s() == 0) policy.set_out_after_s(kOutAfterS);
  if (policy.in_after_s() == 0) policy.set_in_after_s(std::max(kInAfterS, policy.out_after_s()));
  ESAAS_CHECK(in_range(policy.out_after_s(), 1, kDayS, "out_after_s"));
  ESAAS_CHECK(in_range(policy.in_after_s(), policy.out_after_s(), 7ULL * kDayS, "in_after_s"));
  return policy;
}

SubmitOperation scaling_operation(const std::string& cluster, const event::ScalingDecided& decision,
                                  std::uint64_t seq) {
  SubmitOperation operation;
  operation.cluster = cluster;
  operation.request.mutable_scale()->set_group(decision.group());
  operation.request.mutable_scale()->set_count(decision.count_after());
  operation.reason = decision.why().substr(0, kReasonLengthMax);
  operation.cause_seq = seq;
  return operation;
}

Result<Events> decide(const state::FleetState& state, const SetAutoscaling& command, const Context& context) {
  ESAAS_TRY(const state::Cluster* cluster, find_visible(state, command.cluster, context));
  ESAAS_CHECK(check_revision(*cluster, command.if_match));
  const model::NodeGroup* group = state::find_group(cluster->spec(), command.group);
  const state::Scaler* before = state::find_scaler(*cluster, command.group);
  event::Event event;
  auto& payload = *event.mutable_autoscaling_set();
  if (command.policy) {
    if (group == nullptr || group->count() == 0)
      return fail(ErrorCode::kNotFound, "cluster " + cluster->name() + " has no group " + command.group);
    ESAAS_TRY(*payload.mutable_after(), settle_policy(*command.policy, *group));
  } else if (before == nullptr) {
    return fail(ErrorCode::kNotFound, "group " + command.group + " has no autoscaling");
  }
  if (before != nullptr) *payload.mutable_before() = before->policy();
  payload.set_group(command.group);
  payload.set_reason(command.reason);
  if (payload.after().mode() == model::SCALING_MODE_ACT) {
    ESAAS_TRY(*payload.mutable_reason(), reason_past_freezes(state, {&cluster, 1}, command.reason, context));
  }
  event.set_cluster(cluster->name());
  event.set_tenant(cluster->tenant());
  attribute_with_request(event, context);
  return Events{std::move(event)};
}

Result<Events> decide(const state::FleetState& state, const DecideScaling& command, const Context& context) {
  ESAAS_TRY(const state::Cluster* cluster, find_visible(state, command.cluster, context));
  ESAAS_CHECK(check_revision(*cluster, command.revision));
  const state::Scaler* scaler = state::find_scaler(*cluster, command.decision.group());
  if (scaler == nullptr) return fail(ErrorCode::kNotFound, "group " + command.decision.group() + " has no autoscaling");
  event::Event event;
  event::ScalingDecided& decision = *event.mutable_scaling_decided() = command.decision;
  Events events;
  const bool acts = decision.outcome() == model::SCALING_OUTCOME_ACTED;
  if (acts || decision.outcome() == model::SCALING_OUTCOME_ADVISED) {
    Context after = context;
    ++after.next_seq;
    auto operation = decide(state, scaling_operation(cluster->name(), decision, context.next_seq), after);
    if (!operation) {
      decision.set_outcome(model::SCALING_OUTCOME_HELD);
      decision.set_rule("refused");
      decision.set_why(decision.why() + " The change is refused: " + operation.error().detail);
    } else if (acts) {
      events = std::move(*operation);
    }
  }
  if (!is_news(scaler->decision(), decision))
    return fail(ErrorCode::kAlreadyExists, "the log has this decision already", "", "told_once");
  event.set_cluster(cluster->name());
  event.set_tenant(cluster->tenant());
  event.set_cause_seq(decision.outcome() == model::SCALING_OUTCOME_WITHDRAWN ? scaler->decision_seq()
                                                                             : alert_about(*cluster, decision));
  events.insert(events.begin(), std::move(event));
  for (event::Event& one : events) {
    one.mutable_actor()->set_kind(event::ACTOR_KIND_CONTROLLER);
    one.mutable_actor()->set_name("(autoscaler)");  // no account can have this name
  }
  return events;
}

}  // namespace esaas::command
