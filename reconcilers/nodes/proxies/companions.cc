#include "reconcilers/nodes/proxies/companions.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "core/base/paths.h"
#include "core/model/address.h"
#include "core/state/companions.h"
#include "core/state/fleet_state.h"
#include "core/state/launch_inputs.h"
#include "core/state/security.h"
#include "reconcilers/companions/haproxy/launch.h"
#include "reconcilers/companions/kibana/launch.h"
#include "reconcilers/companions/kibana/status.h"
#include "reconcilers/companions/launch.h"
#include "reconcilers/companions/values.h"
#include "reconcilers/nodes/proxies/grants.h"
#include "reconcilers/nodes/proxies/servers.h"
#include "reconcilers/nodes/proxies/shielding.h"
#include "reconcilers/nodes/proxies/upstream.h"
#include "reconcilers/nodes/stopping/stop.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// While nobody waits for them.
constexpr Duration kIdleInterval = std::chrono::seconds{10};
/// A first start bundles pages for a minute or several.
constexpr Duration kStartPatience = std::chrono::minutes{10};

bool runs(const Node& node) { return node.task().state() == model::TASK_STATE_RUNNING && !node.task().kill_intended(); }

bool is_kibana(const View& view, const Node& node) {
  const model::NodeGroup* group = state::find_group(view.cluster().spec(), node.group());
  return group != nullptr && state::is_kibana(*group);
}

std::string http_address_of(const model::Place& place) {
  return model::address_of(place) + ":" + std::to_string(place.http_port());
}

/// The member of Elasticsearch that Kibana is told of: a coordinating one rather than one that holds data, one that
/// stays rather than one that leaves. Null when there is none.
const Node* find_server(const View& view) {
  const Node* best = nullptr;
  const auto rank = [&](const Node& node) { return (node.removing() ? 2 : 0) + (view.holds_data(node) ? 1 : 0); };
  for (const Node& node : view.cluster().nodes()) {
    const bool is_master_alone = view.is_master_eligible(node) && !view.holds_data(node);
    if (view.is_companion(node) || is_master_alone || !is_joined(node)) continue;
    if (best == nullptr || rank(node) < rank(*best)) best = &node;
  }
  return best;
}

Result<model::LaunchSpec> render_proxy(const View& view, const Node& node, const model::Place& place) {
  haproxy::LaunchInput input;
  input.cluster = view.cluster().name();
  input.node = node.name();
  input.resources = node.resources();
  input.place = place;
  input.secure = view.cluster().spec().security();
  return haproxy::render_launch(input, view.settings().haproxy);
}

Result<model::LaunchSpec> render_kibana(const View& view, const Node& node, model::LaunchInputs& inputs,
                                        const model::Place& place) {
  if (pauses_for_switch(view, node)) return fail(ErrorCode::kUnavailable, "It pauses while the address is switched.");
  const Node* server = find_server(view);
  if (server == nullptr) return fail(ErrorCode::kUnavailable, "Kibana is waiting for a reachable Elasticsearch node.");
  kibana::LaunchInput input;
  input.version = inputs.version();
  input.cluster_version = view.cluster().spec().version();
  input.elasticsearch_address = http_address_of(server->place());
  input.base_path = std::string(haproxy::kKibanaPath);
  input.resources = node.resources();
  input.place = place;
  if (const state::Cluster& cluster = view.cluster(); cluster.spec().security()) {
    ESAAS_TRY(input.user, granted_user(view, *state::find_group(cluster.spec(), node.group()), cluster));
    model::Upstream& upstream = *inputs.mutable_upstream();
    upstream.set_cluster(cluster.name());
    upstream.set_keys(state::keys_of(cluster));
    upstream.set_user(input.user);
    upstream.add_served_as(model::address_of(place));
  }
  return kibana::render_launch(input, view.settings().kibana);
}

/// A cluster that reuses a name must not resume from the checkpoints of the former one.
std::string lasting_folder(const View& view, const Node& node, const model::CompanionKind& kind,
                           const model::Companion& wanted) {
  const state::Cluster& cluster = view.cluster();
  const std::string installation = view.input().fleet == nullptr ? "" : view.input().fleet->head.installation();
  const std::string owner =
      kind.sibling_kind.empty() ? node.group() : std::string(state::parameter_of(wanted, model::kSiblingParameter));
  return normal_path(kind.folder_root, fmt::format("{}/{}/{}.{}/{}", state::unshared_tenant_name(cluster), installation,
                                                   cluster.name(), cluster.created_seq(), owner));
}

/// The configuration may have changed since the companion was accepted.
Result<model::LaunchSpec> render_kind(const View& view, const Node& node, model::LaunchInputs& inputs,
                                      const model::Place& place) {
  const model::CompanionCatalogue* catalogue = view.settings().companions.get();
  const model::Companion& wanted = inputs.definition().companion();
  const model::CompanionKind* kind = model::find_companion_kind(catalogue, wanted.kind());
  if (kind == nullptr)
    return fail(ErrorCode::kNotFound, "The configuration has no companion kind " + wanted.kind() + ".");
  for (const model::CompanionParameter& parameter : kind->parameters) {
    if (parameter.accepts(companion::parameter_value(*kind, wanted, parameter.name))) continue;
    return fail(ErrorCode::kConflict, "Its parameter " + parameter.name + " must match " + parameter.pattern + ".");
  }
  companion::Instance instance{view.cluster().tenant(), view.cluster().name(), node.name(), place, wanted};
  if (wanted.has_kafka()) {
    const model::KafkaCluster* kafka = model::find_kafka(catalogue, wanted.kafka().name());
    if (kafka == nullptr || !kafka->admits(instance.tenant)) {
      return fail(ErrorCode::kNotFound,
                  "The configuration has no Kafka " + wanted.kafka().name() + " for this tenant.");
    }
    if (kind->has_artifact && kafka->shares_credentials())
      return fail(ErrorCode::kConflict, "Other tenants now share the credentials of Kafka " + kafka->name + ".");
    instance.kafka = *kafka;
  }
  if (!kind->folder_root.empty()) instance.folder = lasting_folder(view, node, *kind, wanted);
  ESAAS_TRY(instance.upstream, wanted_upstream(view, node));
  *inputs.mutable_upstream() = instance.upstream;
  ESAAS_TRY(model::LaunchSpec spec, companion::render_launch(*kind, companion::values_of(*kind, instance)));
  if (spec.has_container() && !kind->folder_root.empty()) {
    model::EnvironmentVariable& mounted = *spec.add_environment();
    mounted.set_name("ESAAS_REPOSITORIES");  // the host's folder that a container gets
    mounted.set_value(normal_path(kind->folder_root, state::unshared_tenant_name(view.cluster())));
  }
  return spec;
}

Result<model::LaunchSpec> render_at(const View& view, const Node& node, model::LaunchInputs& inputs,
                                    const model::Place& place) {
  if (view.has_kind(node)) return render_kind(view, node, inputs, place);
  if (is_kibana(view, node)) return render_kibana(view, node, inputs, place);
  inputs.set_can_limit(true);
  inputs.set_serves_gateways(true);
  return render_proxy(view, node, place);
}

/// The health check's own words, if it has failed in this task's life.
std::string failed_check(const View& view, const Node& node) {
  const ProxyObservations* seen = view.input().proxies;
  if (seen == nullptr) return {};
  const auto found = seen->find(node.name());
  if (found == seen->end() || found->second.failure.empty()) return {};
  if (to_us(found->second.observed_at) <= node.task().launched_at_us()) return {};
  return ' ' + found->second.failure;
}

/// When the companion last answered; nothing when it has not in its task's life.
std::optional<Time> answered_at(const View& view, const Node& node) {
  const ProxyObservations* seen = view.input().proxies;
  if (seen == nullptr) return std::nullopt;
  const auto found = seen->find(node.name());
  if (found == seen->end() || to_us(found->second.observed_at) <= node.task().launched_at_us()) return std::nullopt;
  if (!found->second.failure.empty()) return std::nullopt;
  return found->second.observed_at;
}

/// Kibana is being installed and answers; the operation lasts until it does so at the cluster's address.
bool waits_for_proxies(const View& view) {
  const state::Operation* operation = view.input().operation;
  if (operation == nullptr || !operation->request().has_install_kibana() || kibana_is_served(view)) return false;
  return std::ranges::any_of(view.cluster().nodes(),
                             [&](const Node& node) { return is_kibana(view, node) && is_joined(node); });
}

/// Somebody waits for what the companions say.
bool is_awaited(const View& view) {
  if (!servers_are_followed(view) || waits_for_proxies(view) || view.cluster().defers_bulks()) return true;
  if (std::ranges::count(view.cluster().holds(), rule::kRequestsEndFirst, &state::Hold::rule) > 0) return true;
  const auto is_shielded = [](const Node& node) { return node.shielded_at_us() != 0 && may_run(node); };
  if (view.source() != nullptr && std::ranges::any_of(view.source()->nodes(), is_shielded)) return true;
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& node) {
    return is_shielded(node) || (view.is_companion(node) && runs(node) && !is_joined(node));
  });
}

/// It may still serve clients, so only a person restarts it.
void hold_silent_proxy(const View& view, Draft& draft, const Node& node) {
  const Time due = from_us(node.task().state_since_at_us()) + kIdleInterval;
  if (view.now() < due) return draft.check_at(due);
  draft.hold(rule::kCompanionDoesNotAnswer, node.name(),
             {"The proxy does not answer the controller, and keeps the servers that it was last given. If the secret "
              "store was lost, it does not know the controller's new key: esaas cluster restart " +
                  view.cluster().name() + " --group " + node.group(),
              {}});
}

/// One that runs and does not serve for so long may ask a node that is gone: nothing is lost with it.
void restart_silent(const View& view, Draft& draft, const Node& node) {
  if (!runs(node) || is_joined(node)) return;
  if (view.is_proxy(node)) return hold_silent_proxy(view, draft, node);
  const Duration patience = kStartPatience;
  const Duration held = draft.wait(Timer::JOIN, node.name());
  if (held < patience) {
    return draft.hold(
        rule::kCompanionDoesNotAnswer, node.name(),
        {"It is running but not serving yet; it is restarted if that does not change." + failed_check(view, node), {}},
        view.now() + patience - held);
  }
  stop_nodes(view, draft, {&node},
             {Before::kHarmlessStop, "It is running but not serving; it may be configured with a node that is gone.",
              action::kRestartCompanion});
}

/// Without servers the intent only asks.
event::Event question() {
  event::Event event;
  event.mutable_servers_intended();
  return event;
}

}  // namespace

Result<model::LaunchSpec> render_companion(const View& view, const Node& node, model::LaunchInputs& inputs,
                                           std::span<const PlannedPlace> planned) {
  return render_at(view, node, inputs, *place_of(node, planned));
}

void hold_unrendered_companion(const View& view, Draft& draft, const Node& node, const Error& why) {
  const bool waits = view.has_kind(node) && why.code == ErrorCode::kUnavailable;
  draft.hold(waits ? rule::kCompanionWaitsForCluster : rule::kCompanionCanBeLaunched, node.name(), {why.detail, {}});
}

bool may_place_companion(const View& view, Draft& draft, const Node& node) {
  model::Place anywhere;
  anywhere.set_hostname("localhost");
  anywhere.set_http_port(1024);
  anywhere.set_transport_port(1025);
  *anywhere.mutable_resources() = node.resources();
  model::LaunchInputs inputs = state::wanted_inputs(view.cluster(), node);
  const auto spec = render_at(view, node, inputs, anywhere);
  if (!spec) hold_unrendered_companion(view, draft, node, spec.error());
  return spec.has_value();
}

model::HealthCheck health_check_of(const Settings& settings, const Node& node, const model::NodeGroup& group) {
  if (state::is_kibana(group)) {
    // The proxies ask it for its status, over TLS.
    if (node.task().inputs().secure()) return {.type = model::HealthCheck::Type::kTcp};
    return {.type = model::HealthCheck::Type::kHttp, .path = "/api/status", .judge_body = kibana::parse_status};
  }
  const model::NodeGroup& running = node.task().has_inputs() ? node.task().inputs().definition() : group;
  const model::CompanionKind* kind = model::find_companion_kind(settings.companions.get(), running.companion().kind());
  return kind == nullptr ? model::HealthCheck{} : kind->health;
}

void reconcile_companions(const View& view, Draft& draft) {
  std::optional<Time> due;
  for (const Node& node : view.cluster().nodes()) {
    if (!view.is_companion(node)) continue;
    if (may_run(node) && !node.task().kill_intended() && pauses_for_switch(view, node)) {
      stop_nodes(view, draft, {&node},
                 {Before::kHarmlessStop, "It pauses while the address is switched.", action::kPauseCompanion});
      continue;
    }
    restart_silent(view, draft, node);
    if (!runs(node)) continue;
    const auto answered = answered_at(view, node);
    const Time asked_again = answered ? *answered + kIdleInterval : view.now();
    if (!due || asked_again < *due) due = asked_again;
  }
  if (waits_for_proxies(view)) {
    draft.hold(rule::kWaitsForProxies, "",
               {"Kibana answers, but has not passed the health check of every active proxy yet.", {}},
               view.now() + view.settings().poll_interval);
  }
  if (!due) return;
  if (is_awaited(view) || *due <= view.now()) {
    draft.repeat(question());
    draft.check_soon();
  } else {
    draft.check_at(*due);
  }
}

}  // namespace esaas::reconcile
