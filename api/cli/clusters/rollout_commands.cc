// esaas cluster restart|upgrade|configure|plugin: what replaces tasks, one at a time or all at once.

#include <boost/json/array.hpp>

#include <iostream>
#include <memory>

#include "api/cli/change.h"
#include "api/cli/clusters/settings_text.h"
#include "api/cli/commands.h"
#include "api/cli/data_file.h"
#include "api/cli/rehearsed_change.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct RolloutOptions {
  std::string cluster, group, version, repository, confirm, plugin, uri, sha256, file;
  std::optional<std::string> node;
  std::vector<std::string> settings;
  ChangeOptions change;
  bool full = false;
  bool rehearse = false;
  bool skip_rehearsal = false;
};
using Options = std::shared_ptr<RolloutOptions>;

CLI::App* add(CLI::App& parent, const Options& options, const std::string& name, const std::string& what) {
  auto* command = parent.add_subcommand(name, what);
  command->add_option("cluster", options->cluster, "The cluster's name")->required();
  add_change_options(*command, options->change);
  return command;
}

void add_rehearsal_options(CLI::App& command, const Options& options) {
  auto* rehearse = command.add_flag("--rehearse", options->rehearse,
                                    "With --dry-run: also start a temporary node with the new configuration");
  command
      .add_flag("--no-rehearsal", options->skip_rehearsal, "Do not test the configuration on a temporary node first")
      ->excludes(rehearse);
}

/// As run_change, with what the rehearsal's options say.
int run_rollout(const Session& session, const RolloutOptions& options, std::string_view method, std::string target,
                const json::object& body) {
  if (options.skip_rehearsal) target += "?rehearse=never";
  return run_rehearsed_change(session, options.change, options.rehearse, method, target, body);
}

void put(json::object& body, const char* name, const std::string& text) {
  if (!text.empty()) body[name] = text;
}

void add_restart(CLI::App& cluster, Session& session, Action& action) {
  auto options = std::make_shared<RolloutOptions>();
  auto* command = add(cluster, options, "restart", "Restart the nodes with their data, one at a time");
  command->add_option("--group", options->group, "Only this node group; default: all groups");
  command->add_option("--node", options->node, "Only this node, also if it hangs");
  command->add_flag("--full", options->full, "Restart all nodes at once; the cluster is unavailable meanwhile");
  command->add_option("--confirm", options->confirm, "Repeat the cluster's name for --full");
  command->callback([options, &session, &action] {
    action = [options, &session] {
      json::object body{{"full", options->full}};
      if (options->node) body["node"] = *options->node;
      put(body, "group", options->group);
      put(body, "confirm", options->confirm);
      return run_change(session, options->change, "POST", cluster_path(options->cluster, "/restart"), body);
    };
  });
}

void add_upgrade(CLI::App& cluster, Session& session, Action& action) {
  auto options = std::make_shared<RolloutOptions>();
  auto* command = add(cluster, options, "upgrade", "Upgrade Elasticsearch; cannot be reversed, so see --dry-run first");
  command->add_option("version", options->version, "Version from `esaas catalogue`")->required();
  command->add_option("--repository", options->repository, "Take a snapshot of all indices to this repository first");
  command->add_option("--confirm", options->confirm, "Repeat the cluster's name if the upgrade needs a full restart");
  add_rehearsal_options(*command, options);
  command->callback([options, &session, &action] {
    action = [options, &session] {
      json::object body{{"version", options->version}};
      put(body, "repository", options->repository);
      put(body, "confirm", options->confirm);
      return run_rollout(session, *options, "POST", cluster_path(options->cluster, "/upgrade"), body);
    };
  });
}

/// Of a real elasticsearch.yml, without the keys that the controller manages.
Result<json::array> settings_in_file(const Session& session, const RolloutOptions& options) {
  ESAAS_TRY(const DataFile file, open_data_object(options.file));
  ESAAS_TRY(json::array settings, settings_of(file.value));
  json::object body{{"group", options.group}, {"settings", settings}};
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

Result<json::object> configure_body(const Session& session, const RolloutOptions& options) {
  ESAAS_TRY(json::array settings, settings_of(options.settings));
  if (!options.file.empty()) {
    ESAAS_TRY(const json::array of_file, settings_in_file(session, options));
    settings.insert(settings.begin(), of_file.begin(), of_file.end());
  }
  return json::object{{"group", options.group}, {"settings", std::move(settings)}};
}

void add_configure(CLI::App& cluster, Session& session, Action& action) {
  auto options = std::make_shared<RolloutOptions>();
  options->group = "data";
  auto* command =
      add(cluster, options, "configure", "Change settings in elasticsearch.yml; restarts the nodes one at a time");
  command->add_option("settings", options->settings, "KEY=VALUE ...; KEY= removes a setting");
  command->add_option(
      "--file,-f", options->file,
      "An elasticsearch.yml; null removes a setting, and keys that ESaaS manages are listed and skipped");
  command->add_option("--group", options->group, "The node group")->capture_default_str();
  add_rehearsal_options(*command, options);
  command->callback([options, &session, &action] {
    action = [options, &session] {
      const auto body = configure_body(session, *options);
      if (!body) return print_error(body.error());
      return run_rollout(session, *options, "POST", cluster_path(options->cluster, "/configure"), *body);
    };
  });
}

}  // namespace

void add_rollout_commands(CLI::App& cluster, Session& session, Action& action) {
  add_restart(cluster, session, action);
  add_upgrade(cluster, session, action);
  add_configure(cluster, session, action);

  auto* plugin = cluster.add_subcommand("plugin", "Install, list and remove plugins; each node restarts");
  plugin->require_subcommand(1);
  auto installed = std::make_shared<RolloutOptions>();
  auto* install = add(*plugin, installed, "install", "Install a plugin on every node, or another build of it");
  install->add_option("plugin", installed->plugin, "Its name, as _cat/plugins shows it")->required();
  install->add_option("--uri", installed->uri,
                      "URI of the archive; default: the catalogue's for the version, or the official plugin");
  install->add_option("--sha256", installed->sha256, "Checksum of the archive at --uri, 64 hexadecimal digits");
  add_rehearsal_options(*install, installed);
  install->callback([installed, &session, &action] {
    action = [installed, &session] {
      json::object one{{"name", installed->plugin}};
      put(one, "uri", installed->uri);
      put(one, "sha256", installed->sha256);
      return run_rollout(session, *installed, "POST", cluster_path(installed->cluster, "/plugins"),
                         {{"plugin", std::move(one)}});
    };
  });
  auto removed = std::make_shared<RolloutOptions>();
  auto* remove = add(*plugin, removed, "remove", "Remove a plugin from every node");
  remove->add_option("plugin", removed->plugin, "Its name")->required();
  remove->callback([removed, &session, &action] {
    action = [removed, &session] {
      return run_change(session, removed->change, "DELETE",
                        cluster_path(removed->cluster, "/plugins/" + percent_encode(removed->plugin)), {});
    };
  });
  auto listed = std::make_shared<RolloutOptions>();
  auto* list = plugin->add_subcommand("list", "List the cluster's plugins");
  list->add_option("cluster", listed->cluster, "The cluster's name")->required();
  list->callback([listed, &session, &action] {
    action = [listed, &session] {
      return session.print_object(cluster_path(listed->cluster), {{"plugins", "spec.plugins"}});
    };
  });
}

}  // namespace esaas::api::cli
