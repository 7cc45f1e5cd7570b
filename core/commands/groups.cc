#include "core/commands/groups.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/commands/checks.h"
#include "core/commands/companions.h"
#include "core/commands/engines.h"
#include "core/commands/placement.h"
#include "core/commands/validate.h"
#include "core/commands/validate_group.h"
#include "core/commands/validate_settings.h"
#include "core/events/event.pb.h"
#include "core/state/kept.h"

namespace esaas::command {
namespace {

model::NodeGroup added_by(const model::ScaleNodeGroup& request) {
  model::NodeGroup group = request.add();
  group.set_name(request.group());
  group.set_count(request.count());
  return group;
}

/// With `changed` in place of the group of its name. Dedicated masters may be even here, since their old and their new
/// group run side by side for a while.
Result<void> check_shape_with(const state::Cluster& cluster, const model::NodeGroup& changed) {
  model::ClusterSpec after;
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (group.name() != changed.name() && group.count() > 0) *after.add_node_groups() = group;
  }
  if (changed.count() > 0) *after.add_node_groups() = changed;
  Result<void> shape = validate_shape(after, "group");
  if (!shape && shape.error().rule != "odd_number_of_masters") return shape;
  return check_tiers(after, "group");
}

/// Whether a node votes or a volume may hold data is read from the group of its name, also when a lost agent returns.
Result<void> check_name_is_free(const state::Cluster& cluster, const model::NodeGroup& former,
                                const model::NodeGroup& group) {
  if (!former.removed())
    return refuse("group", fmt::format("cluster {} already has a group {}", cluster.name(), group.name()), "unique");
  if (std::ranges::is_permutation(former.roles(), group.roles()) && former.preemptible() == group.preemptible())
    return {};
  const auto is_its = [&](const model::Kept& kept) { return state::group_of_volume(cluster, kept.name()) == &former; };
  const bool has_remains = std::ranges::count(cluster.nodes(), former.name(), &state::Node::group) > 0 ||
                           std::ranges::any_of(cluster.kept().items(), is_its);
  const bool keeps_as_much =
      state::holds_data(group) || (state::is_master_eligible(group) && !state::holds_data(former));
  if (!has_remains && keeps_as_much) return {};
  return refuse("add.roles",
                fmt::format("the removed group {} had other roles, and its nodes or volumes may still exist: choose "
                            "another name",
                            group.name()),
                "name_keeps_roles");
}

}  // namespace

model::ScaleNodeGroup addition_of(model::NodeGroup group, std::uint32_t count) {
  model::ScaleNodeGroup request;
  request.set_group(group.name());
  request.set_count(count);
  group.set_count(count);
  group.clear_removed();
  *request.mutable_add() = std::move(group);
  return request;
}

model::ScaleNodeGroup removal_of(const std::string& group, const std::string& confirm) {
  model::ScaleNodeGroup request;
  request.set_group(group);
  request.set_remove(true);
  request.set_confirm(confirm);
  return request;
}

event::Event group_removed(const model::NodeGroup& group) {
  event::Event event = scaled(group.name(), group.count(), 0);
  event.mutable_node_group_scaled()->set_removed(true);
  return event;
}

Result<void> validate_addition(const model::ScaleNodeGroup& request) {
  const model::NodeGroup& given = request.add();
  if ((!given.name().empty() && given.name() != request.group()) ||
      (given.count() != 0 && given.count() != request.count()))
    return refuse("add", "has another name or count than the request", "same_group");
  if (state::is_companion(given))
    return refuse("add.roles", "proxies, Kibana and companions are not added as node groups", "group_of_elasticsearch");
  return validate_group(added_by(request), "add");
}

Result<Events> begin_addition(const state::Cluster& cluster, const std::string& id,
                              const model::ScaleNodeGroup& request) {
  model::NodeGroup group = added_by(request);
  *group.mutable_settings() = merged({}, group.settings());
  Events events{started(id)};
  if (const model::NodeGroup* former = state::find_group(cluster.spec(), group.name())) {
    ESAAS_CHECK(check_name_is_free(cluster, *former, group));
    change_placement(cluster, *former, placement_of(group), events);
  } else if (cluster.spec().node_groups_size() >= kGroupNamesMax) {
    return refuse("group", fmt::format("the cluster has used {} names: reuse that of a removed group", kGroupNamesMax),
                  "node_groups_max");
  }
  ESAAS_CHECK(check_room_for_group(cluster));
  ESAAS_CHECK(check_shape_with(cluster, group));
  *events.emplace_back().mutable_node_group_added()->mutable_group() = std::move(group);
  return events;
}

Result<Events> begin_removal(const state::Cluster& cluster, const std::string& id,
                             const model::ScaleNodeGroup& request) {
  ESAAS_TRY(const model::NodeGroup* group, elasticsearch_group_of(cluster, request.group()));
  model::NodeGroup empty = *group;
  empty.set_count(0);
  ESAAS_CHECK(check_shape_with(cluster, empty));
  ESAAS_CHECK(validate_confirm(request.confirm(), cluster.name(),
                               fmt::format("group {} is removed with all its nodes", group->name())));
  return Events{started(id), group_removed(*group)};
}

}  // namespace esaas::command
