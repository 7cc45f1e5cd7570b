// How operations that run beside others begin: those that only ask something of Elasticsearch, and policies.

#include "core/commands/begin.h"
#include "core/commands/checks.h"
#include "core/events/event.pb.h"
#include "core/model/capabilities.h"

namespace esaas::command {

Result<Events> begin_asking(const state::Cluster& cluster, const std::string& id) {
  ESAAS_CHECK(must_run(cluster));
  return Events{started(id)};
}

/// Without a replica the loss of one node loses data, so it is asked for by name.
Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::SetReplicas& request) {
  if (request.replicas() < 1) {
    ESAAS_CHECK(validate_confirm(request.confirm(), cluster.name(),
                                 "without a replica the loss of one node loses the data that it holds"));
  }
  return begin_asking(cluster, id);
}

/// Before 7 the global state has the quorum of the cluster that took the snapshot.
Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::RestoreSnapshot& request) {
  const std::string& version = cluster.spec().version();
  if (request.global_state() && !can::kKeepVotes.contains(version))
    return refuse("global_state", "needs Elasticsearch 7 or later, or OpenSearch", "engine_restores_state");
  if (request.has_features() && !can::kFeatureStates.contains(version))
    return refuse("features", "needs Elasticsearch 7.12 or later", "engine_restores_state");
  return begin_asking(cluster, id);
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::SetPolicies& request) {
  const model::Policies& before = cluster.spec().policies();
  if (cluster.spec().has_policies() == request.has_policies() &&
      before.SerializeAsString() == request.policies().SerializeAsString()) {
    return refuse("policies", "cluster " + cluster.name() + " already has these values", "changes_something");
  }
  event::Event event;
  auto& payload = *event.mutable_policies_changed();
  if (cluster.spec().has_policies()) *payload.mutable_before() = before;
  if (request.has_policies()) *payload.mutable_after() = request.policies();
  return Events{started(id), std::move(event)};
}

}  // namespace esaas::command
