// esaas why ..., esaas undo ...

#include <iostream>
#include <memory>

#include "api/cli/change.h"
#include "api/cli/commands.h"
#include "api/cli/installation/condition_text.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

struct WhyOptions {
  std::string name, node, confirm, tenant, severity, type;
  ChangeOptions change;
};

int print_why(const Session& session, const std::string& path) {
  if (session.json) {
    const auto answer = session.get(path);
    if (!answer) return print_error(answer.error());
    session.print_data(*answer);
    return kSuccess;
  }
  const auto client = session.connect();
  if (!client) return print_error(client.error());
  auto reply = (*client)->send({.target = session.as_of(path + "?format=text")});
  if (!reply) return print_error(reply.error());
  const auto good = expect_success(std::move(*reply));
  if (!good) return print_error(good.error());
  std::cout << session.prose(good->body);
  return kSuccess;
}

}  // namespace

void add_why_commands(CLI::App& app, Session& session, Action& action) {
  auto* why = app.add_subcommand("why", "Explain what is wrong or waiting, and what to do");
  why->require_subcommand(1);
  auto fleet = std::make_shared<WhyOptions>();
  auto* of_fleet = why->add_subcommand("fleet", "List all conditions, worst first");
  of_fleet->add_option("--tenant", fleet->tenant, "Only those of this tenant");
  of_fleet->add_option("--severity", fleet->severity, "This and worse: info, warning or critical");
  of_fleet->add_option("--type", fleet->type, "Only those of this type, such as red");
  of_fleet->callback([fleet, &session, &action] {
    action = [fleet, &session] {
      const auto target = with_query("/v1/conditions",
                                     {{"tenant", fleet->tenant}, {"severity", fleet->severity}, {"type", fleet->type}});
      return print_conditions(session, session.list(target, 0), "condition",
                              {{"SEVERITY", "severity"},
                               {"TYPE", "type"},
                               {"SUBJECT", "subject.name"},
                               {"NODE", "node"},
                               {"OPERATION", "operation"},
                               {"RULE", "rule"},
                               {"MESSAGE", "message"},
                               {"REMEDY", "remedy"}});
    };
  });
  auto cluster = std::make_shared<WhyOptions>();
  auto* of_cluster = why->add_subcommand("cluster", "Explain a cluster");
  of_cluster->add_option("cluster", cluster->name, "The cluster's name")->required();
  of_cluster->callback([cluster, &session, &action] {
    action = [cluster, &session] { return print_why(session, cluster_path(cluster->name, "/why")); };
  });
  auto operation = std::make_shared<WhyOptions>();
  auto* of_operation = why->add_subcommand("operation", "Explain an open or finished operation");
  of_operation->add_option("operation", operation->name, "The operation's id, such as op-17")->required();
  of_operation->callback([operation, &session, &action] {
    action = [operation, &session] { return print_why(session, operation_path(operation->name, "/why")); };
  });
  auto node = std::make_shared<WhyOptions>();
  auto* of_node = why->add_subcommand("node", "Explain a node of a cluster");
  of_node->add_option("cluster", node->name, "The cluster's name")->required();
  of_node->add_option("node", node->node, "The node's name, such as data-0")->required();
  of_node->callback([node, &session, &action] {
    action = [node, &session] {
      return print_why(session, cluster_path(node->name, "/nodes/" + percent_encode(node->node) + "/why"));
    };
  });

  auto options = std::make_shared<WhyOptions>();
  auto* undo = app.add_subcommand("undo", "Restore what an operation changed, from the log");
  undo->add_option("operation", options->name, "The operation's id, such as op-17")->required();
  undo->add_option("--confirm", options->confirm, "Repeat the cluster's name, if required");
  add_change_options(*undo, options->change);
  undo->callback([options, &session, &action] {
    action = [options, &session] {
      if (options->name.starts_with("campaign-"))
        return print_error(
            {ErrorCode::kInvalidArgument, "that is a campaign: use esaas campaign undo " + options->name});
      boost::json::object body;
      if (!options->confirm.empty()) body["confirm"] = options->confirm;
      return run_change(session, options->change, "POST", operation_path(options->name, "/undo"), body);
    };
  });
}

}  // namespace esaas::api::cli
