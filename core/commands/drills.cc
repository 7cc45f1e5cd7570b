#include "core/commands/drills.h"

#include <algorithm>

#include "core/commands/attribution.h"
#include "core/commands/calendars.h"
#include "core/commands/checks.h"
#include "core/commands/decide_operation.h"
#include "core/commands/repositories.h"
#include "core/events/event.pb.h"
#include "core/model/content.h"
#include "core/state/contents.h"

namespace esaas::command {
namespace {

constexpr std::size_t kStemBytesMax = 50;

event::Event drill_changed(const std::string& cluster, const std::string& tenant, const model::Drill& drill,
                           const Context& context) {
  event::Event event;
  event.set_cluster(cluster);
  event.set_tenant(tenant);
  *event.mutable_drill_changed()->mutable_drill() = drill;
  attribute(event, context);
  return event;
}

SubmitOperation creation_of_twin(const state::Cluster& original) {
  SubmitOperation operation;
  operation.reason = "restore drill of " + original.name();
  model::CreateCluster& create = *operation.request.mutable_create();
  create.set_name(original.name().substr(0, kStemBytesMax) + "-drill");
  describe_twin(original, create);
  *create.mutable_labels() = original.labels();  // its cost is the original's
  create.mutable_spec()->mutable_policies();     // or it would have those of its tenant
  return operation;
}

}  // namespace

Caller caller_of_drill(const std::string& requested_by) {
  return {.token_id = requested_by, .tenant = {}, .role = model::TOKEN_ROLE_ADMIN, .address = {}, .via = "drill"};
}

void describe_twin(const state::Cluster& original, model::CreateCluster& create) {
  create.set_tenant(original.tenant());
  model::ClusterSpec& spec = *create.mutable_spec();
  spec.set_version(original.spec().version());
  spec.set_security(original.spec().security());
  spec.set_platform(std::string(model::platform_of(original.spec())));
  *spec.mutable_plugins() = original.spec().plugins();
  if (original.spec().has_keystore()) *spec.mutable_keystore() = original.spec().keystore();
  if (auto files = model::files_in(original.spec().content().items()); !files.empty())
    *spec.mutable_content()->mutable_items() = std::move(files);
  for (const model::NodeGroup& group : original.spec().node_groups()) {
    if (group.count() > 0 && !state::is_companion(group)) *spec.add_node_groups() = group;
  }
}

Result<model::RegisterRepository> registration_in_twin(const state::Cluster& original, const std::string& repository) {
  const auto found = std::ranges::find(original.repositories(), repository, &model::Repository::name);
  if (found == original.repositories().end())
    return fail(ErrorCode::kNotFound, "the cluster has no repository " + repository, "repository", "known_repository");
  if (found->type() != "fs" && !is_bucket_type(found->type()))
    return refuse("repository", "only one of the types fs, s3, gcs and azure can be registered in the new cluster",
                  "repository_type");
  model::RegisterRepository registration;
  registration.set_repository(repository);
  registration.set_location(found->location());
  registration.set_read_only(true);
  if (found->type() != "fs") registration.set_type(found->type());
  if (found->has_client()) registration.set_client(found->client());
  *registration.mutable_settings() = found->settings();
  return registration;
}

Result<Events> decide(const state::FleetState& state, const BeginDrill& command, const Context& context) {
  ESAAS_TRY(const state::Cluster* original, find_visible(state, command.cluster, context));
  if (original->has_drill() && original->drill().finished_at_us() == 0 && state.find_cluster(original->drill().twin()))
    return fail(ErrorCode::kConflict, "a drill is under way", "", "one_drill");
  ESAAS_CHECK(pass_freeze(state, *original, context));
  model::Drill drill;
  drill.set_cluster(original->name());
  drill.set_repository(command.repository);
  drill.set_snapshot(command.snapshot);
  drill.set_requested_by(context.caller.actor());
  drill.set_began_at_us(to_us(context.now));
  const SubmitOperation creation = creation_of_twin(*original);
  Result<Events> created = decide(state, creation, context);
  Events events;
  if (created) {
    events = std::move(*created);
    drill.set_twin(creation.request.create().name());
    events.push_back(drill_changed(drill.twin(), original->tenant(), drill, context));
  } else {
    drill.set_finished_at_us(drill.began_at_us());
    drill.set_failure("The temporary cluster cannot be created: " + created.error().detail);
  }
  events.push_back(drill_changed(original->name(), original->tenant(), drill, context));
  return events;
}

Result<Events> decide(const state::FleetState& state, const EndDrill& command, const Context& context) {
  ESAAS_TRY(const state::Cluster* cluster, find_visible(state, command.cluster, context));
  if (!cluster->has_drill() || cluster->drill().finished_at_us() != 0)
    return fail(ErrorCode::kConflict, "no drill is under way", "", "one_drill");
  model::Drill drill = cluster->drill();
  drill.set_finished_at_us(to_us(command.at));
  drill.set_indices(command.indices);
  drill.set_documents(command.documents);
  drill.set_failure(command.failure);
  Events events;
  for (const std::string& name : {drill.cluster(), drill.twin()}) {
    const state::Cluster* one = state.find_cluster(name);
    if (one != nullptr && one->drill().began_at_us() == drill.began_at_us())
      events.push_back(drill_changed(name, one->tenant(), drill, context));
  }
  return events;
}

bool is_drill_overdue(const state::Cluster& twin, Time now) {
  return now > from_us(twin.drill().began_at_us()) + std::chrono::hours{24} &&
         now > from_us(twin.health_since_at_us()) + std::chrono::minutes{10};
}

bool is_restoring(const state::Cluster& twin, const model::Health& seen) {
  // A status that the log does not have yet is the end of the restore, or a single missed answer.
  return twin.bootstrapped() && (seen.initializing_shards() > 0 || seen.status() != twin.health().status());
}

}  // namespace esaas::command
