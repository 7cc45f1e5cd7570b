// How operations on companions begin: the proxies, Kibana. A companion that is taken away is a group of no nodes.

#include <algorithm>

#include "core/commands/begin.h"
#include "core/commands/checks.h"
#include "core/commands/companions.h"
#include "core/commands/validate.h"
#include "core/events/event.pb.h"
#include "core/model/rule_ids.h"

namespace esaas::command {
namespace {

model::Resources small(std::uint32_t cpus_milli, std::uint32_t mem_mib, std::uint32_t disk_mib) {
  model::Resources resources;
  resources.set_cpus_milli(cpus_milli);
  resources.set_mem_mib(mem_mib);
  resources.set_disk_mib(disk_mib);
  return resources;
}

/// What the request leaves out stays.
model::ProxyAccess access_after(const model::ProxyAccess& before, const model::SetProxies& request) {
  model::ProxyAccess access = request.has_access() ? request.access() : before;
  if (request.has_limits() || !access.has_limits())
    *access.mutable_limits() = request.has_limits() ? request.limits() : before.limits();
  std::ranges::sort(*access.mutable_users(), {}, [](const model::ProxyUser& user) { return user.name(); });
  std::ranges::sort(*access.mutable_limits()->mutable_users(), {}, [](const auto& limit) { return limit.user(); });
  if (access.limits().users().empty()) access.clear_limits();
  if (!access.has_address()) *access.mutable_address() = before.address();
  std::ranges::sort(*access.mutable_address()->mutable_names());
  if (access.address().ByteSizeLong() == 0) access.clear_address();
  return access;
}

/// The group of that name, null when there is none. An old cluster may have given the name to nodes of Elasticsearch.
Result<const model::NodeGroup*> find_companion(const state::Cluster& cluster, std::string_view name) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), name);
  if (group == nullptr || state::is_companion(*group)) return group;
  return fail(ErrorCode::kConflict, "group " + std::string(name) + " contains Elasticsearch nodes", "",
              "companion_name");
}

/// A group that has no nodes is made anew: nothing of what it was before holds any more.
bool is_made(const model::NodeGroup* before, const model::NodeGroup& after) {
  return after.count() != 0 && (before == nullptr || before->count() == 0);
}

event::Event added(model::NodeGroup group) {
  event::Event event;
  *event.mutable_node_group_added()->mutable_group() = std::move(group);
  return event;
}

}  // namespace

model::NodeGroup proxy_group(const model::NodeGroup* before, const model::SetProxies& request) {
  model::NodeGroup group = before == nullptr ? model::NodeGroup{} : *before;
  group.set_name(std::string(kProxyGroup));
  if (group.roles().empty()) group.add_roles(model::NODE_ROLE_PROXY);
  if (!group.has_resources()) *group.mutable_resources() = small(200, 256, 256);
  group.set_count(request.count());
  *group.mutable_resources() = with(group.resources(), request.resources());
  if (is_made(before, group)) *group.mutable_constraints() = request.constraints();
  return group;
}

model::NodeGroup kibana_group(const model::NodeGroup* before, const model::InstallKibana& request) {
  model::NodeGroup group;
  group.set_name(std::string(kKibanaGroup));
  group.add_roles(model::NODE_ROLE_KIBANA);
  group.set_count(1);
  *group.mutable_resources() =
      with(before == nullptr ? small(500, 1536, 2048) : before->resources(), request.resources());
  group.set_preemptible(request.preemptible());
  group.set_version(request.version());
  return group;
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::SetProxies& request) {
  ESAAS_CHECK(must_run(cluster));
  ESAAS_TRY(const model::NodeGroup* before, find_companion(cluster, kProxyGroup));
  const model::NodeGroup after = proxy_group(before, request);
  Events events{started(id)};
  if (is_made(before, after)) {
    if (before == nullptr) ESAAS_CHECK(check_room_for_group(cluster));
    events.push_back(added(after));
  } else if (before != nullptr) {
    if (!request.constraints().empty()) {
      return refuse("constraints", "the proxies are already placed: remove them first with a count of 0",
                    "places_are_kept");
    }
    if (!same(before->resources(), after.resources())) {
      events.push_back(resized(after.name(), before->resources(), after.resources()));
    }
    if (before->count() != after.count()) events.push_back(scaled(after.name(), before->count(), after.count()));
  }
  if (request.has_access() || request.has_limits()) {
    const model::ProxyAccess access = access_after(cluster.spec().access(), request);
    if (access.SerializeAsString() != cluster.spec().access().SerializeAsString()) {
      event::Event event;
      auto& payload = *event.mutable_proxy_access_changed();
      *payload.mutable_before() = cluster.spec().access();
      *payload.mutable_after() = access;
      events.push_back(std::move(event));
    }
  }
  // A rule is overridden for an operation, and an evacuation has none.
  const bool keeps_old_address =
      std::ranges::count(cluster.holds(), rule::kClientsUseItsAddress, &state::Hold::rule) > 0;
  if (events.size() > 1 || keeps_old_address) return events;
  return refuse("count", "cluster " + cluster.name() + " already has these proxies", "changes_something");
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::InstallKibana& request) {
  ESAAS_CHECK(must_run(cluster));
  ESAAS_TRY(const model::NodeGroup* before, find_companion(cluster, kKibanaGroup));
  if (before != nullptr && before->count() != 0) {
    return fail(ErrorCode::kConflict, "cluster " + cluster.name() + " already has Kibana: remove it first", "",
                "changes_something");
  }
  if (before == nullptr) ESAAS_CHECK(check_room_for_group(cluster));
  return Events{started(id), added(kibana_group(before, request))};
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::RemoveKibana&) {
  ESAAS_CHECK(must_run(cluster));
  ESAAS_TRY(const model::NodeGroup* before, find_companion(cluster, kKibanaGroup));
  if (before == nullptr || before->count() == 0) {
    return fail(ErrorCode::kConflict, "cluster " + cluster.name() + " has no Kibana", "", "changes_something");
  }
  return Events{started(id), scaled(before->name(), before->count(), 0)};
}

}  // namespace esaas::command
