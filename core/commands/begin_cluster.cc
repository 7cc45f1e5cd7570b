// How operations on a cluster as a whole begin: create, suspend, resume, delete.

#include <algorithm>

#include "core/commands/begin.h"
#include "core/commands/cancel.h"
#include "core/commands/set_aside.h"
#include "core/commands/validate_settings.h"
#include "core/events/event.pb.h"
#include "core/gate/warrants.h"

namespace esaas::command {

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::SuspendCluster&) {
  if (cluster.phase() == state::CLUSTER_PHASE_SUSPENDED) {
    return fail(ErrorCode::kConflict, "cluster " + cluster.name() + " is already suspended", "", "changes_something");
  }
  event::Event event;
  event.mutable_cluster_suspended();
  return Events{started(id), std::move(event)};
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::ResumeCluster&) {
  if (cluster.phase() == state::CLUSTER_PHASE_RUNNING) {
    return fail(ErrorCode::kConflict, "cluster " + cluster.name() + " is not suspended", "", "changes_something");
  }
  event::Event event;
  event.mutable_cluster_resumed();
  return Events{started(id), std::move(event)};
}

/// A delete takes the place of whatever else is asked of the cluster.
Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::DeleteCluster& request) {
  Events events;
  const std::string detail = "superseded by the delete " + id;
  if (!cluster.active_operation().empty()) {
    events.push_back(finished(cluster.active_operation(), model::OPERATION_STATUS_CANCELLED, detail));
  }
  for (const std::string& beside : cluster.side_operations()) {
    events.push_back(finished(beside, model::OPERATION_STATUS_CANCELLED, detail));
  }
  for (const std::string& queued : cluster.queued_operations()) {
    if (queued != id) events.push_back(finished(queued, model::OPERATION_STATUS_CANCELLED, detail));
  }
  events.push_back(started(id));
  const model::Warrant warrant = gate::by_request(0, "A person deleted the cluster.");
  if (request.keep_s() == 0) {
    // Not for a cluster that can come back: it would hang the controller again.
    if (hang_of(cluster) != nullptr) events.push_back(hang_ended());
    events.emplace_back().mutable_cluster_deletion_began();
    *events.back().mutable_warrant() = warrant;
    return events;
  }
  for (const std::string& beside : cluster.side_operations()) leave_close_blocks(cluster, beside, events);
  if (cluster.has_following()) {
    events.emplace_back().mutable_following_changed()->set_why("It is deleted, and follows no longer.");
    *events.back().mutable_warrant() = warrant;
  }
  event::ClusterDeletionDeferred& deferred = *events.emplace_back().mutable_cluster_deletion_deferred();
  deferred.set_keep_s(request.keep_s());
  if (cluster.has_following()) *deferred.mutable_followed() = cluster.following();
  return events;
}

Events begin_create(const std::string& id, const model::CreateCluster& request) {
  event::Event event;
  auto& payload = *event.mutable_cluster_created();
  payload.set_name(request.name());
  payload.set_tenant(request.tenant());
  *payload.mutable_spec() = request.spec();
  *payload.mutable_labels() = request.labels();
  if (request.has_origin()) *payload.mutable_origin() = request.origin();
  for (model::NodeGroup& group : *payload.mutable_spec()->mutable_node_groups()) {
    *group.mutable_settings() = merged({}, group.settings());
  }
  std::ranges::sort(*payload.mutable_spec()->mutable_plugins(), {},
                    [](const model::Plugin& one) { return one.name(); });
  if (request.spec().has_access()) {
    std::ranges::sort(*payload.mutable_spec()->mutable_access()->mutable_users(), {},
                      [](const model::ProxyUser& user) { return user.name(); });
  }
  std::ranges::sort(*payload.mutable_labels(), {}, [](const model::Label& label) { return label.key(); });
  Events events{std::move(event)};
  events.push_back(started(id));
  return events;
}

}  // namespace esaas::command
