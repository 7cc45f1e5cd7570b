// esaas installation ..., esaas doctor and esaas catalogue

#include <boost/json/array.hpp>

#include <iostream>
#include <memory>

#include "api/cli/commands.h"
#include "api/cli/installation/condition_text.h"

namespace esaas::api::cli {
namespace {

struct TakeOverOptions {
  std::string installation;
  bool confirm = false;
  ChangeOptions change;
};

/// What it has left, as the ledger has it; without `confirm` nothing else happens.
int take_over(const Session& session, const TakeOverOptions& options) {
  if (!options.confirm) {
    const auto lines =
        session.list(with_query("/v1/ledger", {{"status", "foreign"}, {"installation", options.installation}}), 0);
    if (!lines) return print_error(lines.error());
    session.print_items(*lines, {{"TENANT", "tenant"},
                                 {"CLUSTER", "cluster"},
                                 {"NODE", "node"},
                                 {"PLACE", "place"},
                                 {"HOST", "hostname"},
                                 {"MEM", "theirs.mem_mib"},
                                 {"DISK", "theirs.disk_mib"}});
    std::cerr << "Nothing was changed. With --yes this installation takes over these volumes. When you create the "
                 "cluster, each volume goes only to the node with the same cluster, name and size.\n";
    return kSuccess;
  }
  const auto answer = send_change(session, options.change, "POST", "/v1/installation/take-over",
                                  {{"installation", options.installation}});
  if (!answer) return print_error(answer.error());
  std::cout << "the resources of installation " << options.installation << " now belong to this installation\n";
  return kSuccess;
}

int doctor(const Session& session) {
  const auto findings = session.list("/v1/installation/findings?all=true", 0);
  if (!findings) return print_error(findings.error());
  print_conditions(session, findings, "finding",
                   {{"CHECK", "check"}, {"CLUSTER", "cluster"}, {"PROBLEM", "problem"}, {"REMEDY", "remedy"}});
  // Scripts test an installation by the exit code, and a large fleet always has some yellow cluster.
  const auto fails = [](const boost::json::value& item) {
    const auto& one = item.as_object();
    return cell(one, "check") != cell(one, "type") || cell(one, "type") == "controller_stopped";
  };
  return std::ranges::any_of(*findings, fails) ? kOperationFailed : kSuccess;
}

}  // namespace

void add_installation_commands(CLI::App& app, Session& session, Action& action) {
  auto* installation =
      app.add_subcommand("installation", "Show this installation's name, or take over another installation's volumes");
  installation->require_subcommand(1);
  installation->add_subcommand("show", "Show the installation's name, which is part of the id of each task and volume")
      ->callback([&session, &action] {
        action = [&session] {
          return session.print_object("/v1/installation",
                                      {{"installation", "installation"}, {"taken over", "taken_over"}});
        };
      });
  app.add_subcommand("doctor", "List what is wrong or unsafe in the installation, with remedies")
      ->callback([&session, &action] { action = [&session] { return doctor(session); }; });
  app.add_subcommand("catalogue", "List the available versions and their plugins")->callback([&session, &action] {
    action = [&session] {
      const auto catalogue = session.get("/v1/catalogue");
      if (!catalogue) return print_error(catalogue.error());
      return session.print_items(catalogue->at("items").as_array(), {{"PRODUCT", "product"},
                                                                     {"VERSION", "version"},
                                                                     {"PLUGINS", "plugins"},
                                                                     {"SNAPSHOTS", "has_repositories"},
                                                                     {"SECURITY", "has_security"},
                                                                     {"DEFAULT FOR", "default_for"}});
    };
  });
  const auto options = std::make_shared<TakeOverOptions>();
  auto* command = installation->add_subcommand(
      "take-over", "Take over the volumes of an installation whose log is lost; without --yes, only list them");
  command
      ->add_option("name", options->installation,
                   "As `esaas capacity --ledger --status foreign` shows it; or \"unnamed\"")
      ->required();
  command->add_flag("--yes,-y,--confirm", options->confirm,
                    "Confirm that the other installation's controller never runs again");
  command->add_option("--reason", options->change.reason, "Reason for the change, kept in the audit log");
  command->add_option("--idempotency-key", options->change.idempotency_key,
                      "A repeated request with the same key returns the first answer, for 7 days");
  command->callback(
      [options, &session, &action] { action = [options, &session] { return take_over(session, *options); }; });
}

}  // namespace esaas::api::cli
