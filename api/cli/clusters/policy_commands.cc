// esaas cluster policies, esaas tenant policies

#include <map>

#include "api/cli/clusters/patch.h"
#include "core/base/url.h"
#include "core/definition/forms.h"
#include "core/definition/merging.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

Result<json::object> policies_in_file(const std::string& path, ChangeOptions& change) {
  ESAAS_TRY(auto file, read_body(path, change));
  if (!json_at(file, {"policies"}).is_object()) return file;
  change.place.in_file = "policies";
  return object_at(file, {"policies"});
}

/// The patch for a word of --remove.
Result<json::object> removal_of(const std::string& word) {
  static const std::map<std::string, std::string> kMembers{{"replicas-min", "replicas_min"},
                                                           {"shards-per-node-max", "shards_per_node_max"},
                                                           {"correct", "correct"},
                                                           {"node-start", "node_start_s"},
                                                           {"node-stop", "node_stop_s"}};
  if (word == "drills") return json::object{{"snapshots", {{"drill_every_s", nullptr}}}};
  if (word == "snapshots")
    return json::object{{word, definition::replacing(*model::SnapshotSchedule::descriptor(), {})}};
  if (kMembers.contains(word)) return json::object{{kMembers.at(word), nullptr}};
  return fail(ErrorCode::kInvalidArgument, "--remove: " + word + " is not a policy; --help lists them", "remove");
}

/// A file or --none takes the place of the present policies, and the other options apply after it.
Result<json::object> policies_patch(const Session& session, Patch& given) {
  json::object patch;
  const std::string file = text_at(given.take("file"));
  if (!file.empty()) {
    ESAAS_TRY(patch, policies_in_file(file, given.change));
    if (patch.empty() && given.values.empty())
      return fail(ErrorCode::kInvalidArgument, file + " has no policies: `policy remove` removes all", "file");
  }
  for (const std::string& word : given.take_texts("removed")) {
    ESAAS_TRY(const json::object removal, removal_of(word));
    const json::object members = definition::flattened(removal);
    if (members.size() == 1 && definition::flattened(given.values).contains(members.begin()->key()))
      session.no_effect("--remove " + word, "because another option sets it");
    definition::extend_patch(patch, removal);
  }
  const bool replaces = given.take("none") == true || !file.empty();
  definition::extend_patch(patch, given.values);
  return replaces ? definition::replacing(*model::Policies::descriptor(), std::move(patch)) : patch;
}

Result<int> cluster_policies(const Session& session, Patch& given) {
  if (given.values.empty())
    return session.print_object(cluster_path(given.cluster), {{"policies", "spec.policies"}, {"runs", "policy_runs"}});
  given.change.place.in_body = "spec.policies";
  ESAAS_TRY(json::object patch, policies_patch(session, given));
  return run_patch(session, given, {"spec", "policies"}, std::move(patch));
}

Result<int> tenant_policies(const Session& session, Patch& given) {
  const std::string target = "/v1/tenants/" + percent_encode(given.name) + "/policies";
  if (given.values.empty()) return session.print_object(target, {{"tenant", "tenant"}, {"policies", "policies"}});
  given.change.place.in_body = "policies";
  ESAAS_TRY(const json::object patch, policies_patch(session, given));
  return run_logged_change(session, given.change, "PATCH", target, {{"policies", patch}}, "accepted");
}

void add_options_of_policies(const PatchCommand& command) {
  auto* file = command.text("--file,-f", "file", "YAML or JSON that replaces all policies, in the format of -o json");
  command.number("--replicas-min", "replicas_min", "Minimum number of replicas of each index");
  command.number("--shards-per-node-max", "shards_per_node_max", "Maximum number of shards per node");
  command.text("--repository,--snapshots-to", "snapshots.repository", "Take snapshots to this repository");
  command.amount("--every", "snapshots.every_s", "Interval between snapshots, such as 6h; default: as it is, or 1d");
  command.number("--keep", "snapshots.keep", "Number of successful snapshots to keep; default: as it is, or 7");
  command.amount("--drill-every", "snapshots.drill_every_s",
                 "Restore the newest into a temporary cluster this often, such as 7d");
  command.amount("--node-start", "node_start_s", "How long a node may take to join; 10m unless set");
  command.amount("--node-stop", "node_stop_s", "How long a node may take to stop before it is killed; 1m unless set");
  command.flag("--correct", "correct", "Correct violations instead of only reporting them");
  command
      .texts("--remove", "removed",
             "Remove replicas-min, shards-per-node-max, snapshots, drills, correct, node-start or node-stop; may "
             "be repeated")
      ->allow_extra_args(false);
  command.flag("--none", "none", "Remove all policies that are not named")->excludes(file);
}

}  // namespace

void add_policies_command(CLI::App& cluster, const Session& session, Action& action) {
  add_options_of_policies({cluster, session, action, "policies",
                           "Show or change the cluster's policies; what is not named stays", cluster_policies});
}

void add_tenant_policies(CLI::App& tenant, Session& session, Action& action) {
  const PatchCommand command(tenant, session, action, "policies",
                             "Show or set the policies of a tenant's clusters that have none of their own",
                             tenant_policies, false);
  command.item("tenant", "The tenant");
  ChangeOptions& change = command.patch->change;
  add_logged_change_options(*command.app, change);
  command.app->add_option("--emergency", change.emergency, "Why a freeze is overridden, kept in the audit log");
  add_options_of_policies(command);
}

}  // namespace esaas::api::cli
