#include "core/commands/companions.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/commands/checks.h"
#include "core/commands/validate.h"
#include "core/commands/validate_group.h"
#include "core/events/event.pb.h"
#include "core/model/companion_kind.h"
#include "core/state/companions.h"

namespace esaas::command {
namespace {

constexpr std::uint64_t kTopicsMax = 16;
constexpr std::size_t kKafkaNameLengthMax = 249;

Result<void> validate_kafka_input(const model::KafkaInput& kafka) {
  ESAAS_CHECK(in_range(static_cast<std::uint64_t>(kafka.topics_size()), 1, kTopicsMax, "kafka.topics"));
  for (const std::string& topic : kafka.topics()) {
    ESAAS_CHECK(validate_word(topic, "kafka.topics", "._-", kKafkaNameLengthMax));
    if (std::ranges::count(kafka.topics(), topic) > 1)
      return refuse("kafka.topics", topic + " is given twice", "unique");
  }
  return validate_word(kafka.group(), "kafka.group", "._-", kKafkaNameLengthMax);
}

}  // namespace

Result<void> validate(const model::SetCompanion& request) {
  ESAAS_CHECK(validate_name(request.name(), "name", 20));
  if (request.name() == kProxyGroup || request.name() == kKibanaGroup) {
    return refuse("name", "proxy and kibana are reserved for the kinds haproxy and kibana", "companion_name");
  }
  if (request.has_count()) ESAAS_CHECK(in_range(request.count(), 1, kInstancesMax, "count"));
  ESAAS_CHECK(validate_resources(request.resources(), "resources", true));
  if (request.has_kafka()) ESAAS_CHECK(validate_kafka_input(request.kafka()));
  return validate_constraints(request.constraints(), "constraints");
}

Result<void> validate(const model::RemoveCompanion& request) { return validate_name(request.name(), "name", 20); }

model::NodeGroup companion_group(const model::NodeGroup* before, const model::SetCompanion& request) {
  const model::NodeGroup& old = before == nullptr ? model::NodeGroup::default_instance() : *before;
  model::NodeGroup group;
  group.set_name(request.name());
  group.add_roles(model::NODE_ROLE_COMPANION);
  group.set_count(request.has_count() ? request.count() : std::max(old.count(), 1U));
  *group.mutable_resources() = with(old.resources(), request.resources());
  group.set_preemptible(request.preemptible());
  *group.mutable_constraints() = request.constraints();
  model::Companion& companion = *group.mutable_companion();
  companion.set_kind(request.kind());
  *companion.mutable_parameters() = request.parameters();
  if (request.has_kafka()) *companion.mutable_kafka() = request.kafka();
  return group;
}

model::SetCompanion companion_request(const model::NodeGroup& group) {
  model::SetCompanion request;
  request.set_name(group.name());
  request.set_kind(group.companion().kind());
  request.set_count(group.count());
  *request.mutable_resources() = group.resources();
  request.set_preemptible(group.preemptible());
  *request.mutable_constraints() = group.constraints();
  *request.mutable_parameters() = group.companion().parameters();
  if (group.companion().has_kafka()) *request.mutable_kafka() = group.companion().kafka();
  return request;
}

event::Event redefined(const model::NodeGroup& before, const model::NodeGroup& after) {
  event::Event event;
  event::CompanionChanged& payload = *event.mutable_companion_changed();
  payload.set_group(after.name());
  *payload.mutable_before() = state::companion_definition(before);
  *payload.mutable_after() = state::companion_definition(after);
  return event;
}

Result<void> check_room_for_group(const state::Cluster& cluster) {
  const auto& groups = cluster.spec().node_groups();
  const auto removed = std::ranges::count_if(groups, [](const model::NodeGroup& group) {
    return group.removed() || (group.has_companion() && group.count() == 0);
  });
  if (groups.size() - removed < kNodeGroupsMax) return {};
  return fail(ErrorCode::kConflict, fmt::format("cluster {} has {} groups", cluster.name(), kNodeGroupsMax), "",
              "node_groups_max");
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::SetCompanion& request) {
  ESAAS_CHECK(must_run(cluster));
  const model::NodeGroup* before = state::find_group(cluster.spec(), request.name());
  if (before != nullptr && !before->has_companion()) {
    return refuse("name", "group " + request.name() + " contains Elasticsearch nodes", "companion_name");
  }
  if (before == nullptr && cluster.spec().node_groups_size() >= kGroupNamesMax) {
    return refuse("name",
                  fmt::format("the cluster has used {} names: reuse that of a removed companion", kGroupNamesMax),
                  "node_groups_max");
  }
  const model::NodeGroup after = companion_group(before, request);
  // The request was checked against the operations before it, and one of those may have been cancelled since.
  const std::string sibling(state::parameter_of(after.companion(), model::kSiblingParameter));
  if (const model::NodeGroup* group = state::find_group(cluster.spec(), sibling); group && group->has_companion())
    ESAAS_CHECK(installed_companion(cluster, sibling));
  Events events{started(id)};
  if (before == nullptr || before->count() == 0) {
    ESAAS_CHECK(check_room_for_group(cluster));
    *events.emplace_back().mutable_node_group_added()->mutable_group() = after;
    return events;
  }
  if (!state::is_same_definition(*before, after)) events.push_back(redefined(*before, after));
  if (!same(before->resources(), after.resources())) {
    events.push_back(resized(after.name(), before->resources(), after.resources()));
  }
  if (before->count() != after.count()) events.push_back(scaled(after.name(), before->count(), after.count()));
  if (events.size() > 1) return events;
  return refuse("name", "companion " + after.name() + " already has these values", "changes_something");
}

Events begin_correction(const state::Cluster& cluster, const std::string& id, const model::SetCompanion& request,
                        const model::NodeGroup& former) {
  const model::NodeGroup& now = *state::find_group(cluster.spec(), request.name());
  Events events;
  const auto add_changes = [&](const model::NodeGroup& from, const model::NodeGroup& to) {
    if (!state::is_same_definition(from, to)) events.push_back(redefined(from, to));
    if (!same(from.resources(), to.resources())) events.push_back(resized(to.name(), from.resources(), to.resources()));
  };
  add_changes(now, former);
  events.push_back(started(id));
  const model::NodeGroup after = companion_group(&now, request);
  add_changes(former, after);
  if (now.count() != after.count()) events.push_back(scaled(after.name(), now.count(), after.count()));
  return events;
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::RemoveCompanion& request) {
  ESAAS_CHECK(must_run(cluster));
  ESAAS_TRY(const model::NodeGroup* group, installed_companion(cluster, request.name()));
  return Events{started(id), scaled(group->name(), group->count(), 0)};
}

Result<const model::NodeGroup*> installed_companion(const state::Cluster& cluster, const std::string& name) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), name);
  if (group != nullptr && group->has_companion() && group->count() != 0) return group;
  return fail(ErrorCode::kNotFound, "cluster " + cluster.name() + " has no companion " + name);
}

}  // namespace esaas::command
