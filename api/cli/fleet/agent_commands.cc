// esaas agent ..., and esaas cluster node-lost

#include <boost/json/array.hpp>

#include <fmt/format.h>

#include <iostream>
#include <memory>

#include "api/cli/campaigns/campaign_wait.h"
#include "api/cli/commands.h"
#include "api/cli/preview_text.h"
#include "api/cli/unit_text.h"
#include "core/base/json_reading.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct AgentOptions {
  std::string agent;
  std::string cluster;
  std::string node;
  bool confirm = false;
  std::string deadline = "10m";
  bool manual_return = false;
  ChangeOptions change;
};
using Options = std::shared_ptr<AgentOptions>;

/// "search/data-0 running", one to a line of its agent.
std::string nodes_of(const json::object& agent) {
  std::string text;
  for (const json::value& each : agent.at("nodes").as_array()) {
    const json::object& node = each.as_object();
    text +=
        fmt::format("  {}/{} {}{}\n", std::string(string_at(node, {"cluster"})), std::string(string_at(node, {"node"})),
                    std::string(string_at(node, {"task"})), node.at("leaves").as_bool() ? ", leaves" : "");
  }
  return text.empty() ? "  no nodes\n" : text;
}

std::string kept_of(const json::object& agent) {
  std::string text;
  const json::value* kept = agent.if_contains("kept");
  for (const json::value& each : kept == nullptr ? json::array() : kept->as_array())
    text += fmt::format("  keeps volume {} until {}\n", std::string(string_at(each.as_object(), {"name"})),
                        std::string(string_at(each.as_object(), {"until_at"})));
  return text;
}

std::string evacuations_of(const json::object& agent) {
  std::string text;
  for (const json::value& each : agent.at("evacuations").as_array()) {
    const json::object& one = each.as_object();
    if (one.contains("downtime")) {
      const std::string why = text_at(one, {"downtime", "why"});
      const std::string stage = text_at(one, {"downtime", "stage"});
      text += fmt::format("  {}: {}{}\n", number_at(one, {"downtime", "reboot_s"}) == 0 ? "service" : "reboot",
                          stage == "ready" ? "safe to stop" : stage, why.empty() ? "" : ": " + why);
      continue;
    }
    const std::string begins = std::string(string_at(one, {"begins_at"}));
    const std::string reason = std::string(string_at(one, {"reason"}));
    text += fmt::format("  being evacuated: {}{}{}\n", std::string(string_at(one, {"cause"})),
                        begins.empty() ? "" : " from " + begins, reason.empty() ? "" : ", " + reason);
  }
  return text;
}

std::string gaps_of(const json::object& agent) {
  std::string gaps;
  if (const json::value* list = agent.if_contains("not_enforced")) {
    for (const json::value& gap : list->as_array()) gaps += (gaps.empty() ? "" : ", ") + std::string(gap.as_string());
  }
  const std::string unknown = std::string(string_at(agent, {"limits_unknown"}));
  return (gaps.empty() ? "" : "  not enforced: " + gaps + " (see esaas doctor)\n") +
         (unknown.empty() ? "" : "  its limits are not known: " + unknown + "\n");
}

Result<json::array> list_agents(const Session& session) { return session.list("/v1/agents", 0); }

int print_agents(const Session& session, const std::string& only) {
  const auto agents = list_agents(session);
  if (!agents) return print_error(agents.error());
  if (session.json) {
    session.print_data(*agents);
    return kSuccess;
  }
  bool is_known = only.empty();
  if (is_known && agents->empty()) std::cerr << "esaas: no agent has a node; `esaas capacity` lists all agents\n";
  for (const json::value& each : *agents) {
    const json::object& agent = each.as_object();
    const std::string id = std::string(string_at(agent, {"agent_id"}));
    const std::string host = std::string(string_at(agent, {"hostname"}));
    if (!only.empty() && only != id && only != host) continue;
    is_known = true;
    std::cout << id << " (" << host << ")\n"
              << evacuations_of(agent) << gaps_of(agent) << nodes_of(agent) << kept_of(agent);
  }
  if (is_known) return kSuccess;
  return print_error(
      {.code = ErrorCode::kNotFound, .detail = "no node is placed on agent " + only, .field = {}, .rule = {}});
}

int change_agent(const Session& session, const AgentOptions& options, const std::string& target,
                 const std::string& done) {
  return run_logged_change(session, options.change, "POST", target, {}, done);
}

std::string path_of(const AgentOptions& options, std::string_view verb) {
  return fmt::format("/v1/agents/{}/{}", percent_encode(options.agent), verb);
}

/// What would be refused with --yes is refused without it.
Result<json::object> check_change(const Session& session, const AgentOptions& options, const std::string& target) {
  ChangeOptions asked = options.change;
  asked.dry_run = true;
  return send_change(session, asked, "POST", target, {});
}

void print_preview(const Session& session, const json::object& preview) {
  if (session.json) return;
  for (const std::string& line : dry_run_lines(preview)) std::cout << session.prose(line);
}

int declare_lost(const Session& session, const AgentOptions& options) {
  const std::string target = path_of(options, "lost");
  if (options.confirm) {
    return change_agent(session, options, target,
                        "agent " + options.agent + " is lost: its nodes will be recreated on other agents");
  }
  const auto taken = check_change(session, options, target);
  if (!taken) return print_error(taken.error());
  const int shown = print_agents(session, options.agent);
  if (shown != kSuccess) return shown;
  print_preview(session, *taken);
  std::cerr << "Nothing was changed. With --yes these nodes are recreated on other agents with empty volumes. Data "
               "without a copy on another node is lost, unless the machine comes back: `esaas kept list` then has its "
               "volumes.\n";
  return kSuccess;
}

int declare_node_lost(const Session& session, const AgentOptions& options) {
  const std::string name = options.cluster + "/" + options.node;
  const std::string target =
      fmt::format("/v1/clusters/{}/nodes/{}/lost", percent_encode(options.cluster), percent_encode(options.node));
  if (!options.confirm) {
    const auto taken = check_change(session, options, target);
    if (!taken) return print_error(taken.error());
    if (session.json) session.print_data(*taken);
    print_preview(session, *taken);
    std::cerr << "Nothing was changed. With --yes node " << name
              << " is recreated with an empty volume. Data without a copy on another node is lost.\n";
    return kSuccess;
  }
  return change_agent(session, options, target, "node " + name + " is lost: it will be recreated with an empty volume");
}

int reboot(const Session& session, const AgentOptions& options) {
  const auto deadline = parse_in(Unit::kSeconds, options.deadline);
  if (!deadline) return print_error(deadline.error());
  const json::object body{{"deadline_s", *deadline}, {"manual_return", options.manual_return}};
  if (!options.change.wait || options.change.dry_run) {
    return run_logged_change(
        session, options.change, "POST", path_of(options, "reboot"), body,
        "agent " + options.agent + " is being prepared; before you stop it: esaas agent wait " + options.agent);
  }
  const auto accepted = send_change(session, options.change, "POST", path_of(options, "reboot"), body);
  return accepted ? wait_for_agent(session, options.agent, options.change.timeout_s) : print_error(accepted.error());
}

Options add(CLI::App& parent, const std::string& name, const std::string& what, Session& session, Action& action,
            int (*run)(const Session&, const AgentOptions&)) {
  const auto options = std::make_shared<AgentOptions>();
  auto* command = parent.add_subcommand(name, what);
  command->add_option("agent", options->agent, "Agent id or host name, as `esaas agent list` shows them")->required();
  if (name == "reboot") {
    command->add_option("--deadline", options->deadline, "How long its nodes wait before they are replaced")
        ->transform(in_unit(Unit::kSeconds))
        ->capture_default_str();
    command->add_flag("--manual-return", options->manual_return, "It is back only with `esaas agent return`");
    add_change_options(*command, options->change);
    command->remove_option(command->get_option("--if-match"));
    command->get_option("--wait")->description("Wait until it is safe to stop");
  } else if (name == "wait") {
    command->add_option("--timeout", options->change.timeout_s, "How long to wait; 0: for ever")->capture_default_str();
  } else {
    command->add_option("--reason", options->change.reason, "Reason for the change, kept in the audit log");
  }
  if (name == "evacuate")
    command->add_flag("--dry-run,-n", options->change.dry_run,
                      "Show where its nodes would go, without changing anything");
  if (name == "lost")
    command->add_flag("--yes,-y,--confirm", options->confirm,
                      "Confirm that the machine, or its data, never comes back");
  command->callback(
      [options, run, &session, &action] { action = [options, run, &session] { return run(session, *options); }; });
  return options;
}

}  // namespace

void add_agent_commands(CLI::App& app, Session& session, Action& action) {
  auto* agent =
      app.add_subcommand("agent", "List agents, evacuate or reboot them, return them to use, or give them up");
  agent->require_subcommand(1);
  agent->add_subcommand("list", "List agents with their nodes and evacuations")->callback([&session, &action] {
    action = [&session] { return print_agents(session, ""); };
  });
  add(*agent, "evacuate", "Move all nodes to other agents and place no new ones there", session, action,
      [](const Session& of, const AgentOptions& options) {
        return change_agent(of, options, path_of(options, "evacuate"),
                            "agent " + options.agent + " is being evacuated");
      });
  add(*agent, "reboot", "Stop its nodes safely for a short reboot, without moving their data", session, action,
      &reboot);
  add(*agent, "wait", "Wait until a reboot or a campaign has made it safe to stop", session, action,
      [](const Session& of, const AgentOptions& options) {
        return wait_for_agent(of, options.agent, options.change.timeout_s);
      });
  add(*agent, "return", "Use an agent again after an evacuation, a reboot or a service", session, action,
      [](const Session& of, const AgentOptions& options) {
        return change_agent(of, options, path_of(options, "return"), "agent " + options.agent + " is back in use");
      });
  add(*agent, "lost", "Give up a machine that never comes back; without --yes, only show what is lost", session, action,
      &declare_lost);
}

void add_node_lost_command(CLI::App& cluster, Session& session, Action& action) {
  const auto options = std::make_shared<AgentOptions>();
  auto* command = cluster.add_subcommand("node-lost", "Give up the data of one node whose disk or machine is lost");
  command->add_option("cluster", options->cluster, "The cluster")->required();
  command->add_option("node", options->node, "As `esaas cluster show --nodes` shows it")->required();
  command->add_option("--reason", options->change.reason, "Reason for the change, kept in the audit log");
  command->add_flag("--yes,-y,--confirm", options->confirm, "Confirm that the node's data never comes back");
  command->callback(
      [options, &session, &action] { action = [options, &session] { return declare_node_lost(session, *options); }; });
}

}  // namespace esaas::api::cli
