// esaas kept, esaas cluster undelete|reinstate, esaas tenant retention

#include "api/cli/clusters/patch.h"
#include "core/base/time.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

int list_kept(const Session& session, const Patch& given) {
  std::vector<Column> columns{
      {"NAME", "name"}, {"KIND", "kind"}, {"STATUS", "status"}, {"UNTIL", "until_at"}, {"WHY", "why"}};
  if (given.cluster.empty()) {
    columns.insert(columns.begin(), {"CLUSTER", "cluster"});
    return session.print_list("/v1/kept", 0, columns);
  }
  const auto answer = session.get(cluster_path(given.cluster, "/kept"));
  if (!answer) return print_error(answer.error());
  return session.print_items(answer->at("items").as_array(), columns);
}

PatchCommand::Run change_kept(const char* verb) {
  return [verb](const Session& session, const Patch& given) {
    return run_change(session, given.change, "POST",
                      cluster_path(given.cluster, "/kept/" + percent_encode(given.name) + "/" + verb), given.values);
  };
}

int reinstate_cluster(const Session& session, const Patch& given) {
  return run_logged_change(session, given.change, "POST", cluster_path(given.cluster, "/reinstate"), {},
                           "cluster " + given.cluster + " is planned again");
}

int tenant_retention(const Session& session, const Patch& given) {
  const std::string path = "/v1/tenants/" + percent_encode(given.name) + "/retention";
  if (given.values.empty())
    return session.print_object(path, {{"tenant", "tenant"}, {"deleted clusters are kept for (s)", "keep_s"}});
  const std::chrono::seconds keep{number_at(given.values, {"keep_s"})};
  const std::string done = keep.count() == 0 ? " are not kept" : " are kept for " + to_text(keep);
  return run_logged_change(session, given.change, "PUT", path, given.values,
                           "deleted clusters of tenant " + given.name + done);
}

}  // namespace

void add_kept_commands(CLI::App& app, Session& session, Action& action) {
  auto* kept = app.add_subcommand("kept", "List, restore and purge volumes and indices that the controller gave up");
  kept->require_subcommand(1);
  const PatchCommand list(*kept, session, action, "list", "Show what is kept, and until when", list_kept, false);
  list.app->add_option("cluster", list.patch->cluster, "Only of this cluster");
  const PatchCommand restore(*kept, session, action, "restore",
                             "Start a node on a kept volume, or copy a kept index back to the source",
                             change_kept("restore"));
  const PatchCommand purge(*kept, session, action, "purge", "Destroy a kept volume or index now", change_kept("purge"));
  purge.text("--confirm", "confirm", "Repeat the cluster's name")->required();
  for (const PatchCommand* command : {&restore, &purge}) command->item("name", "As `esaas kept list` shows it");
}

void add_keeping_commands(CLI::App& cluster, Session& session, Action& action) {
  PatchCommand(cluster, session, action, "undelete", "Bring back a deleted cluster whose volumes are still kept",
               send_values("POST", "/undelete"))
      .flag("--detach", "detach", "A follower keeps its old data and does not follow again");
  add_cluster_read(cluster, session, action, "reinstate",
                   "Plan a cluster again that was set aside because planning it hung", reinstate_cluster);
}

void add_tenant_retention(CLI::App& tenant, Session& session, Action& action) {
  const PatchCommand command(tenant, session, action, "retention",
                             "Show or set how long a tenant's deleted clusters are kept", tenant_retention, false);
  command.item("tenant", "The tenant");
  command.amount("duration", "keep_s", "Like 3d; 0 deletes at once. The disk is billed meanwhile");
  ChangeOptions& change = command.patch->change;
  command.app->add_option("--reason", change.reason, "Reason for the change, kept in the audit log");
  command.app->add_flag("--dry-run,-n", change.dry_run, "Show the consequences without changing anything");
}

}  // namespace esaas::api::cli
