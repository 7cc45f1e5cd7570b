#include "core/commands/decide.h"

#include <algorithm>

#include "core/base/text.h"
#include "core/commands/accounts.h"
#include "core/commands/agents.h"
#include "core/commands/alerts.h"
#include "core/commands/attribution.h"
#include "core/commands/autoscaling.h"
#include "core/commands/billing_terms.h"
#include "core/commands/books.h"
#include "core/commands/calendars.h"
#include "core/commands/campaigns.h"
#include "core/commands/checks.h"
#include "core/commands/contents.h"
#include "core/commands/decide_operation.h"
#include "core/commands/define_cluster.h"
#include "core/commands/drills.h"
#include "core/commands/revoked_campaigns.h"
#include "core/commands/second_chance.h"
#include "core/commands/set_aside.h"
#include "core/commands/set_policies.h"
#include "core/commands/set_quota.h"
#include "core/commands/sinks.h"
#include "core/commands/tenants.h"
#include "core/commands/validate.h"
#include "core/events/event.pb.h"
#include "core/model/predecessor.h"

namespace esaas::command {
namespace {

using Events = std::vector<event::Event>;

constexpr int kTenantsMax = 10'000;
constexpr int kTokensMax = 100'000;
/// One tenant must not use up the tokens of all.
constexpr int kTokensPerTenantMax = kTokensMax / 10;
constexpr std::size_t kRefusalBytesMax = 500;

void attribute(event::Event& event, const std::string& tenant, const Context& context) {
  event.set_tenant(tenant);
  attribute_with_request(event, context);
}

Result<Events> decide(const state::FleetState& state, const CreateTenant& command, const Context& context) {
  ESAAS_CHECK(validate_name(command.name, "name", 30));
  if (!context.caller.tenant.empty()) {
    return fail(ErrorCode::kPermissionDenied, "only an administrator of all tenants can create tenants");
  }
  if (state.find_tenant(command.name) != nullptr) {
    return fail(ErrorCode::kAlreadyExists, "name: tenant " + command.name + " exists", "name", "unique");
  }
  if (state.head.tenants_size() >= kTenantsMax) {
    return fail(ErrorCode::kResourceExhausted, "there are " + std::to_string(kTenantsMax) + " tenants", "",
                "tenants_max");
  }
  const bool has_predecessor = command.was_used || state.find_former_tenant(command.name) != nullptr;
  Events events;
  // They would send the new tenant's events to the former one.
  for (const state::SinkState& sink : state.head.sinks()) {
    if (!has_predecessor || sink.sink().tenant() != command.name) continue;
    event::SinkRemoved& removed = *events.emplace_back().mutable_sink_removed();
    removed.set_name(sink.sink().name());
    removed.set_reason("The name of its tenant has passed to a new one.");
  }
  const std::uint64_t seq = context.next_seq + events.size();
  event::TenantCreated& created = *events.emplace_back().mutable_tenant_created();
  created.set_name(command.name);
  if (has_predecessor) created.set_predecessor(model::predecessor_name(command.name, seq));
  for (event::Event& event : events) attribute(event, command.name, context);
  return events;
}

Result<void> check_issue(const state::FleetState& state, const IssueToken& command, const Context& context) {
  if (command.role == model::TOKEN_ROLE_UNSPECIFIED) {
    return fail(ErrorCode::kInvalidArgument, "role: must be viewer, searcher, operator, billing or admin", "role",
                "required");
  }
  if (command.expires_at <= context.now) {
    return fail(ErrorCode::kInvalidArgument, "expires_at: is in the past", "expires_at", "in_the_future");
  }
  if (command.description.size() > 255) {
    return fail(ErrorCode::kInvalidArgument, "description: has more than 255 characters", "description", "length");
  }
  if (!context.caller.tenant.empty() && context.caller.tenant != command.tenant) {
    return fail(ErrorCode::kPermissionDenied, "tenant: this token belongs to tenant " + context.caller.tenant, "tenant",
                "own_tenant");
  }
  if (!command.tenant.empty() && state.find_tenant(command.tenant) == nullptr) {
    return fail(ErrorCode::kInvalidArgument, "tenant: there is no tenant " + command.tenant, "tenant", "known_tenant");
  }
  if (state.find_token(command.token_id) != nullptr) {
    return fail(ErrorCode::kAlreadyExists, "token " + command.token_id + " exists", "token_id", "unique");
  }
  if (state.head.tokens_size() >= kTokensMax) {
    return fail(ErrorCode::kResourceExhausted, "there are " + std::to_string(kTokensMax) + " tokens: revoke some", "",
                "tokens_max");
  }
  if (!command.tenant.empty() &&
      std::ranges::count(state.head.tokens(), command.tenant, &state::Token::tenant) >= kTokensPerTenantMax) {
    return fail(ErrorCode::kResourceExhausted,
                "tenant " + command.tenant + " has " + std::to_string(kTokensPerTenantMax) + " tokens: revoke some", "",
                "tokens_max");
  }
  return {};
}

Result<Events> decide(const state::FleetState& state, const IssueToken& command, const Context& context) {
  ESAAS_CHECK(check_issue(state, command, context));
  if (command.is_personal) ESAAS_CHECK(check_personal_token(state, command, context));
  if (!command.service.empty()) ESAAS_CHECK(validate_word(command.service, "service", "-_."));
  event::Event event;
  auto& payload = *event.mutable_token_issued();
  payload.set_token_id(command.token_id);
  payload.set_tenant(command.tenant);
  payload.set_role(command.role);
  payload.set_hash(command.hash);
  payload.set_expires_at_us(to_us(command.expires_at));
  payload.set_description(command.description);
  if (command.is_personal) payload.set_person(context.caller.person);
  if (!command.service.empty()) payload.set_service(command.service);
  attribute(event, command.tenant, context);
  return Events{std::move(event)};
}

Result<Events> decide(const state::FleetState& state, const RevokeToken& command, const Context& context) {
  const state::Token* token = state.find_token(command.token_id);
  const bool is_own = token != nullptr && token->has_person() && token->person() == context.caller.person;
  if (token == nullptr || (!is_own && !context.caller.tenant.empty() && context.caller.tenant != token->tenant())) {
    return fail(ErrorCode::kNotFound, "there is no token " + command.token_id);
  }
  event::Event event;
  event.mutable_token_revoked()->set_token_id(command.token_id);
  attribute(event, token->tenant(), context);
  event.set_cause_seq(token->issued_seq());
  return Events{std::move(event)};
}

Result<Events> decide(const state::FleetState& state, const NoteTokenUse&, const Context& context) {
  const state::Token* token = state.find_token(context.caller.token_id);
  if (token == nullptr) return fail(ErrorCode::kNotFound, "there is no token " + context.caller.token_id);
  const std::string& address = context.caller.address;
  if (std::ranges::find(token->addresses(), address) != token->addresses().end()) {
    return fail(ErrorCode::kAlreadyExists, "the token's use from " + address + " is in the log", "", "told_once");
  }
  event::Event event;
  auto& payload = *event.mutable_token_used();
  payload.set_token_id(token->token_id());
  payload.set_address(address);
  attribute(event, token->tenant(), context);
  event.set_cause_seq(token->issued_seq());
  return Events{std::move(event)};
}

Result<Events> decide(const state::FleetState& state, const NoteRefusal& command, const Context& context) {
  event::Event event;
  auto& payload = *event.mutable_request_refused();
  payload.set_status(command.status);
  payload.set_rule(command.rule);
  payload.set_why(to_valid_utf8(std::string_view(command.why).substr(0, kRefusalBytesMax)));
  payload.set_untold(command.untold);
  // Otherwise anybody could write into the history of another tenant's cluster.
  const state::Cluster* cluster = state.find_cluster(command.cluster);
  if (cluster != nullptr && (context.caller.tenant.empty() || context.caller.tenant == cluster->tenant()))
    event.set_cluster(command.cluster);
  attribute(event, context.caller.tenant, context);
  return Events{std::move(event)};
}

Result<Events> decide(const state::FleetState& state, const NotePlanDifference& command, const Context&) {
  event::Event event;
  *event.mutable_plan_differed() = command.difference;
  event.mutable_actor()->set_kind(event::ACTOR_KIND_CONTROLLER);
  event.set_cause_seq(command.difference.at_seq());
  // The cluster may be gone by now; the difference is still worth knowing.
  if (const state::Cluster* cluster = state.find_cluster(command.cluster)) {
    event.set_cluster(cluster->name());
    event.set_tenant(cluster->tenant());
  }
  return Events{std::move(event)};
}

}  // namespace

Result<Events> decide(const state::FleetState& state, const Command& command, const Context& context) {
  auto events = std::visit([&](const auto& one) { return decide(state, one, context); }, command);
  // Checked last, or a 412 would reveal another tenant's values.
  if (events && context.caller.precondition) ESAAS_CHECK(check_precondition(state, *context.caller.precondition));
  if (events) pause_revoked_campaigns(state, *events);
  return events;
}

}  // namespace esaas::command
