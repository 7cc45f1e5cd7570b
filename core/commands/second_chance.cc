#include "core/commands/second_chance.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "core/commands/attribution.h"
#include "core/commands/checks.h"
#include "core/commands/decide_operation.h"
#include "core/commands/groups.h"
#include "core/commands/validate.h"
#include "core/events/event.pb.h"
#include "core/gate/warrants.h"
#include "core/model/capabilities.h"
#include "core/model/ids.h"
#include "core/model/remote_cluster.h"
#include "core/state/contents.h"
#include "core/state/following.h"
#include "core/state/kept.h"
#include "core/state/node_facts.h"
#include "core/state/outside.h"
#include "core/state/platforms.h"

namespace esaas::command {
namespace {

std::unexpected<Error> conflict(std::string why, std::string rule) {
  return fail(ErrorCode::kConflict, std::move(why), "", std::move(rule));
}

Result<const model::Kept*> kept_named(const state::Cluster& cluster, const std::string& name) {
  const model::Kept* kept = state::find_kept(cluster, name);
  if (kept == nullptr)
    return fail(ErrorCode::kNotFound, "name: cluster " + cluster.name() + " keeps nothing of this name", "name");
  if (kept->purge_seq() != 0) return conflict(name + " is being destroyed", "is_kept");
  return kept;
}

event::Event assigned(const std::string& node, const std::string& volume_id) {
  event::Event event;
  event.mutable_kept_volume_assigned()->set_node(node);
  event.mutable_kept_volume_assigned()->set_name(volume_id);
  return event;
}

event::Event following_resumed(model::Following following) {
  // The delete has cancelled the switch.
  if (following.stage() == model::COPY_STAGE_COMPARING || model::is_url(following.source()))
    following.set_stage(model::COPY_STAGE_FOLLOWING);
  following.clear_seq();
  following.clear_since_at_us();
  event::Event event;
  event.mutable_following_changed()->set_why("It is undeleted, and follows " + following.source() + " again.");
  *event.mutable_following_changed()->mutable_after() = std::move(following);
  *event.mutable_warrant() = gate::by_request(0, "A person undeleted the cluster.");
  return event;
}

/// One more node of the group, for the volume.
Result<Events> add_node_for(const state::Cluster& cluster, const std::string& id, const model::NodeGroup& group,
                            const model::Kept& kept) {
  model::ScaleNodeGroup scale;
  scale.set_group(group.name());
  scale.set_count(group.count() + 1);
  if (group.removed()) scale = addition_of(group, 1);
  if (state::is_proxy(group)) return conflict("the volume of a proxy has no data to restore", "holds_data");
  ESAAS_TRY(Events events, begin(cluster, id, scale));
  const auto& groups = cluster.spec().node_groups();
  const auto index = std::ranges::find(groups, group.name(), &model::NodeGroup::name) - groups.begin();
  const std::string name = model::node_name(group.name(), cluster.next_ordinals(static_cast<int>(index)));
  event::NodeAdded& added = *events.emplace_back().mutable_node_added();
  added.set_node(name);
  added.set_group(group.name());
  *added.mutable_resources() = group.resources();
  events.push_back(assigned(name, kept.name()));
  return events;
}

}  // namespace

Result<model::Request> settle_keeping(const state::FleetState& state, const state::Cluster& cluster,
                                      model::Request request, const Context& context) {
  if (request.has_restore_kept()) {
    ESAAS_TRY(const model::Kept* kept, kept_named(cluster, request.restore_kept().name()));
    request.mutable_restore_kept()->set_index(!kept->has_volume());
    return request;
  }
  const state::Tenant* tenant = state.find_tenant(cluster.tenant());
  // A released cluster has no data left.
  const std::uint32_t chosen = tenant == nullptr || state::is_released(cluster) ? 0 : tenant->keep_deleted_s();
  model::DeleteCluster& wanted = *request.mutable_delete_();
  if (!wanted.has_keep_s() && chosen > 0) wanted.set_keep_s(chosen);
  ESAAS_CHECK(in_range(wanted.keep_s(), 0, kKeepSecondsMax, "keep_s"));
  if (state::is_released(cluster)) wanted.clear_keep_s();
  if (wanted.keep_s() < chosen && context.caller.role != model::TOKEN_ROLE_ADMIN) {
    return fail(ErrorCode::kPermissionDenied,
                fmt::format("keep_s: tenant {} keeps deleted clusters for {}; only an administrator can shorten that",
                            cluster.tenant(), to_text(std::chrono::seconds{chosen})),
                "keep_s", "tenant_retention");
  }
  return request;
}

Result<void> check_keeping(const state::Cluster& cluster, const model::Request& request) {
  const bool deletes_data = request.has_delete_() || (request.has_release() && !request.release().detach());
  if (deletes_data && cluster.is_protected()) {
    return conflict(fmt::format("cluster {0} is protected from deletion: `esaas cluster protect --off {0}` ends that",
                                cluster.name()),
                    "cluster_not_protected");
  }
  if (!cluster.has_deleted() || request.has_undelete() || request.has_label()) return {};
  if (request.has_delete_() && request.delete_().has_keep_s() && request.delete_().keep_s() == 0) return {};
  return conflict(fmt::format("cluster {0} is deleted and kept until {1}: `esaas cluster undelete {0}` brings it back, "
                              "and `esaas cluster delete {0} --now --confirm {0}` destroys it",
                              cluster.name(), to_rfc3339(from_us(cluster.deleted().until_at_us()))),
                  "cluster_not_deleted");
}

const state::Node* node_that_swaps(const state::Cluster& cluster, const model::Kept& kept) {
  // Its new volume is empty, and a further master could not be added without an elected one.
  if (const state::Node* master = state::master_that_lost(cluster, kept)) return master;
  const auto other = model::parse_id(kept.name());
  // From 7 on, a further node on a volume of the only master would elect itself, beside that master.
  const state::Node* owner = other ? state::find_node(cluster, other->node) : nullptr;
  const bool ignores_newcomers =
      owner != nullptr && owner->ever_joined() && can::kKeepVotes.contains(cluster.spec().version());
  const state::Node* only = nullptr;
  for (const state::Node& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group == nullptr || !state::is_master_eligible(*group) || node.removing()) continue;
    if (ignores_newcomers && node.attempt() == 0 && !node.ever_joined() && !node.has_kept_volume()) continue;
    if (only != nullptr) return nullptr;
    only = &node;
  }
  const model::NodeGroup* group = state::group_of_volume(cluster, kept.name());
  if (only == nullptr || state::is_outside(*only) || group == nullptr || only->group() != group->name()) return nullptr;
  // Another node that came while this one had its present volume was its peer, and may lack the votes to start alone.
  const auto own = model::parse_id(only->place().volume_id());
  const bool was_peer = own && other && own->node != other->node && own->seq < other->seq && only->name() == own->node;
  return was_peer ? nullptr : only;
}

Events cancel_restore(const state::Cluster& cluster, const model::RestoreKept& request) {
  const state::Node* node = state::node_assigned_to(cluster, request.name());
  if (node == nullptr || node->place().volume_id() == request.name()) return {};
  // A master that has left its own volume for this one goes back to it, and not to an empty one.
  for (const model::Kept& kept : cluster.kept().items() | std::views::reverse) {
    if (state::has_place(*node) || kept.name() == request.name() || kept.purge_seq() != 0) continue;
    if (node->ever_joined() && node_that_swaps(cluster, kept) == node) return {assigned(node->name(), kept.name())};
  }
  return {assigned(node->name(), "")};
}

Result<void> validate(const model::ProtectCluster& request) {
  if (request.has_enabled()) return {};
  return refuse("enabled", "is required", "required");
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::UndeleteCluster& request) {
  if (!cluster.has_deleted()) return conflict("cluster " + cluster.name() + " is not deleted", "changes_something");
  Events events{started(id)};
  events.emplace_back().mutable_cluster_undeleted();
  const model::Following* followed = state::following_to_resume(cluster);
  if (followed == nullptr) return events;
  if (!request.detach()) {
    events.push_back(following_resumed(*followed));
  } else if (!followed->blocked().empty()) {
    *events.emplace_back().mutable_write_blocks_left()->mutable_indices() = followed->blocked();
  }
  return events;
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::ProtectCluster& request) {
  if (cluster.is_protected() == request.enabled()) {
    return conflict("cluster " + cluster.name() + (request.enabled() ? " is already protected" : " is not protected"),
                    "changes_something");
  }
  event::Event event;
  event.mutable_protection_changed()->set_enabled(request.enabled());
  Events events{started(id), std::move(event)};
  if (state::is_kept_drill_twin(cluster)) {
    // Otherwise it would be temporary again, and be destroyed.
    model::Drill& drill = *events.emplace_back().mutable_drill_changed()->mutable_drill() = cluster.drill();
    drill.clear_twin();
  }
  return events;
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::RestoreKept& request) {
  ESAAS_CHECK(must_run(cluster));
  ESAAS_TRY(const model::Kept* kept, kept_named(cluster, request.name()));
  if (!kept->has_volume()) return Events{started(id)};
  if (const state::Node* node = state::node_assigned_to(cluster, kept->name()))
    return conflict("node " + node->name() + " is already starting on this volume", "changes_something");
  const model::NodeGroup* group = state::group_of_volume(cluster, kept->name());
  if (group == nullptr) return conflict("the cluster no longer has the group of this volume", "known_group");
  // Two nodes that have each been the only master belong to different clusters, and would never join.
  if (const state::Node* master = node_that_swaps(cluster, *kept))
    return Events{started(id), assigned(master->name(), kept->name())};
  for (const state::Node& node : cluster.nodes()) {
    const bool is_free = !state::has_place(node) && !node.removing() && !node.has_kept_volume();
    if (is_free && node.group() == group->name()) return Events{started(id), assigned(node.name(), kept->name())};
  }
  return add_node_for(cluster, id, *group, *kept);
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::PurgeKept& request) {
  ESAAS_TRY(const model::Kept* kept, kept_named(cluster, request.name()));
  ESAAS_CHECK(validate_confirm(request.confirm(), cluster.name(), "the kept data is destroyed"));
  const state::Node* node = state::node_assigned_to(cluster, kept->name());
  if (node != nullptr && node->place().volume_id() == kept->name() && !state::is_unscheduled(*node))
    return conflict("node " + node->name() + " is starting on this volume", "is_kept");
  return Events{started(id)};
}

Result<Events> decide(const state::FleetState& state, const SetTenantRetention& command, const Context& context) {
  const state::Tenant* tenant = state.find_tenant(command.tenant);
  if (tenant == nullptr || !may_see(context.caller, command.tenant))
    return fail(ErrorCode::kNotFound, "there is no tenant " + command.tenant);
  if (command.reason.size() > kReasonLengthMax)
    return refuse("reason", fmt::format("has more than {} characters", kReasonLengthMax), "length");
  ESAAS_CHECK(in_range(command.keep_s, 0, kKeepSecondsMax, "keep_s"));
  event::Event event;
  event::TenantRetentionSet& payload = *event.mutable_tenant_retention_set();
  payload.set_name(command.tenant);
  payload.set_keep_s_before(tenant->keep_deleted_s());
  payload.set_keep_s_after(command.keep_s);
  payload.set_method(context.caller.method);
  payload.set_url(context.caller.url);
  payload.set_reason(command.reason);
  event.set_tenant(command.tenant);
  attribute(event, context);
  return Events{std::move(event)};
}

}  // namespace esaas::command
