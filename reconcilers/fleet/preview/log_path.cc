#include "reconcilers/fleet/preview/log_path.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/commands/companions.h"
#include "core/commands/repositories.h"
#include "core/model/capabilities.h"
#include "core/model/companion_kind.h"
#include "core/model/wildcard.h"
#include "core/state/companions.h"
#include "core/state/following.h"

namespace esaas::reconcile {
namespace {

bool meets_logs_template(const state::Cluster& cluster, const model::Companion& wanted) {
  const std::string_view dated = state::parameter_of(wanted, "dated");
  const std::string index =
      std::string(state::parameter_of(wanted, "index")) + (dated.empty() || dated == "no" ? "" : "-date");
  return can::kLogsTemplate.contains(cluster.spec().version()) && model::matches_wildcard("logs-*-*", index) &&
         std::ranges::count(cluster.spec().content().items(), model::CONTENT_KIND_INDEX_TEMPLATE,
                            &model::ContentItem::kind) == 0;
}

void add_indexer_warnings(const state::Cluster& cluster, const model::SetCompanion& request,
                          std::vector<std::string>& told) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), request.name());
  const model::Companion& before = (group == nullptr ? model::NodeGroup::default_instance() : *group).companion();
  const model::NodeGroup after = command::companion_group(group, request);
  const model::Companion& wanted = after.companion();
  if (state::is_paused_indexer(after))
    told.emplace_back("While it is paused, messages wait in Kafka. Those that Kafka's retention drops are lost.");
  const auto new_order = [&](const char* name) {
    const std::string_view order = state::parameter_of(wanted, name);
    return std::string(order == state::parameter_of(before, name) ? "" : order);
  };
  if (!new_order("retry").empty())
    told.emplace_back("The rejected documents are tried again, and the records of those that succeed are removed.");
  if (const std::string order = new_order("rewind"); !order.empty()) {
    told.push_back("The messages since " + order.substr(0, order.find('@')) +
                   " are read again. Only those that the cluster lacks are indexed.");
  }
  if (meets_logs_template(cluster, wanted)) {
    told.emplace_back(
        "Elasticsearch's own template may make data streams of these indices, which no lifecycle rule deletes. Choose "
        "a "
        "name that does not begin with logs-, or declare an index template for them.");
  }
}

void add_job_warnings(const state::Cluster& cluster, const model::SetCompanion& request,
                      std::vector<std::string>& told) {
  const model::NodeGroup* before = state::find_group(cluster.spec(), request.name());
  if (before == nullptr || state::parameter_of(before->companion(), model::kArtifactParameter).empty()) return;
  if (before->count() == 0) {
    told.emplace_back(
        "It resumes from the checkpoints and offsets of the removed job of this name. To start afresh, give it another "
        "name.");
  } else if (!state::is_same_definition(*before, command::companion_group(before, request))) {
    told.emplace_back(
        "A job with checkpoints pauses until its new instance has restored them, which is after this operation has "
        "ended.");
  }
}

}  // namespace

std::vector<std::string> log_path_warnings(const state::Cluster& cluster, const model::Request& request) {
  std::vector<std::string> told;
  if (request.set_companion().kind() == model::kIndexerKind)
    add_indexer_warnings(cluster, request.set_companion(), told);
  if (request.has_set_companion()) add_job_warnings(cluster, request.set_companion(), told);
  if (request.has_delete_() && state::leads_to_source(cluster)) {
    for (const model::NodeGroup& group : cluster.spec().node_groups()) {
      if (group.count() == 0 || !group.companion().has_kafka()) continue;
      told.push_back(
          fmt::format("Its companion {} stops writing to {}. Set it there first, with the consumer group {}.",
                      group.name(), cluster.following().source(), group.companion().kafka().group()));
    }
  }
  if (request.has_release() && !request.release().detach()) {
    for (const model::NodeGroup& group : cluster.spec().node_groups()) {
      if (group.count() == 0 || !group.companion().has_kafka()) continue;
      told.push_back(fmt::format(
          "Its companion {} moves to {} with its consumer group, unless it has checkpoints or is refused there.",
          group.name(), cluster.following().source()));
    }
  }
  if (command::is_bucket_type(request.register_repository().type()) && !cluster.spec().has_keystore())
    told.emplace_back("The keystore has no keys, so the nodes would sign in with the identity of their machines.");
  return told;
}

std::string missing_bucket_plugin(const state::Cluster& cluster, const model::Request& request,
                                  const Observation& seen) {
  const std::string& type = request.register_repository().type();
  const std::string& version = cluster.spec().version();
  // An open operation may be about to install it.
  if (!command::is_bucket_type(type) || can::kBucketModules.contains(version) || !cluster.active_operation().empty())
    return {};
  const std::string plugin =
      can::kKeysInSettings.contains(version) ? "cloud-" + (type == "s3" ? "aws" : type) : "repository-" + type;
  const auto lacks_it = [&](const NodeInfo& node) { return std::ranges::count(node.plugins, plugin) == 0; };
  if (std::ranges::none_of(seen.node_infos, lacks_it)) return {};
  return fmt::format("It would fail, because the nodes lack the plugin {0}: esaas cluster plugin set {1} {0}", plugin,
                     cluster.name());
}

}  // namespace esaas::reconcile
