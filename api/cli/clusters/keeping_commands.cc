// esaas kept, esaas cluster undelete|reinstate, esaas tenant retention

#include <memory>
#include <optional>

#include "api/cli/change.h"
#include "api/cli/commands.h"
#include "api/cli/unit_text.h"
#include "core/base/json_reading.h"
#include "core/base/url.h"
#include "core/definition/changes.h"

namespace esaas::api::cli {
namespace {

struct KeepingOptions {
  std::string cluster, name, confirm, tenant;
  std::optional<std::uint32_t> keep_s;
  bool detach = false;
  ChangeOptions change;
};
using KeepingRun = int (*)(const Session&, const KeepingOptions&);

/// Adds commands that share their options.
struct KeepingCommands {
  CLI::App& parent;
  Session& session;
  Action& action;
  std::shared_ptr<KeepingOptions> options = std::make_shared<KeepingOptions>();

  CLI::App* add(const char* name, const char* help, KeepingRun run) const {
    return parent.add_subcommand(name, help)->callback([chosen = options, run, used = &session, next = &action] {
      *next = [chosen, run, used] { return run(*used, *chosen); };
    });
  }
  CLI::App* add_for_cluster(const char* name, const char* help, KeepingRun run) const {
    CLI::App* command = add(name, help, run);
    command->add_option("cluster", options->cluster, "The cluster's name")->required();
    return command;
  }
};

std::string kept_path(const KeepingOptions& options, std::string_view verb) {
  return cluster_path(options.cluster, "/kept/" + percent_encode(options.name) + "/" + std::string(verb));
}

int list_kept(const Session& session, const KeepingOptions& options) {
  std::vector<Column> columns{
      {"NAME", "name"}, {"KIND", "kind"}, {"STATUS", "status"}, {"UNTIL", "until_at"}, {"WHY", "why"}};
  if (options.cluster.empty()) {
    columns.insert(columns.begin(), {"CLUSTER", "cluster"});
    return session.print_list("/v1/kept", 0, columns);
  }
  const auto answer = session.get(cluster_path(options.cluster, "/kept"));
  if (!answer) return print_error(answer.error());
  return session.print_items(answer->at("items").as_array(), columns);
}

int restore_kept(const Session& session, const KeepingOptions& options) {
  return run_change(session, options.change, "POST", kept_path(options, "restore"), {});
}

int purge_kept(const Session& session, const KeepingOptions& options) {
  return run_change(session, options.change, "POST", kept_path(options, "purge"), {{"confirm", options.confirm}});
}

int undelete_cluster(const Session& session, const KeepingOptions& options) {
  return run_change(session, options.change, "POST", cluster_path(options.cluster, "/undelete"),
                    options.detach ? boost::json::object{{"detach", true}} : boost::json::object{});
}

int reinstate_cluster(const Session& session, const KeepingOptions& options) {
  return run_logged_change(session, options.change, "POST", cluster_path(options.cluster, "/reinstate"), {},
                           "cluster " + options.cluster + " is planned again");
}

int tenant_retention(const Session& session, const KeepingOptions& options) {
  const std::string path = "/v1/tenants/" + percent_encode(options.tenant) + "/retention";
  if (!options.keep_s)
    return session.print_object(path, {{"tenant", "tenant"}, {"deleted clusters are kept for (s)", "keep_s"}});
  const std::string done =
      *options.keep_s == 0 ? " are not kept" : " are kept for " + to_text(std::chrono::seconds{*options.keep_s});
  const auto before = session.get(path);
  if (!before) return print_error(before.error());
  ChangeOptions change = options.change;
  change.told =
      definition::changes_between({{"keep_s", number_at(*before, {"keep_s"})}}, {{"keep_s", *options.keep_s}});
  return run_logged_change(session, change, "PUT", path, {{"keep_s", *options.keep_s}},
                           "deleted clusters of tenant " + options.tenant + done);
}

}  // namespace

void add_kept_commands(CLI::App& app, Session& session, Action& action) {
  auto* kept = app.add_subcommand("kept", "List, restore and purge volumes and indices that the controller gave up");
  kept->require_subcommand(1);
  const KeepingCommands commands{*kept, session, action};
  commands.add("list", "Show what is kept, and until when", list_kept)
      ->add_option("cluster", commands.options->cluster, "Only of this cluster");
  auto* restore = commands.add_for_cluster(
      "restore", "Start a node on a kept volume, or copy a kept index back to the source", restore_kept);
  auto* purge = commands.add_for_cluster("purge", "Destroy a kept volume or index now", purge_kept);
  purge->add_option("--confirm", commands.options->confirm, "Repeat the cluster's name")->required();
  for (CLI::App* command : {restore, purge}) {
    command->add_option("name", commands.options->name, "As `esaas kept list` shows it")->required();
    add_change_options(*command, commands.options->change);
  }
}

void add_keeping_commands(CLI::App& cluster, Session& session, Action& action) {
  const KeepingCommands commands{cluster, session, action};
  auto* undelete = commands.add_for_cluster("undelete", "Bring back a deleted cluster whose volumes are still kept",
                                            undelete_cluster);
  undelete->add_flag("--detach", commands.options->detach, "A follower keeps its old data and does not follow again");
  add_change_options(*undelete, commands.options->change);
  commands.add_for_cluster("reinstate", "Plan a cluster again that was set aside because planning it hung",
                           reinstate_cluster);
}

void add_tenant_retention(CLI::App& tenant, Session& session, Action& action) {
  const KeepingCommands commands{tenant, session, action};
  auto* command =
      commands.add("retention", "Show or set how long a tenant's deleted clusters are kept", tenant_retention);
  command->add_option("tenant", commands.options->tenant, "The tenant")->required();
  command->add_option("duration", commands.options->keep_s, "Like 3d; 0 deletes at once. The disk is billed meanwhile")
      ->transform(in_unit(Unit::kSeconds));
  command->add_option("--reason", commands.options->change.reason, "Reason for the change, kept in the audit log");
  command->add_flag("--dry-run,-n", commands.options->change.dry_run,
                    "Show the consequences without changing anything");
}

}  // namespace esaas::api::cli
