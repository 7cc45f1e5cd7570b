// esaas cluster settings|replicas|snapshot|policies, and esaas tenant policies: what is asked of Elasticsearch
// while its nodes run on.

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include <iostream>
#include <memory>
#include <optional>

#include "api/cli/change.h"
#include "api/cli/clusters/policy_options.h"
#include "api/cli/clusters/present_cluster.h"
#include "api/cli/clusters/settings_text.h"
#include "api/cli/commands.h"
#include "api/cli/unit_text.h"
#include "core/base/json_reading.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct ElasticsearchOptions {
  std::string cluster, confirm, repository, snapshot, location, file, into, features, type, client;
  std::vector<std::string> persistent, transient, indices;
  std::uint32_t replicas = 1;
  bool read_only = false, global_state = false;
  PolicyOptions policies;
  ChangeOptions change;
};
using Options = std::shared_ptr<ElasticsearchOptions>;

CLI::App* add(CLI::App& parent, const Options& options, const std::string& name, const std::string& what) {
  auto* command = parent.add_subcommand(name, what);
  command->add_option("cluster", options->cluster, "The cluster's name")->required();
  add_change_options(*command, options->change);
  return command;
}

json::array names(const std::vector<std::string>& texts) { return json::array(texts.begin(), texts.end()); }

/// Of the file, and behind it what the command line names.
Result<json::object> settings_body(ElasticsearchOptions& options) {
  json::object file;
  if (!options.file.empty()) {
    ESAAS_TRY(file, read_body(options.file, options.change));
  }
  json::object body;
  for (const auto& [scope, texts] :
       {std::pair{"persistent", &options.persistent}, std::pair{"transient", &options.transient}}) {
    json::array settings;
    if (const auto found = file.find(scope); found != file.end()) {
      ESAAS_TRY(settings, settings_of(found->value()));
      file.erase(found);
    }
    ESAAS_TRY(const json::array named, settings_of(*texts));
    settings.insert(settings.end(), named.begin(), named.end());
    body[scope] = std::move(settings);
  }
  if (file.empty()) return body;
  return fail(ErrorCode::kInvalidArgument,
              options.file + ": " + std::string(file.begin()->key()) + " is neither persistent nor transient", "file",
              "known");
}

void add_settings(CLI::App& cluster, Session& session, Action& action) {
  auto options = std::make_shared<ElasticsearchOptions>();
  auto* command = add(cluster, options, "settings", "Show or change Elasticsearch's cluster settings");
  command->add_option("--file,-f", options->file, "YAML or JSON in the format of Elasticsearch's _cluster/settings");
  command->add_option("--persistent,-p", options->persistent, "KEY=VALUE ...; KEY= removes a setting");
  command->add_option("--transient,-t", options->transient,
                      "The same for transient settings, which are lost when all nodes stop");
  command->callback([options, &session, &action] {
    action = [options, &session] {
      if (options->file.empty() && options->persistent.empty() && options->transient.empty()) {
        return session.print_object(cluster_path(options->cluster, "/settings"),
                                    {{"persistent", "persistent"}, {"transient", "transient"}});
      }
      const auto body = settings_body(*options);
      if (!body) return print_error(body.error());
      return run_change(session, options->change, "PUT", cluster_path(options->cluster, "/settings"), *body);
    };
  });
}

void add_replicas(CLI::App& cluster, Session& session, Action& action) {
  auto options = std::make_shared<ElasticsearchOptions>();
  auto* command = add(cluster, options, "replicas", "Set the number of replicas; it can be undone");
  command->add_option("replicas", options->replicas, "New number of replicas")->required();
  command->add_option("indices", options->indices, "Names or patterns; default: all");
  command->add_option("--confirm", options->confirm, "Repeat the cluster's name to set 0 replicas");
  command->callback([options, &session, &action] {
    action = [options, &session] {
      json::object body{{"replicas", options->replicas}, {"indices", names(options->indices)}};
      if (!options->confirm.empty()) body["confirm"] = options->confirm;
      return run_change(session, options->change, "PUT", cluster_path(options->cluster, "/replicas"), body);
    };
  });
}

std::string snapshot_path(const ElasticsearchOptions& options, std::string_view rest = {}) {
  return cluster_path(options.cluster, "/snapshots/" + percent_encode(options.repository) + "/" +
                                           percent_encode(options.snapshot) + std::string(rest));
}

/// All of them at once: what Elasticsearch says has no pages.
int print_items(const Session& session, const std::string& target, const std::vector<Column>& columns) {
  const auto object = session.get(target);
  if (!object) return print_error(object.error());
  const auto& items = object->at("items").as_array();
  std::cout << (session.json ? json::serialize(items) + "\n" : session.text_of(items, columns));
  if (const auto* unread = object->if_contains("unread_repositories")) {
    std::cerr << "esaas: Elasticsearch could not read these repositories: " << json::serialize(*unread) << "\n";
    return kNoServer;
  }
  return kSuccess;
}

void add_snapshot_lists(CLI::App& snapshot, Session& session, Action& action) {
  auto listed = std::make_shared<ElasticsearchOptions>();
  auto* list = snapshot.add_subcommand("list", "List the snapshots that Elasticsearch has now, newest first");
  list->add_option("cluster", listed->cluster, "The cluster's name")->required();
  list->add_option("--repository", listed->repository, "Only this repository");
  list->callback([listed, &session, &action] {
    action = [listed, &session] {
      return print_items(session,
                         with_query(cluster_path(listed->cluster, "/snapshots"), {{"repository", listed->repository}}),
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
    };
  });
  auto known = std::make_shared<ElasticsearchOptions>();
  auto* repositories =
      snapshot.add_subcommand("repositories", "List the snapshot repositories that Elasticsearch has now");
  repositories->add_option("cluster", known->cluster, "The cluster's name")->required();
  repositories->callback([known, &session, &action] {
    action = [known, &session] {
      return print_items(session, cluster_path(known->cluster, "/repositories"),
                         {{"REPOSITORY", "repository"},
                          {"LOCATION", "location"},
                          {"READ-ONLY", "read_only"},
                          {"WRITER", "writer"},
                          {"BY", "registered_by.kind"},
                          {"OPERATION", "registered_by.operation_id", Shown::kInPipe}});
    };
  });
}

void add_snapshot_show(CLI::App& snapshot, Session& session, Action& action) {
  auto options = std::make_shared<ElasticsearchOptions>();
  auto* show = snapshot.add_subcommand("show", "List the indices of a snapshot, and whether the cluster has them");
  show->add_option("cluster", options->cluster, "The cluster's name")->required();
  show->add_option("repository", options->repository, "The repository's name")->required();
  show->add_option("snapshot", options->snapshot, "The snapshot's name")->required();
  show->callback([options, &session, &action] {
    action = [options, &session] {
      const auto shown = session.get(snapshot_path(*options));
      if (!shown) return print_error(shown.error());
      if (!session.json)
        return session.print_items(shown->at("indices").as_array(), {{"INDEX", "index"}, {"IN CLUSTER", "in_cluster"}});
      session.print_data(*shown);
      return static_cast<int>(kSuccess);
    };
  });
}

void add_restore_options(CLI::App* restore, const Options& restored, Session& session, Action& action) {
  auto* into = restore->add_option("--into", restored->into,
                                   "Restore into a new cluster of this name, with nodes like this one's");
  restore
      ->add_flag("--global-state", restored->global_state,
                 "Also templates, pipelines, lifecycle policies and persistent settings")
      ->excludes(into);
  restore
      ->add_option("--features", restored->features,
                   "Also these feature states of Elasticsearch, such as kibana,watcher")
      ->excludes(into);
  restore->callback([restored, &session, &action] {
    action = [restored, &session] {
      if (!restored->into.empty()) {
        return run_change(session, restored->change, "POST", snapshot_path(*restored, "/restore-into"),
                          {{"name", restored->into}, {"indices", names(restored->indices)}});
      }
      json::object body{{"indices", names(restored->indices)}};
      if (restored->global_state) body["global_state"] = true;
      if (!restored->features.empty()) body["features"] = restored->features;
      return run_change(session, restored->change, "POST", snapshot_path(*restored, "/restore"), body);
    };
  });
}

void add_snapshots(CLI::App& cluster, Session& session, Action& action) {
  auto* snapshot =
      cluster.add_subcommand("snapshot", "Register and list repositories; take, list, delete and restore snapshots");
  snapshot->require_subcommand(1);
  add_snapshot_lists(*snapshot, session, action);
  add_snapshot_show(*snapshot, session, action);
  auto registered = std::make_shared<ElasticsearchOptions>();
  auto* reg = add(*snapshot, registered, "register",
                  "Register a repository on a file system that all nodes share, or in a bucket");
  reg->add_option("repository", registered->repository, "Its name")->required();
  reg->add_option("location", registered->location,
                  "An absolute path on the agents, to share it with other clusters; else a folder of the cluster's "
                  "own. With --type: BUCKET/PATH");
  reg->add_option("--type", registered->type, "s3, gcs or azure; default: a shared file system");
  reg->add_option("--client", registered->client, "Whose credentials in the keystore are used; default: default");
  reg->add_flag("--read-only", registered->read_only, "Read-only; always the case while another cluster writes to it");
  reg->callback([registered, &session, &action] {
    action = [registered, &session] {
      json::object body{{"repository", registered->repository}};
      if (!registered->location.empty()) body["location"] = registered->location;
      if (!registered->type.empty()) body["type"] = registered->type;
      if (!registered->client.empty()) body["client"] = registered->client;
      if (registered->read_only) body["read_only"] = true;
      return run_change(session, registered->change, "POST", cluster_path(registered->cluster, "/repositories"), body);
    };
  });
  const auto add_one = [&](const std::string& name, const std::string& what, bool takes_indices) {
    auto options = std::make_shared<ElasticsearchOptions>();
    auto* command = add(*snapshot, options, name, what);
    command->add_option("repository", options->repository, "The repository's name")->required();
    command->add_option("snapshot", options->snapshot, "The snapshot's name")->required();
    if (takes_indices) command->add_option("indices", options->indices, "Names or patterns; default: all");
    return std::pair{command, options};
  };
  const auto [take, taken] = add_one("take", "Take a snapshot", true);
  take->callback([taken, &session, &action] {
    action = [taken, &session] {
      return run_change(
          session, taken->change, "POST", cluster_path(taken->cluster, "/snapshots"),
          {{"repository", taken->repository}, {"snapshot", taken->snapshot}, {"indices", names(taken->indices)}});
    };
  });
  const auto [remove, removed] = add_one("delete", "Delete a snapshot; there is no way back", false);
  remove->callback([removed, &session, &action] {
    action = [removed, &session] {
      return run_change(session, removed->change, "DELETE", snapshot_path(*removed), {});
    };
  });
  const auto [restore, restored] = add_one("restore", "Restore indices that are closed or do not exist", true);
  add_restore_options(restore, restored, session, action);
}

std::string tenant_policies_path(const std::string& tenant) {
  return "/v1/tenants/" + percent_encode(tenant) + "/policies";
}

Result<json::object> read_tenant_policies(const Session& session, const std::string& tenant) {
  ESAAS_TRY(const auto answer, session.get(tenant_policies_path(tenant)));
  return object_at(answer, {"policies"});
}

/// A cluster's first own policies replace all of its tenant's, so they start from those.
Result<json::object> read_cluster_policies(const Session& session, ElasticsearchOptions& options) {
  ESAAS_TRY(const auto cluster, read_for_change(session, options.cluster, "policies", options.change));
  if (const json::object* own = json_at(cluster, {"spec", "policies"}).if_object()) return *own;
  return read_tenant_policies(session, text_at(cluster, {"tenant"}));
}

void add_policies(CLI::App& cluster, Session& session, Action& action) {
  auto options = std::make_shared<ElasticsearchOptions>();
  auto* command = add(cluster, options, "policies", "Show or change the cluster's policies; what is not named stays");
  add_policy_options(*command, options->policies);
  command->callback([options, &session, &action] {
    action = [options, &session] {
      if (options->policies == PolicyOptions()) {
        return session.print_object(cluster_path(options->cluster),
                                    {{"policies", "spec.policies"}, {"runs", "policy_runs"}});
      }
      auto policies = changed_policies(options->policies, options->change,
                                       [&] { return read_cluster_policies(session, *options); });
      if (!policies) return print_error(policies.error());
      return run_change(session, options->change, "PUT", cluster_path(options->cluster, "/policies"),
                        {{"policies", std::move(*policies)}});
    };
  });
}

}  // namespace

void add_elasticsearch_commands(CLI::App& cluster, Session& session, Action& action) {
  add_settings(cluster, session, action);
  add_replicas(cluster, session, action);
  add_plain_changes(cluster, session, action);
  add_snapshots(cluster, session, action);
  add_policies(cluster, session, action);
}

void add_tenant_policies(CLI::App& tenant, Session& session, Action& action) {
  auto options = std::make_shared<ElasticsearchOptions>();
  auto* command =
      tenant.add_subcommand("policies", "Show or set the policies of a tenant's clusters that have none of their own");
  command->add_option("tenant", options->cluster, "The tenant")->required();
  command->add_option("--reason", options->change.reason, "Reason for the change, kept in the audit log");
  command->add_option("--emergency", options->change.emergency, "Why a freeze is overridden, kept in the audit log");
  command->add_option("--idempotency-key", options->change.idempotency_key,
                      "A repeated request with the same key returns the first answer, for 7 days");
  command->add_flag("--dry-run,-n", options->change.dry_run, "Show the consequences without changing anything");
  add_policy_options(*command, options->policies);
  command->callback([options, &session, &action] {
    action = [options, &session] {
      const std::string target = tenant_policies_path(options->cluster);
      if (options->policies == PolicyOptions())
        return session.print_object(target, {{"tenant", "tenant"}, {"policies", "policies"}});
      auto policies = changed_policies(options->policies, options->change,
                                       [&] { return read_tenant_policies(session, options->cluster); });
      if (!policies) return print_error(policies.error());
      if (options->change.dry_run) {
        return run_change(session, options->change, "PUT", target, {{"policies", std::move(*policies)}});
      }
      const auto answer = send_change(session, options->change, "PUT", target, {{"policies", std::move(*policies)}});
      if (!answer) return print_error(answer.error());
      std::cout << (session.json ? json::serialize(*answer) : "accepted") << "\n";
      return static_cast<int>(kSuccess);
    };
  });
}

}  // namespace esaas::api::cli
