// esaas cluster ...

#include <boost/json/array.hpp>

#include <algorithm>
#include <iostream>
#include <memory>

#include "api/cli/change.h"
#include "api/cli/clusters/node_table.h"
#include "api/cli/clusters/patch.h"
#include "api/cli/clusters/settings_text.h"
#include "api/cli/commands.h"
#include "api/cli/unit_text.h"
#include "core/base/json_reading.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

/// A command's options live as long as the parser: CLI11 keeps references to them.
struct ClusterOptions {
  std::string cluster;
  ChangeOptions change;
  std::string tenant, confirm, phase, health, label, text;
  std::optional<std::uint32_t> keep_s;
  std::size_t limit = 0;
};
using Options = std::shared_ptr<ClusterOptions>;

CLI::App* add(CLI::App& parent, const Options& options, const std::string& name, const std::string& what,
              bool changes) {
  auto* command = parent.add_subcommand(name, what);
  command->add_option("cluster", options->cluster, "The cluster's name")->required();
  if (changes) add_change_options(*command, options->change);
  return command;
}

/// Scripts read the phase from a pipe. A person sees the status, which also knows a cluster that has no node yet.
void add_terminal_cells(json::object& cluster) {
  std::string status = cell(cluster, cluster.contains("status") ? "status" : "phase");
  if (is_true(cluster, {"is_frozen"})) status += ", frozen";
  if (is_true(cluster, {"is_planned"})) status += ", planned";
  cluster["status"] = status;
  cluster["nodes"] = cell(cluster, "nodes_joined") + "/" + cell(cluster, "nodes_wanted");
}

void add_list(CLI::App& parent, Session& session, Action& action) {
  auto options = std::make_shared<ClusterOptions>();
  auto* command = parent.add_subcommand("list", "List the clusters");
  command->add_option("--tenant", options->tenant, "Only this tenant's");
  command->add_option("--phase", options->phase, "running, suspended, deleted or deleting");
  command->add_option("--health", options->health, "green, yellow, red or unknown");
  command->add_option("--label", options->label, "KEY or KEY:VALUE");
  command->add_option("--text", options->text, "Part of the name");
  add_limit(*command, options->limit);
  command->callback([options, &session, &action] {
    action = [options, &session] {
      const auto target = with_query("/v1/clusters", {{"tenant", options->tenant},
                                                      {"phase", options->phase},
                                                      {"health", options->health},
                                                      {"label", options->label},
                                                      {"text", options->text}});
      auto clusters = session.list(target, options->limit);
      if (clusters && session.terminal()) {
        for (json::value& cluster : *clusters) add_terminal_cells(cluster.as_object());
      }
      return session.print_items(clusters, {{"NAME", "name"},
                                            {"TENANT", "tenant"},
                                            {"VERSION", "version"},
                                            {"PHASE", "phase", Shown::kInPipe},
                                            {"STATUS", "status", Shown::kOnTerminal},
                                            {"HEALTH", "health"},
                                            {"NODES", "nodes", Shown::kOnTerminal},
                                            {"JOINED", "nodes_joined", Shown::kInPipe},
                                            {"WANTED", "nodes_wanted", Shown::kInPipe},
                                            {"HOLDS", "holds", Shown::kInPipe},
                                            {"OPERATION", "active_operation"},
                                            {"LABELS", "labels"}});
    };
  });
}

/// Holds with what their basis counts in one line: "offers=4 lacks_mem=3".
json::array with_figures(json::array holds) {
  for (auto& hold : holds) {
    std::string figures;
    for (const auto& figure : hold.at("basis").as_array()) {
      if (!figures.empty()) figures += " ";
      figures += cell(figure.as_object(), "name") + "=" + cell(figure.as_object(), "value");
    }
    hold.as_object()["figures"] = figures;
  }
  return holds;
}

int print_definition(const Session& session, const std::string& name) {
  const auto definition = session.get(cluster_path(name, "/definition?form=file"));
  if (!definition) return print_error(definition.error());
  session.print_data(*definition);
  return kSuccess;
}

Session::Tables shown_tables() {
  return {{"spec.node_groups",
           {{"GROUP", "name"},
            {"ROLES", "roles"},
            {"NODES", "count"},
            {"CPU", "resources.cpus_milli"},
            {"MEMORY", "resources.mem_mib"},
            {"DISK", "resources.disk_mib"},
            {"SETTINGS", "settings"},
            {"CONSTRAINTS", "constraints"}}},
          {"holds", {{"NODE", "node"}, {"WHY", "why"}}}};
}

int print_cluster_conditions(const Session& session, const std::string& name) {
  if (session.json || session.output == "csv" || !session.at.empty()) return kSuccess;
  const auto conditions = session.list(with_query("/v1/conditions", {{"cluster", name}}), 0);
  if (!conditions) std::cerr << "esaas: the conditions are not known: " << conditions.error().detail << "\n";
  if (!conditions || conditions->empty()) return kSuccess;
  std::cout << "conditions:\n";
  for (const json::value& one : *conditions) {
    std::cout << session.prose("  " + text_at(one, {"type"}) + " (" + text_at(one, {"severity"}) +
                               "): " + text_at(one, {"message"}));
  }
  return kSuccess;
}

void add_show(CLI::App& parent, Session& session, Action& action) {
  auto shown = std::make_shared<ClusterOptions>();
  add(parent, shown, "show", "Show one cluster; with -o yaml, its definition for `esaas apply`", false)
      ->callback([shown, &session, &action] {
        action = [shown, &session] {
          if (session.output == "yaml") return print_definition(session, shown->cluster);
          const int code = session.print_object(cluster_path(shown->cluster),
                                                {{"name", "name"},
                                                 {"tenant", "tenant"},
                                                 {"version", "spec.version"},
                                                 {"platform", "spec.platform"},
                                                 {"security", "spec.security"},
                                                 {"follows", "following.source"},
                                                 {"phase", "phase"},
                                                 {"status", "status", Shown::kOnTerminal},
                                                 {"deleted, and kept until", "deleted.until_at"},
                                                 {"protected", "is_protected"},
                                                 {"last drill of", "drill.snapshot"},
                                                 {"drill began", "drill.began_at"},
                                                 {"drill ended", "drill.finished_at"},
                                                 {"drill restored documents", "drill.documents"},
                                                 {"drill failed", "drill.failure"},
                                                 {"health", "health.status"},
                                                 {"nodes", "health.nodes"},
                                                 {"active shards", "health.active_shards"},
                                                 {"unassigned shards", "health.unassigned_shards"},
                                                 {"revision", "revision"},
                                                 {"created", "created_at"},
                                                 {"operation", "active_operation"},
                                                 {"side operations", "side_operations"},
                                                 {"queued", "queued_operations"},
                                                 {"labels", "labels"},
                                                 {"groups", "spec.node_groups"},
                                                 {"plugins", "spec.plugins"},
                                                 {"policies", "spec.policies"},
                                                 {"holds", "holds"}},
                                                shown_tables());
          return code == kSuccess ? print_cluster_conditions(session, shown->cluster) : code;
        };
      });
}

void add_reads(CLI::App& parent, Session& session, Action& action) {
  add_show(parent, session, action);
  auto nodes = std::make_shared<ClusterOptions>();
  add(parent, nodes, "nodes", "List a cluster's nodes", false)->callback([nodes, &session, &action] {
    action = [nodes, &session] {
      // A name with a typing error has no nodes either.
      const auto known = session.get("/v1/clusters/" + percent_encode(nodes->cluster));
      if (!known) return print_error(known.error());
      // One cluster's nodes come at once; the list of all nodes comes in pages and takes the same filter.
      return print_nodes(session, with_query("/v1/nodes", {{"cluster", nodes->cluster}}),
                         {{"NODE", "name"},
                          {"GROUP", "group", Shown::kInPipe},
                          {"STATE", "task.state", Shown::kInPipe},
                          {"JOINED", "task.joined", Shown::kInPipe},
                          {"ADDRESS", "place.hostname", Shown::kInPipe},
                          {"HTTP", "place.http_port", Shown::kInPipe},
                          {"TRANSPORT", "place.transport_port", Shown::kInPipe},
                          {"ATTEMPT", "attempt", Shown::kInPipe},
                          {"LEAVES", "removing", Shown::kInPipe},
                          {"TRANSIENT", "place.transient", Shown::kInPipe},
                          {"AGENT", "place.agent_id", Shown::kInPipe}});
    };
  });
  auto holds = std::make_shared<ClusterOptions>();
  add(parent, holds, "holds", "Show what is held back, and by which rule", false)->callback([holds, &session, &action] {
    action = [holds, &session] {
      json::object all{{"items", json::array()}};
      const auto walked = session.walk(cluster_path(holds->cluster, "/holds"), [&all](json::array page) {
        for (auto& hold : page) all["items"].as_array().push_back(std::move(hold));
        return true;
      });
      if (!walked) return print_error(walked.error());
      if (!session.json) leave_out_brief_holds(all, "items");
      const auto& items = all["items"].as_array();
      return session.print_items(session.json ? items : with_figures(items), {{"RULE", "blocked_by"},
                                                                              {"NODE", "node"},
                                                                              {"SINCE", "since_at"},
                                                                              {"WHY", "why"},
                                                                              {"FIGURES", "figures", Shown::kInPipe}});
    };
  });
}

template <bool kSuspended>
int suspend_cluster(const Session& session, Patch& patch) {
  return run_patch(session, patch, {"is_suspended"}, kSuspended,
                   kSuspended ? "is already suspended" : "is not suspended");
}

template <bool kProtected>
int protect_cluster(const Session& session, Patch& patch) {
  return run_patch(session, patch, {"is_protected"}, kProtected,
                   kProtected ? "is already protected" : "is not protected");
}

/// Their own route merges too. Unlike the definition it takes a deleted cluster, and always gives an operation.
Result<int> label_cluster(const Session& session, Patch& patch) {
  ESAAS_TRY(json::object labels, by_key(settings_of(patch.take_texts("labels"))));
  json::array list;
  for (const auto& [key, value] : labels) list.push_back(json::object{{"key", key}, {"value", text_at(value)}});
  return run_change(session, patch.change, "PATCH", cluster_path(patch.cluster, "/labels"),
                    {{"labels", std::move(list)}});
}

void add_changes(CLI::App& parent, Session& session, Action& action) {
  const auto offer = [&](const char* name, const char* help, PatchCommand::Run run) {
    return PatchCommand(parent, session, action, name, help, std::move(run));
  };
  offer("suspend", "Stop the tasks, keep reservations and data", suspend_cluster<true>).app->alias("close");
  offer("resume", "Start the tasks of a suspended cluster again", suspend_cluster<false>).app->alias("open");
  offer("protect", "Refuse to delete or release a cluster", protect_cluster<true>);
  offer("unprotect", "Allow deleting a cluster again", protect_cluster<false>);
  offer("label", "Set labels; an empty value removes one", label_cluster)
      .texts("labels", "labels", "KEY=VALUE ...")
      ->required();
}

void add_delete(CLI::App& parent, Session& session, Action& action) {
  auto gone = std::make_shared<ClusterOptions>();
  auto* deleted = add(parent, gone, "delete", "Delete a cluster and all its data", true);
  deleted->add_option("--confirm", gone->confirm, "Repeat the cluster's name")->required();
  auto* keep = deleted
                   ->add_option("--keep-for,--keep", gone->keep_s,
                                "Keep its volumes so long for an undelete, like 3d; default: as its tenant chose")
                   ->transform(in_unit(Unit::kSeconds));
  deleted->add_flag_callback(
             "--now", [gone] { gone->keep_s = 0; }, "Keep nothing, whatever its tenant chose")
      ->excludes(keep);
  deleted->callback([gone, &session, &action] {
    action = [gone, &session] {
      boost::json::object body{{"confirm", gone->confirm}};
      if (gone->keep_s) body["keep_s"] = *gone->keep_s;
      return run_change(session, gone->change, "DELETE", cluster_path(gone->cluster), body);
    };
  });
}

}  // namespace

void add_cluster_commands(CLI::App& app, Session& session, Action& action) {
  auto* cluster = app.add_subcommand("cluster", "Manage clusters");
  cluster->require_subcommand(1);
  add_create_command(*cluster, session, action);
  add_list(*cluster, session, action);
  add_reads(*cluster, session, action);
  add_changes(*cluster, session, action);
  add_group_commands(*cluster, session, action);
  add_policies_command(*cluster, session, action);
  add_delete(*cluster, session, action);
  add_rollout_commands(*cluster, session, action);
  add_adopt_commands(*cluster, session, action);
  add_platform_move(*cluster, session, action);
  add_elasticsearch_commands(*cluster, session, action);
  add_contents_commands(*cluster, session, action);
  add_search_commands(*cluster, session, action);
  add_companion_commands(*cluster, session, action);
  add_security_commands(*cluster, session, action);
  add_copy_commands(*cluster, session, action);
  add_keeping_commands(*cluster, session, action);
}

}  // namespace esaas::api::cli
