#include "core/commands/decide_operation.h"

#include <algorithm>

#include "core/commands/addresses.h"
#include "core/commands/admission.h"
#include "core/commands/attribution.h"
#include "core/commands/begin.h"
#include "core/commands/calendars.h"
#include "core/commands/checks.h"
#include "core/commands/cluster_security.h"
#include "core/commands/companion_catalogue.h"
#include "core/commands/contents.h"
#include "core/commands/copies.h"
#include "core/commands/engines.h"
#include "core/commands/fulfil.h"
#include "core/commands/handover.h"
#include "core/commands/keystore.h"
#include "core/commands/kibana_versions.h"
#include "core/commands/kinds.h"
#include "core/commands/operation_queue.h"
#include "core/commands/outside.h"
#include "core/commands/platforms.h"
#include "core/commands/repositories.h"
#include "core/commands/second_chance.h"
#include "core/commands/supplies.h"
#include "core/commands/validate.h"
#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/model/request.h"
#include "core/model/upgrade_path.h"
#include "core/state/timetable.h"

namespace esaas::command {
namespace {

Result<void> check_version(const std::string& version, const std::string& field, const Context& context) {
  if (context.versions == nullptr || context.versions->contains(version)) return {};
  const std::string known = joined(*context.versions);
  return refuse(field, "the catalogue has " + (known.empty() ? "no version" : known) + ", not " + version,
                "version_in_catalogue");
}

/// A cluster uses no other cluster's passwords: their ids name it.
Result<void> check_secrets(const model::ProxyAccess& access, const std::string& cluster, const std::string& field) {
  const std::string own = "proxy/" + cluster + "/";
  for (int i = 0; i < access.users_size(); ++i) {
    if (access.users(i).secret_id().starts_with(own)) continue;
    return refuse(field + ".users[" + std::to_string(i) + "].secret_id", "is not a secret of cluster " + cluster,
                  "secret_of_the_cluster");
  }
  return {};
}

Result<void> check_create(const state::FleetState& state, const model::CreateCluster& request, const Context& context) {
  if (!may_see(context.caller, request.tenant())) {
    return fail(ErrorCode::kPermissionDenied, "tenant: this token belongs to tenant " + context.caller.tenant, "tenant",
                "own_tenant");
  }
  if (state.find_tenant(request.tenant()) == nullptr) {
    return fail(ErrorCode::kInvalidArgument, "tenant: there is no tenant " + request.tenant(), "tenant",
                "known_tenant");
  }
  // Names are unique in the fleet, so "it exists" would reveal another tenant's cluster unless their names are
  // disjoint.
  const std::size_t dashes = request.name().rfind("--");
  if (context.private_cluster_names &&
      (dashes == std::string::npos || request.name().substr(0, dashes) != request.tenant())) {
    return refuse("name", "must have the form " + request.tenant() + "--NAME", "private_cluster_names");
  }
  if (const state::Cluster* other = state.find_cluster(request.name())) {
    const bool is_kept = other->has_deleted() && may_see(context.caller, other->tenant());
    const char* what = is_kept ? " is deleted but still kept: undelete it, or delete it with --now" : " exists";
    return fail(ErrorCode::kAlreadyExists, "name: cluster " + request.name() + what, "name", "unique");
  }
  ESAAS_CHECK(check_origin(state, request, context));
  return check_secrets(request.spec().access(), request.name(), "spec.access");
}

/// What is known of plugins before Elasticsearch is asked. `cluster` is null for a create.
Result<void> check_plugins(const state::Cluster* cluster, const model::Request& request, const Context& context) {
  if (context.plugins == nullptr) return {};
  if (request.has_create()) {
    const model::ClusterSpec& spec = request.create().spec();
    return check_plugins_fit(spec.plugins(), spec.version(), *context.plugins, "spec.plugins");
  }
  if (request.has_install_plugin()) {
    Plugins one;
    *one.Add() = request.install_plugin().plugin();
    return check_plugins_fit(one, cluster->spec().version(), *context.plugins, "plugin");
  }
  if (!request.has_upgrade()) return {};
  return check_plugins_fit(cluster->spec().plugins(), request.upgrade().version(), *context.plugins, "version", true);
}

Result<void> check_existing(const state::Cluster& cluster, const SubmitOperation& command) {
  ESAAS_CHECK(check_revision(cluster, command.if_match));
  if (cluster.phase() == state::CLUSTER_PHASE_DELETING) {
    return fail(ErrorCode::kConflict,
                "cluster " + cluster.name() + " is being deleted" +
                    (cluster.active_operation().empty() ? "" : " by " + cluster.active_operation()),
                "", "cluster_not_deleting");
  }
  if (command.request.has_delete_() && command.request.delete_().confirm() != cluster.name()) {
    return fail(ErrorCode::kInvalidArgument, "confirm: repeat the cluster's name to delete it with all its data",
                "confirm", "confirm_names_the_cluster");
  }
  if (const model::ScaleNodeGroup& scale = command.request.scale(); command.request.has_scale() && !scale.remove())
    ESAAS_CHECK(validate_count(state::find_group(cluster.spec(), scale.group()), scale.count()));
  if (command.request.has_proxies()) {
    ESAAS_CHECK(check_secrets(command.request.proxies().access(), cluster.name(), "access"));
  }
  const bool may_queue = !is_fulfilled_at_once(command.request) && !command.request.has_delete_();
  if (may_queue && cluster.queued_operations_size() >= static_cast<int>(kQueuedOperationsMax)) {
    return fail(
        ErrorCode::kResourceExhausted,
        std::to_string(kQueuedOperationsMax) + " operations are queued on cluster " + cluster.name() + " already", "",
        "queued_operations_max");
  }
  return {};
}

/// A campaign skips these clusters. A single request for labels that are there already is accepted, and one for a
/// cluster that does not run is refused for that.
Result<void> check_campaign_changes(const state::Cluster& cluster, const model::Request& request) {
  const std::string& version = cluster.spec().version();
  if (request.has_upgrade() && request.upgrade().version() == version && !must_run(cluster))
    return refuse("version", model::upgrade_path(version, version).why, "changes_something");
  const auto is_there = [&](const model::Label& wanted) {
    const auto found = std::ranges::find(cluster.labels(), wanted.key(), &model::Label::key);
    return found == cluster.labels().end() ? wanted.value().empty() : found->value() == wanted.value();
  };
  if (request.has_label() && std::ranges::all_of(request.label().labels(), is_there))
    return refuse("labels", "cluster " + cluster.name() + " already has these values", "changes_something");
  return {};
}

event::Event requested(const SubmitOperation& command, const std::string& id) {
  event::Event event;
  auto& payload = *event.mutable_operation_requested();
  payload.set_id(id);
  *payload.mutable_request() = command.request;
  payload.set_method(command.method);
  payload.set_url(command.url);
  payload.set_reason(command.reason);
  if (!command.campaign.empty()) payload.set_campaign(command.campaign);
  event.set_cause_seq(command.cause_seq);
  return event;
}

/// What the audit shows of a request that passes a freeze.
Result<void> add_freeze_override(const state::FleetState& state, const state::Cluster& cluster, const std::string& id,
                                 const Context& context, Events& events) {
  ESAAS_TRY(const bool is_overridden, pass_freeze(state, cluster, context));
  if (!is_overridden) return {};
  event::RuleOverridden& payload = *events.emplace_back().mutable_rule_overridden();
  payload.set_id(id);
  payload.set_rule(std::string(state::kFrozen));
  payload.set_why(context.caller.emergency);
  attribute_with_request(events.back(), context);
  return {};
}

bool changes_nothing(const state::FleetState& state, const state::Cluster& cluster, const model::Request& request) {
  if (must_wait(state, cluster, request)) return false;
  const Result<Events> begun = begin_operation(state, &cluster, "", request);
  return !begun && begun.error().rule == "changes_something";
}

Result<Events> decide_settled(const state::FleetState& state, const SubmitOperation& command, const Context& context) {
  ESAAS_CHECK(validate_request(command.request, context));
  ESAAS_CHECK(check_reason(command.reason));
  const bool create = command.request.has_create();
  const state::Cluster* cluster = nullptr;
  if (create) {
    ESAAS_CHECK(check_create(state, command.request.create(), context));
  } else {
    ESAAS_TRY(cluster, find_visible(state, command.cluster, context));
    ESAAS_CHECK(check_existing(*cluster, command));
    if (!command.campaign.empty()) ESAAS_CHECK(check_campaign_changes(*cluster, command.request));
    ESAAS_CHECK(check_keeping(*cluster, command.request));
    ESAAS_CHECK(check_following(state, *cluster, command.request));
    ESAAS_CHECK(check_remote(*cluster, command.request, context));
    ESAAS_CHECK(check_security(*cluster, command.request));
    ESAAS_CHECK(check_tiers_of_rules(state, *cluster, command.request.lifecycle().rules()));
    ESAAS_CHECK(check_kibana(state, *cluster, command.request, context));
    ESAAS_CHECK(check_companion_engines(state, *cluster, command.request, context));
    ESAAS_CHECK(check_companion_group(state, *cluster, command.request, context));
    ESAAS_CHECK(check_repository(state, *cluster, command.request, context));
  }
  ESAAS_CHECK(check_engine(cluster, command.request, context));
  ESAAS_CHECK(check_platform(cluster, command.request, context));
  ESAAS_CHECK(check_address(state, cluster, command.request, context));
  ESAAS_CHECK(check_keystore(state, cluster, command.request));
  ESAAS_CHECK(check_supplies(state, cluster, command.request, context));
  ESAAS_CHECK(check_plugins(cluster, command.request, context));
  const std::string id = model::operation_id(context.next_seq);
  Events events;
  events.push_back(requested(command, id));
  if (is_fulfilled_at_once(command.request)) {
    ESAAS_TRY(*events.front().mutable_operation_requested()->mutable_fulfilment(), fulfil(*cluster, command.request));
    attribute(events, id, cluster->tenant(), cluster->name(), context);
    return events;
  }
  if (cluster != nullptr && command.may_change_nothing && changes_nothing(state, *cluster, command.request)) {
    events.push_back(finished(id, model::OPERATION_STATUS_SUCCEEDED, "The cluster already has these values."));
    attribute(events, id, cluster->tenant(), cluster->name(), context);
    return events;
  }
  if (cluster != nullptr && !goes_on_in_a_freeze(*cluster, command))
    ESAAS_CHECK(add_freeze_override(state, *cluster, id, context, events));
  ESAAS_CHECK(admit(state, cluster, command.request));
  const bool waits = cluster != nullptr && must_wait(state, *cluster, command.request);
  if (cluster != nullptr && !waits) ESAAS_CHECK(check_outside(*cluster, command.request));
  if (!waits) {
    ESAAS_TRY(Events begun, begin_operation(state, cluster, id, command.request));
    for (event::Event& event : begun) events.push_back(std::move(event));
  }
  attribute(events, id, create ? command.request.create().tenant() : cluster->tenant(),
            create ? command.request.create().name() : cluster->name(), context);
  return events;
}

}  // namespace

bool may_see(const Caller& caller, std::string_view tenant) { return caller.tenant.empty() || caller.tenant == tenant; }

Result<const state::Cluster*> find_visible(const state::FleetState& state, const std::string& name,
                                           const Context& context) {
  const state::Cluster* cluster = state.find_cluster(name);
  if (cluster != nullptr && may_see(context.caller, cluster->tenant())) return cluster;
  return fail(ErrorCode::kNotFound, "there is no cluster " + name);
}

Result<void> validate_request(const model::Request& request, const Context& context) {
  // As much as the body of a single request; an item of a batch could have more.
  constexpr std::size_t kRequestBytesMax = 1U << 20U;
  if (request.ByteSizeLong() > kRequestBytesMax) return refuse("request", "has more than 1 MiB", "length");
  const auto kind = find_kind(request);
  if (!kind) return refuse("request", "must contain one of " + model::kind_names(), "required");
  if (kind->validate != nullptr) ESAAS_CHECK(kind->validate(request));
  if (request.has_create()) return check_version(request.create().spec().version(), "spec.version", context);
  if (request.has_upgrade()) return check_version(request.upgrade().version(), "version", context);
  return {};
}

std::vector<const state::Cluster*> visible_clusters(const state::FleetState& state, const Caller& caller) {
  if (!caller.tenant.empty()) return state.clusters_of_tenant(caller.tenant);
  std::vector<const state::Cluster*> all;
  all.reserve(state.clusters.size());
  for (const auto& [name, cluster] : state.clusters) all.push_back(&cluster);
  return all;
}

Result<void> check_revision(const state::Cluster& cluster, std::optional<std::uint64_t> if_match) {
  if (!if_match || *if_match == cluster.revision()) return {};
  return fail(ErrorCode::kConflict,
              "cluster " + cluster.name() + " is at revision " + std::to_string(cluster.revision()) + ", not " +
                  std::to_string(*if_match),
              "If-Match", "revision_matches");
}

void attribute(Events& events, const std::string& operation_id, const std::string& tenant, const std::string& cluster,
               const Context& context) {
  for (std::size_t i = 0; i < events.size(); ++i) {
    event::Event& event = events[i];
    const bool other = event.has_operation_finished() && event.operation_finished().id() != operation_id;
    event.set_operation_id(other ? event.operation_finished().id() : operation_id);
    event.set_tenant(tenant);
    event.set_cluster(cluster);
    if (i > 0) event.set_cause_seq(context.next_seq);
    attribute(event, context);
  }
}

Result<Events> decide(const state::FleetState& state, const SubmitOperation& command, const Context& context) {
  if (command.request.has_set_companion() || command.request.has_remove_companion()) {
    ESAAS_TRY(const state::Cluster* cluster, find_visible(state, command.cluster, context));
    SubmitOperation settled = command;
    ESAAS_TRY(settled.request, settle_companion(*cluster, command.request, context));
    return decide_settled(state, settled, context);
  }
  if (command.request.has_release() && !command.request.release().detach()) {
    ESAAS_TRY(Events events, decide_settled(state, command, context));
    return with_handover(state, command, context, std::move(events));
  }
  if (command.request.has_delete_() || command.request.has_restore_kept()) {
    ESAAS_TRY(const state::Cluster* cluster, find_visible(state, command.cluster, context));
    SubmitOperation settled = command;
    ESAAS_TRY(settled.request, settle_keeping(state, *cluster, command.request, context));
    return decide_settled(state, settled, context);
  }
  if (!command.request.has_create() && !command.request.has_upgrade() && !command.request.has_install_kibana())
    return decide_settled(state, command, context);
  SubmitOperation settled = command;
  settle_engine(state.head, settled.request, context);
  settle_platform(settled.request, context);
  return decide_settled(state, settled, context);
}

}  // namespace esaas::command
