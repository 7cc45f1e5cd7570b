// esaas cluster settings|replicas|snapshot: what is asked of Elasticsearch while its nodes run on.

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include <iostream>

#include "api/cli/clusters/patch.h"
#include "api/cli/clusters/settings_text.h"
#include "core/base/json_reading.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

/// Of the file, and behind it what the command line names.
Result<json::object> settings_body(Patch& options) {
  const std::string path = text_at(options.take("file"));
  json::object file;
  if (!path.empty()) {
    ESAAS_TRY(file, read_body(path, options.change));
  }
  json::object body;
  for (const char* scope : {"persistent", "transient"}) {
    json::array settings;
    if (const auto found = file.find(scope); found != file.end()) {
      ESAAS_TRY(settings, settings_of(found->value()));
      file.erase(found);
    }
    ESAAS_TRY(const json::array named, settings_of(options.take_texts(scope)));
    settings.insert(settings.end(), named.begin(), named.end());
    body[scope] = std::move(settings);
  }
  if (file.empty()) return body;
  return fail(ErrorCode::kInvalidArgument,
              path + ": " + std::string(file.begin()->key()) + " is neither persistent nor transient", "file", "known");
}

Result<int> cluster_settings(const Session& session, Patch& given) {
  const std::string target = cluster_path(given.cluster, "/settings");
  if (given.values.empty())
    return session.print_object(target, {{"persistent", "persistent"}, {"transient", "transient"}});
  ESAAS_TRY(const json::object body, settings_body(given));
  return run_change(session, given.change, "PUT", target, body);
}

std::string take_snapshot_path(Patch& given) {
  const std::string repository = percent_encode(text_at(given.take("repository")));
  return cluster_path(given.cluster,
                      "/snapshots/" + repository + "/" + percent_encode(text_at(given.take("snapshot"))));
}

/// All of them at once: what Elasticsearch says has no pages.
int print_items(const Session& session, const std::string& target, const std::vector<Column>& columns) {
  const auto object = session.get(target);
  if (!object) return print_error(object.error());
  const auto& items = object->at("items").as_array();
  session.print_items(items, columns);
  if (const auto* unread = object->if_contains("unread_repositories")) {
    std::cerr << "esaas: Elasticsearch could not read these repositories: " << json::serialize(*unread) << "\n";
    return kNoServer;
  }
  return kSuccess;
}

int list_snapshots(const Session& session, const Patch& given) {
  return print_items(
      session,
      with_query(cluster_path(given.cluster, "/snapshots"), {{"repository", text_at(given.values, {"repository"})}}),
      {{"REPOSITORY", "repository"},
       {"SNAPSHOT", "snapshot"},
       {"STATE", "state"},
       {"BY", "taken_by.kind"},
       {"OPERATION", "taken_by.operation_id", Shown::kInPipe},
       {"STARTED", "started_at"},
       {"ENDED", "ended_at", Shown::kInPipe},
       {"SHARDS", "shards"},
       {"FAILED", "failed_shards"},
       {"REASON", "reason"}});
}

int list_repositories(const Session& session, const Patch& given) {
  return print_items(session, cluster_path(given.cluster, "/repositories"),
                     {{"REPOSITORY", "repository"},
                      {"LOCATION", "location"},
                      {"READ-ONLY", "read_only"},
                      {"WRITER", "writer"},
                      {"BY", "registered_by.kind"},
                      {"OPERATION", "registered_by.operation_id", Shown::kInPipe}});
}

Result<int> show_snapshot(const Session& session, Patch& given) {
  ESAAS_TRY(const json::object shown, session.get(take_snapshot_path(given)));
  if (!session.json)
    return session.print_items(array_at(shown, {"indices"}), {{"INDEX", "index"}, {"IN CLUSTER", "in_cluster"}});
  session.print_data(shown);
  return kSuccess;
}

int delete_snapshot(const Session& session, Patch& given) {
  return run_change(session, given.change, "DELETE", take_snapshot_path(given), {});
}

int restore_snapshot(const Session& session, Patch& given) {
  const std::string snapshot = take_snapshot_path(given);
  given.values.emplace("indices", json::array());
  return run_change(session, given.change, "POST",
                    snapshot + (given.values.contains("name") ? "/restore-into" : "/restore"), given.values);
}

/// With nothing to merge, it asks for a folder of the cluster's own.
Result<int> set_repository(const Session& session, Patch& given) {
  const std::string target = cluster_path(given.cluster, "/repositories/" + percent_encode(given.name));
  if (given.values.contains("settings")) {
    ESAAS_TRY(json::object settings, by_key(settings_of(given.take_texts("settings"))));
    const auto present = read_for_change(session, target, given.change);
    if (!present && present.error().code != ErrorCode::kNotFound) return std::unexpected(present.error());
    if (present && (!given.values.contains("type") || json_at(*present, {"type"}) == given.values["type"])) {
      for (const json::value& one : array_at(*present, {"settings"}))
        settings.emplace(text_at(one, {"key"}), json_at(one, {"value"}));
    }
    json::array& list = given.values["settings"].emplace_array();
    for (const auto& [key, value] : settings) {
      if (!text_at(value).empty()) list.push_back(json::object{{"key", key}, {"value", text_at(value)}});
    }
  }
  const char* method = given.values.empty() ? "PUT" : "PATCH";
  given.values["repository"] = given.name;
  return run_change(session, given.change, method, target, given.values);
}

void add_repositories(CLI::App& snapshot, Session& session, Action& action) {
  add_cluster_read(snapshot, session, action, "repositories",
                   "List the snapshot repositories that Elasticsearch has now", list_repositories);
  const PatchCommand add(snapshot, session, action, "register",
                         "Register a repository in a shared folder or a bucket; what is not named stays",
                         set_repository);
  add.item("repository", "Its name");
  add.text("location", "location",
           "An absolute path on the agents, to share it with other clusters. With --type: BUCKET/PATH. Without it and "
           "any option: a folder of the cluster's own");
  add.text("--type", "type", "s3, gcs or azure; fs, a shared file system, is the default of a new one");
  add.text("--client", "client", "Whose credentials in the keystore are used; default: default");
  add.texts("--setting", "settings", "KEY=VALUE of a bucket, such as its endpoint; may be repeated. KEY= removes one");
  add.flag("--read-only", "read_only", "Read-only; always the case while another cluster writes to it");
}

void add_snapshots(CLI::App& cluster, Session& session, Action& action) {
  CLI::App& snapshot = *cluster.add_subcommand("snapshot", "Take, list, delete and restore snapshots");
  snapshot.require_subcommand(1);
  add_cluster_read(snapshot, session, action, "list", "List the snapshots that Elasticsearch has now, newest first",
                   list_snapshots)
      .text("--repository", "repository", "Only this repository");
  add_repositories(snapshot, session, action);
  const PatchCommand show =
      add_cluster_read(snapshot, session, action, "show",
                       "List the indices of a snapshot, and whether the cluster has them", show_snapshot);
  const PatchCommand take(snapshot, session, action, "take", "Take a snapshot", send_values("POST", "/snapshots"));
  const PatchCommand remove(snapshot, session, action, "delete", "Delete a snapshot; there is no way back",
                            delete_snapshot);
  const PatchCommand restore(snapshot, session, action, "restore", "Restore indices that are closed or do not exist",
                             restore_snapshot);
  for (const PatchCommand* command : {&show, &take, &remove, &restore}) {
    command->text("repository", "repository", "The repository's name")->required();
    command->text("snapshot", "snapshot", "The snapshot's name")->required();
  }
  for (const PatchCommand* command : {&take, &restore})
    command->texts("indices", "indices", "Names or patterns; default: all");
  auto* into = restore.text("--into", "name", "Restore into a new cluster of this name, with nodes like this one's");
  restore
      .flag("--global-state", "global_state", "Also templates, pipelines, lifecycle policies and persistent settings")
      ->excludes(into);
  restore.text("--prefix", "prefix", "Restore beside the originals, with this before each name")->excludes(into);
  restore.text("--features", "features", "Also these feature states of Elasticsearch, such as kibana,watcher")
      ->excludes(into);
}

}  // namespace

void add_elasticsearch_commands(CLI::App& cluster, Session& session, Action& action) {
  const PatchCommand settings(cluster, session, action, "settings", "Show or change Elasticsearch's cluster settings",
                              cluster_settings);
  settings.text("--file,-f", "file", "YAML or JSON in the format of Elasticsearch's _cluster/settings");
  settings.texts("--persistent,-p", "persistent", "KEY=VALUE ...; KEY= removes a setting");
  settings.texts("--transient,-t", "transient", "The same for transient settings, which are lost when all nodes stop");
  const PatchCommand replicas(cluster, session, action, "replicas", "Set the number of replicas; it can be undone",
                              send_values("PUT", "/replicas"));
  replicas.number("replicas", "replicas", "New number of replicas")->required();
  replicas.texts("indices", "indices", "Names or patterns; default: all");
  replicas.text("--confirm", "confirm", "Repeat the cluster's name to set 0 replicas");
  add_plain_changes(cluster, session, action);
  add_snapshots(cluster, session, action);
}

}  // namespace esaas::api::cli
