#include "core/commands/campaigns.h"

#include <algorithm>

#include "core/commands/attribution.h"
#include "core/commands/calendars.h"
#include "core/commands/campaign_targets.h"
#include "core/commands/checks.h"
#include "core/commands/validate.h"
#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/state/campaigns.h"

namespace esaas::command {
namespace {

constexpr std::ptrdiff_t kOpenOfPlatformMax = 16;
constexpr std::ptrdiff_t kOpenOfTenantMax = 4;
constexpr std::size_t kTargetsInEventMax = 1'000;
constexpr std::size_t kTargetBytesInEventMax = std::size_t{256} << 10U;
/// Each open campaign is copied with the fleet's head.
constexpr std::size_t kPlanBytesMax = std::size_t{512} << 10U;

std::unexpected<Error> conflict(std::string what, std::string rule) {
  return fail(ErrorCode::kConflict, std::move(what), "", std::move(rule));
}

Result<void> check_room(const state::FleetState& state, const model::CampaignPlan& plan, const Caller& caller) {
  const auto& open = state.head.campaigns();
  const std::ptrdiff_t most = caller.tenant.empty() ? kOpenOfPlatformMax : kOpenOfTenantMax;
  if (std::ranges::count(open, caller.tenant, &model::Campaign::tenant) >= most)
    return conflict(std::to_string(most) + " campaigns are open: cancel one, or wait for its end", "campaigns_max");
  for (const model::Campaign& other : open) {
    // Two would take down two racks.
    if (plan.has_agents() && other.plan().has_agents())
      return conflict(other.id() + " maintains agents already", "one_campaign_for_agents");
    if (plan.has_undoes() && other.plan().undoes() == plan.undoes())
      return conflict(plan.undoes() + " is already being undone by " + other.id(), "taken_back_once");
    if (plan.has_undoes() && other.id() == plan.undoes())
      return conflict(other.id() + " is still open: cancel it first", "campaign_is_over");
  }
  return {};
}

Result<std::vector<model::Target>> targets_of(const state::FleetState& state, const StartCampaign& command,
                                              const model::CampaignPlan& plan, const Context& context) {
  if (!plan.has_request()) {
    if (command.targets.empty()) return conflict("there is nothing to do", "selects_something");
    return command.targets;
  }
  ESAAS_CHECK(validate_request(request_for(plan, "cluster"), context));
  for (const std::string& tenant : plan.selector().tenants()) {
    if (!may_see(context.caller, tenant) || state.find_tenant(tenant) == nullptr)
      return refuse("selector.tenants", "there is no tenant " + tenant, "known_tenant");
  }
  ESAAS_TRY(const auto clusters, select_clusters(plan, visible_clusters(state, context.caller)));
  std::vector<model::Target> targets(clusters.size());
  for (std::size_t i = 0; i < clusters.size(); ++i) targets[i].set_name(clusters[i]->name());
  return targets;
}

void add_in_parts(std::vector<model::Target> targets, Events& events) {
  std::size_t bytes = 0;
  for (model::Target& target : targets) {
    const auto count = static_cast<std::size_t>(events.back().campaign_targets_added().targets_size());
    if (count == 0 || count == kTargetsInEventMax || bytes > kTargetBytesInEventMax) {
      events.emplace_back();
      bytes = 0;
    }
    bytes += target.ByteSizeLong();
    *events.back().mutable_campaign_targets_added()->add_targets() = std::move(target);
  }
}

Result<event::Event> skip(const state::FleetState& state, const model::Campaign& campaign,
                          const ControlCampaign& command) {
  const auto is_named = [&](const model::Target& one) {
    return one.name() == command.target || one.hostname() == command.target;
  };
  const auto step = std::ranges::find_if(campaign.steps(), is_named, &model::CampaignStep::target);
  const auto waiting = std::ranges::find_if(campaign.waiting(), is_named);
  const bool is_changed = std::ranges::count(campaign.changed(), command.target, &model::Vitals::cluster) > 0;
  if (command.target.empty() || (step == campaign.steps().end() && waiting == campaign.waiting().end() && !is_changed))
    return refuse("target", command.target + " is not among those that " + campaign.id() + " has yet to finish",
                  "open_target");
  const std::string& name =
      is_changed ? command.target : (step != campaign.steps().end() ? step->target() : *waiting).name();
  event::Event event = event_of(campaign, cluster_of(state, campaign, name));
  event::CampaignStepChanged& payload = *event.mutable_campaign_step_changed();
  payload.set_target(name);
  // One that was changed is only watched no longer.
  payload.set_status(is_changed ? model::STEP_STATUS_SUCCEEDED : model::STEP_STATUS_SKIPPED);
  payload.set_why(command.reason);
  return event;
}

Result<event::Event> control(const state::FleetState& state, const model::Campaign& campaign,
                             const ControlCampaign& command, const Context& context) {
  event::Event event = event_of(campaign);
  const bool is_paused = campaign.status() == model::CAMPAIGN_STATUS_PAUSED;
  switch (command.verb) {
    case CampaignVerb::kPause:
      if (is_paused) return conflict(campaign.id() + " is already paused", "changes_something");
      event.mutable_campaign_paused()->set_why(command.reason.empty() ? "A user paused it." : command.reason);
      break;
    case CampaignVerb::kContinue:
      if (!is_paused) return conflict(campaign.id() + " is not paused", "changes_something");
      event.mutable_campaign_continued()->set_reason(command.reason);
      break;
    case CampaignVerb::kCancel: return campaign_finished(campaign, model::CAMPAIGN_STATUS_CANCELLED, command.reason);
    case CampaignVerb::kSkip: return skip(state, campaign, command);
    case CampaignVerb::kOverride: {
      if (campaign.emergency().by_platform())
        return conflict(campaign.id() + " already passes all windows and freezes", "changes_something");
      ESAAS_TRY(*event.mutable_campaign_overridden()->mutable_emergency(), check_emergency(command.reason, context));
    }
  }
  return event;
}

}  // namespace

Result<model::CampaignPlan> settle_campaign(const model::CampaignPlan& plan, bool is_confirmed, const Caller& caller) {
  if (plan.ByteSizeLong() > kPlanBytesMax) return refuse("request", "has more than 512 KiB", "length");
  if (plan.has_agents() && !caller.administers_all())
    return fail(ErrorCode::kPermissionDenied,
                "agents are shared: only an administrator of all tenants can manage them");
  ESAAS_TRY(model::CampaignPlan settled, settle_plan(plan));
  if (settled.has_request()) confirm(*settled.mutable_request(), is_confirmed ? "*" : "");
  return settled;
}

Result<Events> decide(const state::FleetState& state, const StartCampaign& command, const Context& context) {
  ESAAS_CHECK(check_reason(command.reason));
  ESAAS_TRY(model::CampaignPlan plan, settle_campaign(command.plan, command.confirm.has_value(), context.caller));
  ESAAS_CHECK(check_room(state, plan, context.caller));
  ESAAS_TRY(std::vector<model::Target> targets, targets_of(state, command, plan, context));
  if (command.confirm && *command.confirm != targets.size())
    return refuse("confirm", "must be the number of clusters that match, which is " + std::to_string(targets.size()),
                  "confirm_counts_the_clusters");
  Events events(1);
  event::CampaignRequested& requested = *events.front().mutable_campaign_requested();
  *requested.mutable_plan() = std::move(plan);
  requested.set_role(context.caller.role);
  requested.set_total(static_cast<std::uint32_t>(targets.size()));
  requested.set_reason(command.reason);
  add_in_parts(std::move(targets), events);
  if (!context.caller.emergency.empty()) {
    ESAAS_TRY(*events.emplace_back().mutable_campaign_overridden()->mutable_emergency(),
              check_emergency(context.caller.emergency, context));
  }
  for (event::Event& event : events) {
    event.set_operation_id(model::campaign_id(context.next_seq));
    event.set_tenant(context.caller.tenant);
    if (!event.has_campaign_requested()) event.set_cause_seq(context.next_seq);
    attribute_with_request(event, context);
  }
  return events;
}

Result<Events> decide(const state::FleetState& state, const ControlCampaign& command, const Context& context) {
  ESAAS_CHECK(check_reason(command.reason));
  const model::Campaign* campaign = state::find_campaign(state.head, command.campaign);
  if (campaign == nullptr || !may_see(context.caller, campaign->tenant()))
    return fail(ErrorCode::kNotFound, "there is no open campaign " + command.campaign);
  if (campaign->plan().has_agents() && !context.caller.administers_all())
    return fail(ErrorCode::kPermissionDenied,
                "agents are shared: only an administrator of all tenants can manage them");
  ESAAS_TRY(event::Event event, control(state, *campaign, command, context));
  attribute_with_request(event, context);
  return Events{std::move(event)};
}

event::Event event_of(const model::Campaign& campaign, const state::Cluster* cluster) {
  event::Event event;
  event.set_operation_id(campaign.id());
  event.set_tenant(cluster != nullptr ? cluster->tenant() : campaign.tenant());
  if (cluster != nullptr) event.set_cluster(cluster->name());
  event.set_cause_seq(campaign.requested_seq());
  event.mutable_actor()->set_kind(event::ACTOR_KIND_CONTROLLER);
  return event;
}

event::Event campaign_finished(const model::Campaign& campaign, model::CampaignStatus status, std::string why) {
  event::Event event = event_of(campaign);
  event::CampaignFinished& payload = *event.mutable_campaign_finished();
  payload.set_status(status);
  payload.set_why(std::move(why));
  *payload.mutable_counts() = campaign.counts();
  payload.set_waves(campaign.wave());
  return event;
}

const state::Cluster* cluster_of(const state::FleetState& state, const model::Campaign& campaign,
                                 const std::string& target) {
  const state::Cluster* cluster = campaign.plan().has_agents() ? nullptr : state.find_cluster(target);
  return cluster != nullptr && cluster->created_seq() < campaign.requested_seq() ? cluster : nullptr;
}

std::vector<SubmitOperation> operations_of(const model::Campaign& campaign, const model::Target& target) {
  std::vector<SubmitOperation> operations;
  const auto add = [&](model::Request request) {
    SubmitOperation& operation = operations.emplace_back();
    operation.cluster = target.name();
    operation.request = std::move(request);
    operation.reason = campaign.reason();
    operation.campaign = campaign.id();
  };
  if (campaign.plan().has_request()) add(request_for(campaign.plan(), target.name()));
  std::ranges::for_each(target.undo(), add);
  return operations;
}

Caller caller_of(const model::Campaign& campaign) {
  return {.token_id = campaign.requested_by(),
          .tenant = campaign.tenant(),
          .role = campaign.role(),
          .address = {},
          .via = campaign.id()};
}

}  // namespace esaas::command
