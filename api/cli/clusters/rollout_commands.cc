// esaas cluster restart|upgrade|plugin: what replaces tasks, one at a time or all at once.

#include "api/cli/clusters/patch.h"
#include "core/definition/merging.h"

namespace esaas::api::cli {
namespace {

/// No patch: it may begin with a snapshot, and is repeated with the same version to correct one that is stuck.
int upgrade_cluster(const Session& session, Patch& given) {
  return run_rollout(session, given, "POST", cluster_path(given.cluster, "/upgrade"), given.values);
}

/// The checksum of one build is wrong for another, so neither member stays.
int install_plugin(const Session& session, Patch& patch) {
  return run_patch(session, patch, {"spec", "plugins", patch.name},
                   definition::replacing(*model::Plugin::descriptor(), patch.values),
                   "already has plugin " + patch.name);
}

int remove_plugin(const Session& session, Patch& patch) {
  return run_patch(session, patch, {"spec", "plugins", patch.name}, nullptr, "has no plugin " + patch.name);
}

int list_plugins(const Session& session, Patch& given) {
  return session.print_object(cluster_path(given.cluster), {{"plugins", "spec.plugins"}});
}

}  // namespace

void add_rollout_commands(CLI::App& cluster, Session& session, Action& action) {
  const PatchCommand restart(cluster, session, action, "restart", "Restart the nodes with their data, one at a time",
                             send_values("POST", "/restart"));
  restart.patch->values["full"] = false;
  // An empty name is sent, and refused: left out, it would mean all nodes.
  restart.app->add_option_function<std::string>(
      "--node", [to = restart.patch](const std::string& node) { to->values["node"] = node; },
      "Only this node, also if it hangs");
  restart.text("--group", "group", "Only this node group; default: all groups");
  restart.flag("--full", "full", "Restart all nodes at once; the cluster is unavailable meanwhile");
  restart.text("--confirm", "confirm", "Repeat the cluster's name for --full");

  const PatchCommand upgrade(cluster, session, action, "upgrade",
                             "Upgrade Elasticsearch; cannot be reversed, so see --dry-run first", upgrade_cluster);
  upgrade.text("version", "version", "Version from `esaas catalogue`")->required();
  upgrade.text("--repository", "repository", "Take a snapshot of all indices to this repository first");
  upgrade.text("--confirm", "confirm", "Repeat the cluster's name if the upgrade needs a full restart");
  upgrade.rehearsal_flags();

  CLI::App& plugin =
      *cluster.add_subcommand("plugin", "Install, list and remove plugins; each node restarts")->require_subcommand(1);
  const PatchCommand install(plugin, session, action, "install",
                             "Install a plugin on every node, or another build of it", install_plugin);
  install.item("plugin", "Its name, as _cat/plugins shows it");
  install.text("--uri", "uri", "URI of the archive; default: the catalogue's for the version, or the official plugin");
  install.text("--sha256", "sha256", "Checksum of the archive at --uri, 64 hexadecimal digits");
  install.rehearsal_flags();
  PatchCommand(plugin, session, action, "remove", "Remove a plugin from every node", remove_plugin)
      .item("plugin", "Its name");
  add_cluster_read(plugin, session, action, "list", "List the cluster's plugins", list_plugins);
}

}  // namespace esaas::api::cli
