// evolve: finds what an event is about (the fleet, a cluster, a node of it) and hands it to that aggregate's overload.

#include <algorithm>
#include <tuple>
#include <type_traits>

#include "core/base/assert.h"
#include "core/events/visit.h"
#include "core/model/mesos_operation_state.h"
#include "core/state/addresses.h"
#include "core/state/campaigns.h"
#include "core/state/contents.h"
#include "core/state/evolve_agents.h"
#include "core/state/evolve_books.h"
#include "core/state/evolve_calendar.h"
#include "core/state/evolve_clock.h"
#include "core/state/evolve_cluster.h"
#include "core/state/evolve_elasticsearch.h"
#include "core/state/evolve_node.h"
#include "core/state/evolve_operation.h"
#include "core/state/evolve_rehearsal.h"
#include "core/state/fleet_state.h"
#include "core/state/following.h"
#include "core/state/kept.h"
#include "core/state/launch_inputs.h"
#include "core/state/monitoring.h"
#include "core/state/node_files.h"
#include "core/state/outage.h"
#include "core/state/outside.h"
#include "core/state/people.h"
#include "core/state/platforms.h"
#include "core/state/security.h"
#include "core/state/timers.h"
#include "core/state/transfers.h"

namespace esaas::state {
namespace {

using google::protobuf::RepeatedPtrField;

/// Keeps the list sorted by what `key` gives, so that equal states have equal bytes.
template <typename Item, typename Key>
void insert_sorted(RepeatedPtrField<Item>& items, Item item, Key key) {
  const auto found = std::ranges::find(items, key(item), key);
  if (found != items.end()) {
    *found = std::move(item);
    return;
  }
  *items.Add() = std::move(item);
  std::ranges::sort(items, {}, key);
}

void apply(FleetState& state, const event::ControllerStarted& payload, const event::Event& event) {
  state.head.set_leader_term(payload.term());
  if (payload.safe_defaults()) state.head.set_safe_defaults(true);
  if (payload.strict_input()) state.head.set_strict_input(true);
  if (payload.has_clock()) start_clock(state, payload.clock(), event);
  // Without a framework nothing runs yet, and it may still be another one.
  const bool is_open = !state.head.has_task_user() || state.head.framework_id().empty();
  if (payload.has_task_user() && is_open) state.head.set_task_user(payload.task_user());
  if (payload.installation().empty() || !state.head.installation().empty()) return;
  state.head.set_installation(payload.installation());
  // Without a framework nothing was ever asked of Mesos.
  state.head.set_has_unnamed_ids(!state.head.framework_id().empty());
}

void apply(FleetState& state, const event::InstallationTakenOver& payload, const event::Event&) {
  auto& names = *state.head.mutable_taken_over();
  if (std::ranges::find(names, payload.installation()) != names.end()) return;
  *names.Add() = payload.installation();
  std::ranges::sort(names);
}

void apply(FleetState& state, const event::FrameworkRegistered& payload, const event::Event&) {
  state.head.set_framework_id(payload.framework_id());
}

void apply(FleetState& state, const event::FrameworkStopped& payload, const event::Event&) {
  state.head.set_framework_stopped(payload.reason());
}

void rename_predecessor(Fleet& head, const event::TenantCreated& payload) {
  for (model::PriceList& list : *head.mutable_price_lists()) {
    if (list.tenant() == payload.name()) list.set_tenant(payload.predecessor());
  }
  std::ranges::stable_sort(*head.mutable_price_lists(), {}, &model::PriceList::tenant);
  for (FormerTenant& former : *head.mutable_former_tenants()) {
    if (former.name() == payload.name()) former.set_name(payload.predecessor());
  }
  std::ranges::sort(*head.mutable_former_tenants(), {}, &FormerTenant::name);
}

/// In older logs, one of the name of a former tenant has no predecessor and goes on with its books.
void apply(FleetState& state, const event::TenantCreated& payload, const event::Event& event) {
  Tenant tenant;
  tenant.set_name(payload.name());
  tenant.set_created_seq(event.seq());
  if (payload.has_predecessor()) {
    tenant.set_predecessor(payload.predecessor());
    rename_predecessor(state.head, payload);
  }
  auto& former = *state.head.mutable_former_tenants();
  const auto before = std::ranges::find(former, payload.name(), &FormerTenant::name);
  if (before != former.end()) {
    tenant.set_closed_month(before->closed_month());
    former.erase(before);
  }
  insert_sorted(*state.head.mutable_tenants(), std::move(tenant), [](const Tenant& t) { return t.name(); });
}

void apply(FleetState& state, const event::TenantDeleted& payload, const event::Event& event) {
  auto& tenants = *state.head.mutable_tenants();
  const auto found = std::ranges::find(tenants, payload.name(), &Tenant::name);
  if (found == tenants.end()) return;
  FormerTenant former;
  former.set_name(payload.name());
  former.set_deleted_at_us(event.time_at_us());
  former.set_closed_month(found->closed_month());
  former.set_last_month(payload.last_month());
  tenants.erase(found);
  insert_sorted(*state.head.mutable_former_tenants(), std::move(former),
                [](const FormerTenant& one) { return one.name(); });
  auto& tokens = *state.head.mutable_tokens();
  const auto rest = std::ranges::remove(tokens, payload.name(), &Token::tenant);
  tokens.erase(rest.begin(), rest.end());
  drop_grants(state.head, payload.name());
}

void apply(FleetState& state, const event::TenantQuotaIntended& payload, const event::Event& event) {
  Tenant* tenant = tenant_of(state, payload.name());
  if (tenant == nullptr) return;
  *tenant->mutable_quota_intended() = payload.after();
  tenant->set_quota_seq(event.seq());
  tenant->clear_quota_refused();
}

void apply(FleetState& state, const event::TenantQuotaApplied& payload, const event::Event&) {
  Tenant* tenant = tenant_of(state, payload.name());
  if (tenant == nullptr) return;
  *tenant->mutable_quota() = payload.quota();
  tenant->clear_quota_intended();
  tenant->clear_quota_found();
}

bool equal(const model::Quantities& a, const model::Quantities& b) {
  const auto amounts = [](const model::Quantities& of) {
    return std::tuple(of.has_cpus_milli(), of.cpus_milli(), of.has_mem_mib(), of.mem_mib(), of.has_disk_mib(),
                      of.disk_mib());
  };
  return amounts(a) == amounts(b);
}

/// That the master holds what it was given is a finding too: that nobody else's quota is in force any more.
void apply(FleetState& state, const event::TenantQuotaFound& payload, const event::Event&) {
  Tenant* tenant = tenant_of(state, payload.name());
  if (tenant == nullptr) return;
  const bool is_ours = equal(payload.found().guarantee(), payload.expected().guarantee()) &&
                       equal(payload.found().limit(), payload.expected().limit());
  if (is_ours) {
    tenant->clear_quota_found();
  } else {
    *tenant->mutable_quota_found() = payload.found();
  }
}

void apply(FleetState& state, const event::TenantQuotaRefused& payload, const event::Event&) {
  Tenant* tenant = tenant_of(state, payload.name());
  if (tenant == nullptr) return;
  tenant->set_quota_refused(payload.why());
  tenant->clear_quota_intended();
}

void apply(FleetState& state, const event::TenantPoliciesSet& payload, const event::Event&) {
  if (Tenant* tenant = tenant_of(state, payload.name())) *tenant->mutable_policies() = payload.after();
}

void apply(FleetState& state, const event::TenantRetentionSet& payload, const event::Event&) {
  Tenant* tenant = tenant_of(state, payload.name());
  if (tenant == nullptr) return;
  tenant->clear_keep_deleted_s();
  if (payload.keep_s_after() > 0) tenant->set_keep_deleted_s(payload.keep_s_after());
}

void apply(FleetState& state, const event::TokenIssued& payload, const event::Event& event) {
  Token token;
  token.set_token_id(payload.token_id());
  token.set_tenant(payload.tenant());
  token.set_role(payload.role());
  token.set_hash(payload.hash());
  token.set_expires_at_us(payload.expires_at_us());
  token.set_description(payload.description());
  if (payload.has_person()) token.set_person(payload.person());
  if (payload.has_service()) token.set_service(payload.service());
  token.set_issued_seq(event.seq());
  insert_sorted(*state.head.mutable_tokens(), std::move(token), [](const Token& t) { return t.token_id(); });
}

void apply(FleetState& state, const event::TokenRevoked& payload, const event::Event&) {
  auto& tokens = *state.head.mutable_tokens();
  const auto found = std::ranges::find(tokens, payload.token_id(), &Token::token_id);
  if (found != tokens.end()) tokens.erase(found);
}

void remove_cluster(FleetState& state, const std::string& name) {
  const auto cluster = state.clusters.find(name);
  if (cluster == state.clusters.end()) return;
  auto& names = state.cluster_names_by_tenant[cluster->second.tenant()];
  names.erase(name);
  if (names.empty()) state.cluster_names_by_tenant.erase(cluster->second.tenant());
  state.clusters.erase(cluster);
}

void apply(FleetState& state, const event::ClusterCreated& payload, const event::Event& event) {
  remove_cluster(state, payload.name());
  Cluster& cluster = state.clusters.emplace(payload.name(), begin_cluster(payload, event)).first->second;
  // The folder with the tenant's name holds the snapshots of its first owner.
  if (const Tenant* tenant = state.find_tenant(payload.tenant()); tenant != nullptr && tenant->has_predecessor())
    cluster.set_snapshot_folder(tenant->name() + ".from-" + std::to_string(tenant->created_seq()));
  state.cluster_names_by_tenant[payload.tenant()].insert(payload.name());
}

void apply(FleetState& state, const event::ClusterDeleted&, const event::Event& event) {
  remove_cluster(state, event.cluster());
}

void apply(FleetState& state, const event::OrphanReleaseIntended& payload, const event::Event& event) {
  OrphanRelease release;
  release.set_node(payload.node());
  release.set_cluster(event.cluster());
  release.set_volume_id(payload.volume_id());
  release.set_agent_id(payload.agent_id());
  release.set_destroy_operation(payload.destroy_operation());
  release.set_unreserve_operation(payload.unreserve_operation());
  release.set_seq(event.seq());
  insert_sorted(*state.head.mutable_orphan_releases(), std::move(release),
                [](const OrphanRelease& r) { return r.volume_id(); });
}

void apply(FleetState& state, const event::OrphanReleased& payload, const event::Event&) {
  auto& releases = *state.head.mutable_orphan_releases();
  const auto release = std::ranges::find(releases, payload.volume_id(), &OrphanRelease::volume_id);
  if (release != releases.end()) releases.erase(release);
}

/// An orphan's release is over with the last word on its UNRESERVE, whatever it is: what is still reserved will be
/// offered, and found, again.
void apply(FleetState& state, const event::MesosOperationChanged& payload, const event::Event& event) {
  auto& releases = *state.head.mutable_orphan_releases();
  const auto release = std::ranges::find(releases, payload.mesos_operation(), &OrphanRelease::unreserve_operation);
  if (release != releases.end() && model::is_last_word(payload.state())) {
    releases.erase(release);
    return;
  }
  const auto cluster = state.clusters.find(event.cluster());
  if (cluster == state.clusters.end()) return;
  if (Node* node = find_node(cluster->second, payload.node())) apply(*node, payload, event);
}

/// What a newer version has written, an older one cannot read: which has ever been a member is kept for good.
void apply(FleetState& state, const event::NodeJoined& payload, const event::Event& event) {
  const auto cluster = state.clusters.find(event.cluster());
  if (cluster == state.clusters.end()) return;
  Node* node = find_node(cluster->second, payload.node());
  if (node == nullptr) return;
  apply(*node, payload, event);
  cluster->second.clear_joined_state_version();
  if (payload.has_state_version()) cluster->second.set_joined_state_version(payload.state_version());
  note_version_joined(cluster->second, *node);
  if (node->task().joined()) end_keeping(cluster->second, *node);
}

void apply(Cluster& cluster, const event::PlaceAdopted& payload, const event::Event& event) {
  Node* node = find_node(cluster, payload.node());
  if (node == nullptr) return;
  apply(*node, payload, event);
  end_keeping(cluster, *node);
}

void apply(Cluster& cluster, const event::PlaceFailed& payload, const event::Event& event) {
  Node* node = find_node(cluster, payload.node());
  if (node == nullptr) return;
  if (payload.loses_metadata()) cluster.set_metadata_lost_seq(event.seq());
  if (payload.data_lost()) note_volume_left(cluster, *node, event.time_at_us());
  apply(*node, payload, event);
}

void apply(Cluster& cluster, const event::PlaceReleaseIntended& payload, const event::Event& event) {
  Node* node = find_node(cluster, payload.node());
  if (node == nullptr) return;
  note_volume_left(cluster, *node, event.time_at_us());
  apply(*node, payload, event);
}

/// What is told of the world and changes nothing that is decided on.
void apply(FleetState&, const event::UnknownTaskObserved&, const event::Event&) {}
void apply(FleetState&, const event::UnknownTaskKillIntended&, const event::Event&) {}
void apply(FleetState&, const event::MaintenanceAnswered&, const event::Event&) {}
void apply(FleetState&, const event::RequestRefused&, const event::Event&) {}
void apply(FleetState&, const event::BookingMade&, const event::Event&) {}
void apply(FleetState&, const event::IndexDropIntended&, const event::Event&) {}

/// The passwords of companions follow from the keys, so their users are set again.
void apply(Cluster& cluster, const event::ClusterKeysReplaced&, const event::Event&) {
  if (!cluster.has_companion_grants()) return;
  auto& subjects = *cluster.mutable_companion_grants()->mutable_subjects();
  const auto is_user = [](const std::string& subject) { return subject.starts_with("user/"); };
  subjects.erase(std::remove_if(subjects.begin(), subjects.end(), is_user), subjects.end());
}

template <typename Payload, typename... Of>
constexpr bool kIsOneOf = (std::is_same_v<Payload, Of> || ...);
template <typename Payload>
constexpr bool kIsOfACampaign =
    kIsOneOf<Payload, event::CampaignRequested, event::CampaignTargetsAdded, event::CampaignStepBegan,
             event::CampaignStepChanged, event::CampaignWatchBegan, event::CampaignWaitChanged, event::CampaignPaused,
             event::CampaignContinued, event::CampaignOverridden, event::CampaignFinished>;

template <typename Payload>
void route(FleetState& state, const Payload& payload, const event::Event& event) {
  if constexpr (kIsOfACampaign<Payload>) {
    evolve_campaigns(state.head, event);
  } else if constexpr (requires { apply(state, payload, event); }) {
    apply(state, payload, event);
  } else {
    const auto cluster = state.clusters.find(event.cluster());
    if (cluster == state.clusters.end()) return;
    if constexpr (requires { apply(cluster->second, payload, event); }) {
      apply(cluster->second, payload, event);
    } else if (Node* node = find_node(cluster->second, payload.node())) {
      apply(*node, payload, event);
    }
  }
}

}  // namespace

void evolve(FleetState& state, const event::Event& event) {
  ESAAS_ASSERT(event.seq() == state.seq() + 1, "events are folded in order and without a gap");
  event::visit(event, [&](const auto& payload) { route(state, payload, event); });
  state.head.set_seq(event.seq());
  state.head.set_time_at_us(event.time_at_us());
}

}  // namespace esaas::state
