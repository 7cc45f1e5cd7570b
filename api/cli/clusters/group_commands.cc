// esaas cluster scale|resize|configure|group

#include <iostream>

#include "api/cli/clusters/patch.h"
#include "api/cli/clusters/settings_text.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

int patch_group(const Session& session, Patch& patch) {
  return run_patch(session, patch, {"spec", "node_groups", patch.name}, patch.values,
                   "already has these values in group " + patch.name);
}

/// Of a group that exists: a patch would add one whose name is misspelt.
Result<int> change_known_group(const Session& session, Patch& patch, const char* remedy) {
  if (patch.values.empty()) return fail(ErrorCode::kInvalidArgument, "name what to change; see --help", "", "required");
  ESAAS_TRY(const json::object now, session.get(cluster_path(patch.cluster, "/definition")));
  if (object_at(now, {"companions"}).contains(patch.name))
    return run_patch(session, patch, {"companions", patch.name}, patch.values);
  std::string known;
  for (const auto& group : object_at(now, {"spec", "node_groups"})) {
    if (group.key() == patch.name) return patch_group(session, patch);
    known.append(group.key()).append(", ");
  }
  return fail(ErrorCode::kInvalidArgument,
              "group: cluster " + patch.cluster + " has " + known + "not " + patch.name + "; " + remedy, "group",
              "known_group");
}

Result<int> change_group(const Session& session, Patch& patch) {
  return change_known_group(session, patch, "name one with --group");
}

Result<int> resize_group(const Session& session, Patch& patch) {
  if (number_at(patch.values, {"count"}) == 0) patch.take("count");
  return change_group(session, patch);
}

/// Of a real elasticsearch.yml, without the keys that the controller manages.
Result<json::array> settings_in_file(const Session& session, const Patch& options, const std::string& path) {
  ESAAS_TRY(const DataFile file, open_data_object(path));
  ESAAS_TRY(json::array settings, settings_of(file.value));
  json::object body{{"group", options.name}, {"settings", settings}};
  const auto check = dry_run_of(session, options.change, "POST", cluster_path(options.cluster, "/configure"));
  const Result<void> checked = check(body);
  // Whatever else is wrong, the request itself will hear.
  if (checked || !checked.error().field.starts_with("settings[")) return settings;
  FileMistakes mistakes(file);
  mistakes.find(checked.error(), body, {.in_body = "settings"}, check);
  std::erase_if(mistakes.found, [&](const Mistake& one) {
    const bool is_skipped = one.error.rule == "kept_by_controller";
    if (is_skipped) std::cerr << file.path << ":" << one.line << ": skipped: " << one.error.detail << "\n";
    return is_skipped;
  });
  if (!mistakes.found.empty()) return std::unexpected(mistakes.as_one());
  return body.at("settings").as_array();
}

Result<int> configure_group(const Session& session, Patch& patch) {
  ESAAS_TRY(json::array settings, settings_of(patch.take_texts("settings")));
  if (const std::string file = text_at(patch.take("file")); !file.empty()) {
    ESAAS_TRY(const json::array of_file, settings_in_file(session, patch, file));
    settings.insert(settings.begin(), of_file.begin(), of_file.end());
  }
  ESAAS_TRY(json::object keyed, by_key(settings));
  if (!keyed.empty()) patch.values["settings"] = std::move(keyed);
  return change_group(session, patch);
}

Result<int> set_group(const Session& session, Patch& patch) {
  if (patch.take("root_disk") == true) patch.values["disk_type"] = nullptr;
  if (patch.take("anywhere") == true || patch.values.contains("constraints")) {
    ESAAS_TRY(json::array constraints, constraints_of(patch.take_texts("constraints")));
    patch.values["constraints"] = std::move(constraints);
  }
  if (patch.values.contains("roles")) return patch_group(session, patch);
  return change_known_group(session, patch, "a new group needs --role");
}

int remove_group(const Session& session, Patch& patch) {
  return run_patch(session, patch, {"spec", "node_groups", patch.name}, nullptr, "has no group " + patch.name);
}

void add_group_family(CLI::App& cluster, const Session& session, Action& action) {
  CLI::App& group = *cluster.add_subcommand("group", "Add, change and remove node groups")->require_subcommand(1);
  const PatchCommand set(group, session, action, "set", "Add a node group, or change what is named of it", set_group);
  set.item("group", "The node group");
  set.texts("--role", "roles", "Of a new group: master, data, hot, warm, cold or coordinating; may be repeated")
      ->delimiter(',');
  set.number("--count", "count", "Number of nodes");
  set.resources();
  set.flag("--preemptible", "preemptible", "Of a new coordinating group: run on revocable resources");
  auto* disk = set.text("--disk-type", "disk_type", "path, mount, a profile or a storage class");
  set.flag("--no-disk-type", "root_disk", "Use the platform's default disk")->excludes(disk);
  auto* constraint = set.texts("--constraint", "constraints",
                               "\"ATTRIBUTE OPERATOR [VALUE]\"; may be repeated. Replaces the present constraints");
  set.flag("--no-constraints", "anywhere", "Remove all constraints")->excludes(constraint);
  const PatchCommand remove(group, session, action, "remove", "Move a group's data to the other groups, and remove it",
                            remove_group);
  remove.item("group", "The node group");
  remove.confirm("Repeat the cluster's name");
}

}  // namespace

void add_group_commands(CLI::App& cluster, const Session& session, Action& action) {
  const PatchCommand scale(cluster, session, action, "scale", "Change how many nodes a group has", change_group);
  scale.number("count", "count", "New number of nodes")->required();
  const PatchCommand resize(cluster, session, action, "resize",
                            "Give the nodes of a group other resources, one node after the other", resize_group);
  resize.number("--count", "count", "Also change the number of nodes");
  resize.resources();
  const PatchCommand configure(cluster, session, action, "configure",
                               "Change settings in elasticsearch.yml; restarts the nodes one at a time",
                               configure_group);
  configure.texts("settings", "settings", "KEY=VALUE ...; KEY= removes a setting");
  configure.text("--file,-f", "file",
                 "An elasticsearch.yml; null removes a setting, and keys that ESaaS manages are listed and skipped");
  configure.rehearsal_flags();
  for (const PatchCommand* command : {&scale, &resize, &configure})
    command->app->add_option("--group", command->patch->name, "The node group")->default_val("data");
  add_group_family(cluster, session, action);
}

}  // namespace esaas::api::cli
