#include "api/cli/clusters/policy_options.h"

#include <map>

#include "api/cli/unit_text.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/model/model.pb.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

/// The words of --remove, and their fields.
std::map<std::string, std::string> removable_policies() {
  return {{"replicas-min", "replicas_min"}, {"shards-per-node-max", "shards_per_node_max"},
          {"snapshots", "snapshots"},       {"drills", "drill_every_s"},
          {"correct", "correct"},           {"node-start", "node_start_s"},
          {"node-stop", "node_stop_s"}};
}

Result<json::object> policies_in_file(const std::string& path, ChangeOptions& change) {
  ESAAS_TRY(auto file, read_body(path, change));
  change.place.in_body = "policies";
  if (!json_at(file, {"policies"}).is_object()) return file;
  change.place.in_file = "policies";
  return object_at(file, {"policies"});
}

Result<void> remove_policy(const std::string& name, json::object& policies) {
  const auto fields = removable_policies();
  const auto field = fields.find(name);
  if (field == fields.end())
    return fail(ErrorCode::kInvalidArgument, "--remove: " + name + " is not a policy; --help lists them", "remove");
  policies.erase(field->second);
  if (json_at(policies, {"snapshots"}).is_object()) policies["snapshots"].get_object().erase(field->second);
  return {};
}

Result<void> change_schedule(const PolicyOptions& options, json::object& policies) {
  if (options.repository.empty() && !options.every_s && !options.keep && !options.drill_every_s) return {};
  json::object schedule = object_at(policies, {"snapshots"});
  if (!options.repository.empty()) schedule["repository"] = options.repository;
  if (schedule.empty())
    return fail(ErrorCode::kInvalidArgument, "there is no snapshot schedule yet: add --snapshots-to", "snapshots-to");
  if (options.every_s || !schedule.contains("every_s")) schedule["every_s"] = options.every_s.value_or(86'400);
  if (options.keep || !schedule.contains("keep")) schedule["keep"] = options.keep.value_or(7);
  if (options.drill_every_s) schedule["drill_every_s"] = *options.drill_every_s;
  policies["snapshots"] = std::move(schedule);
  return {};
}

}  // namespace

void add_policy_options(CLI::App& command, PolicyOptions& options) {
  const auto add_duration = [&](const char* name, std::optional<std::uint32_t>& seconds, const std::string& what) {
    command.add_option(name, seconds, what)->transform(in_unit(Unit::kSeconds));
  };
  auto* file =
      command.add_option("--file,-f", options.file, "YAML or JSON that replaces all policies, in the format of --json");
  command.add_option("--replicas-min", options.replicas_min, "Minimum number of replicas of each index");
  command.add_option("--shards-per-node-max", options.shards_per_node_max, "Maximum number of shards per node");
  command.add_option("--snapshots-to", options.repository, "Take snapshots to this repository");
  add_duration("--every", options.every_s, "Interval between snapshots, such as 6h; default: as it is, or 1d");
  command.add_option("--keep", options.keep, "Number of successful snapshots to keep; default: as it is, or 7");
  add_duration("--drill-every", options.drill_every_s,
               "Restore the newest into a temporary cluster this often, such as 7d");
  add_duration("--node-start", options.node_start_s, "How long a node may take to join; 10m unless set");
  add_duration("--node-stop", options.node_stop_s,
               "How long a node may take to stop before it is killed; 1m unless set");
  command.add_flag("--correct", options.correct, "Correct violations instead of only reporting them");
  command
      .add_option("--remove", options.removed,
                  "Remove replicas-min, shards-per-node-max, snapshots, drills, correct, node-start or node-stop; may "
                  "be repeated")
      ->allow_extra_args(false);
  command.add_flag("--none", options.none, "Remove all policies that are not named")->excludes(file);
}

Result<json::object> changed_policies(const PolicyOptions& options, ChangeOptions& change,
                                      const std::function<Result<json::object>()>& present) {
  json::object policies;
  if (!options.none) {
    ESAAS_TRY(policies, options.file.empty() ? present() : policies_in_file(options.file, change));
  }
  for (const std::string& name : options.removed) ESAAS_CHECK(remove_policy(name, policies));
  if (options.replicas_min) policies["replicas_min"] = *options.replicas_min;
  if (options.shards_per_node_max) policies["shards_per_node_max"] = *options.shards_per_node_max;
  if (options.node_start_s) policies["node_start_s"] = *options.node_start_s;
  if (options.node_stop_s) policies["node_stop_s"] = *options.node_stop_s;
  if (options.correct) policies["correct"] = true;
  ESAAS_CHECK(change_schedule(options, policies));
  if (policies.empty() && !options.file.empty())
    return fail(ErrorCode::kInvalidArgument, options.file + " has no policies: use --none to remove all", "file");
  if (!options.file.empty()) return policies;
  // A repeated command must send the same bytes, or its idempotency key would be refused.
  model::Policies ordered;
  ESAAS_CHECK(from_json(policies, ordered));
  return esaas::to_json(ordered);
}

}  // namespace esaas::api::cli
