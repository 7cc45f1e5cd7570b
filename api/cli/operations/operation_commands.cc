// esaas operation ...

#include <iostream>
#include <memory>

#include "api/cli/change.h"
#include "api/cli/commands.h"
#include "api/cli/output.h"
#include "api/cli/plain_words.h"

namespace esaas::api::cli {
namespace {

struct OperationOptions {
  std::string operation, tenant, cluster, status, rule, node, why;
  ChangeOptions change;
  std::size_t limit = 50;
  std::uint32_t timeout_s = 1800;
};
using Options = std::shared_ptr<OperationOptions>;

constexpr std::string_view kCancel = "/cancel";

CLI::App* add(CLI::App& parent, const Options& options, const std::string& name, const std::string& what) {
  auto* command = parent.add_subcommand(name, what);
  command->add_option("operation", options->operation, "The operation's id, such as op-17")->required();
  return command;
}

/// The open ones, however many there are, and `limit` finished ones behind them (0: all).
Result<boost::json::array> list_operations(const Session& session, const std::string& target, std::size_t limit) {
  boost::json::array listed;
  std::size_t finished = 0;
  const auto take = [&](boost::json::array items) {
    bool any_open = false;
    for (auto& item : items) {
      const std::string status = cell(item.as_object(), "status");
      const bool is_open = status == "queued" || status == "running";
      any_open = any_open || is_open;
      if (is_open || limit == 0 || finished < limit) listed.push_back(std::move(item));
      if (!is_open) ++finished;
    }
    return any_open || limit == 0 || finished < limit;
  };
  ESAAS_CHECK(session.walk(target, take));
  return listed;
}

void add_list(CLI::App& parent, Session& session, Action& action) {
  auto options = std::make_shared<OperationOptions>();
  auto* command = parent.add_subcommand("list", "List operations: all open ones, then the finished, newest first");
  command->add_option("--tenant", options->tenant, "Only this tenant's");
  command->add_option("--cluster", options->cluster, "Only this cluster");
  command->add_option("--status", options->status, "open, queued, running, succeeded, failed or cancelled");
  add_limit(*command, options->limit);
  command->get_option("--limit")->description(
      "Maximum number of finished operations, listed after the open ones; 0: all");
  command->callback([options, &session, &action] {
    action = [options, &session] {
      const auto target = with_query(
          "/v1/operations", {{"tenant", options->tenant}, {"cluster", options->cluster}, {"status", options->status}});
      auto operations = list_operations(session, target, options->limit);
      if (operations && !session.json) add_brief(*operations, "request", "asked");
      if (operations && session.terminal()) add_plain_words(*operations, "requested_by");
      return session.print_items(operations, {{"ID", "id"},
                                              {"CLUSTER", "cluster"},
                                              {"TENANT", "tenant", Shown::kInPipe},
                                              {"STATUS", "status"},
                                              {"BY", "requested_by", Shown::kInPipe},
                                              {"REQUESTED", "requested_at"},
                                              {"FINISHED", "finished_at", Shown::kInPipe},
                                              {"DETAIL", "detail", Shown::kInPipe},
                                              {"ASKED", "asked", Shown::kInPipe},
                                              {"BY", "by", Shown::kOnTerminal},
                                              {"CHANGE", "change", Shown::kOnTerminal}});
    };
  });
}

/// POST to the operation's path, which answers at once.
int control(const Session& session, const OperationOptions& options, const std::string& path,
            const boost::json::object& body) {
  const std::string target = operation_path(options.operation, path);
  if (options.change.dry_run) return run_change(session, options.change, "POST", target, body);
  const auto answer = send_change(session, options.change, "POST", target, body);
  if (!answer) return print_error(answer.error());
  session.print_outcome(*answer, options.operation + ": " + path.substr(1) + " accepted");
  // What was taken back, and what the nodes still go through.
  if (session.json || path != kCancel) return kSuccess;
  const auto ended = session.get(operation_path(options.operation));
  if (ended && !cell(*ended, "detail").empty()) std::cout << cell(*ended, "detail") << "\n";
  return kSuccess;
}

void add_control_options(CLI::App& command, ChangeOptions& change) {
  command.add_option("--idempotency-key", change.idempotency_key,
                     "A repeated request with the same key returns the first answer, for 7 days");
  command.add_flag("--dry-run,-n", change.dry_run, "Show the consequences without changing anything");
}

void add_override_options(CLI::App& command, OperationOptions& options) {
  command.add_option("--node", options.node, "Only for this node");
  command.add_option("--reason,--why", options.why, "Reason for the change, kept in the audit log")->required();
  add_control_options(command, options.change);
}

void add_show_operation(CLI::App& operation, Session& session, Action& action) {
  auto shown = std::make_shared<OperationOptions>();
  add(operation, shown, "show", "Show one operation")->callback([shown, &session, &action] {
    action = [shown, &session] {
      return session.print_object(
          operation_path(shown->operation),
          {{"id", "id"},
           {"cluster", "cluster"},
           {"tenant", "tenant"},
           {"status", "status"},
           {"paused", "paused"},
           {"waits for", "waits_for"},
           {"requested by", "requested_by"},
           {"requested", "requested_at"},
           {"started", "started_at"},
           {"finished", "finished_at"},
           {"detail", "detail"},
           {"request", "request"},
           {"steps", "steps"},
           {"undoes", "undoes"},
           {"overridden", "overrides"},
           {"holds", "holds"}},
          {{"steps", {{"STEP", "name"}, {"DONE", "done"}, {"OF", "total"}, {"SINCE", "since_at"}}},
           {"holds", {{"NODE", "node"}, {"WHY", "why"}}}});
    };
  });
}

}  // namespace

void add_operation_commands(CLI::App& app, Session& session, Action& action) {
  auto* operation = app.add_subcommand("operation", "List, wait for and control operations");
  operation->require_subcommand(1);
  add_list(*operation, session, action);
  add_show_operation(*operation, session, action);

  auto waited = std::make_shared<OperationOptions>();
  auto* wait = add(*operation, waited, "wait",
                   "Wait until the operation has ended and show its progress; the exit code is its result");
  wait->add_option("--timeout", waited->timeout_s, "How long to wait")->capture_default_str();
  wait->callback([waited, &session, &action] {
    action = [waited, &session] { return wait_for_operation(session, waited->operation, waited->timeout_s); };
  });

  for (const auto& [name, what] :
       {std::pair{"cancel", "Cancel an operation and revert its changes, as far as the data allows"},
        std::pair{"pause", "Hold a running operation before its next step"},
        std::pair{"continue", "Continue a paused operation"}}) {
    auto options = std::make_shared<OperationOptions>();
    auto* command = add(*operation, options, name, what);
    add_control_options(*command, options->change);
    command->callback([options, &session, &action, path = "/" + std::string(name)] {
      action = [options, &session, path] { return control(session, *options, path, {}); };
    });
  }

  auto overridden = std::make_shared<OperationOptions>();
  auto* one = add(*operation, overridden, "override", "Override a rule that currently blocks this operation");
  one->add_option("rule", overridden->rule, "The rule's name, as `esaas why operation` shows it")->required();
  add_override_options(*one, *overridden);
  one->callback([overridden, &session, &action] {
    action = [overridden, &session] {
      return control(session, *overridden, "/override",
                     {{"rule", overridden->rule}, {"node", overridden->node}, {"why", overridden->why}});
    };
  });
  auto forced = std::make_shared<OperationOptions>();
  auto* force =
      add(*operation, forced, "force", "Override all rules that currently block the operation, or one of its nodes");
  add_override_options(*force, *forced);
  force->callback([forced, &session, &action] {
    action = [forced, &session] {
      return control(session, *forced, "/force", {{"node", forced->node}, {"why", forced->why}});
    };
  });
}

}  // namespace esaas::api::cli
