// esaas cluster adopt, and esaas cluster old-node

#include <fmt/format.h>

#include <iostream>
#include <memory>

#include "api/cli/commands.h"
#include "core/base/json_reading.h"
#include "core/base/units.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct AdoptOptions {
  std::string cluster, url, tenant, platform, node;
  bool despite_obstacles = false;
  ChangeOptions change;
};

void print_list(const Session& session, const char* heading, const json::array& sentences) {
  if (sentences.empty()) return;
  std::cout << heading << "\n";
  for (const json::value& sentence : sentences) std::cout << session.prose("  " + text_at(sentence));
}

void print_proposal(const Session& session, const json::object& proposal) {
  std::cout << session.prose(fmt::format(
      "Cluster {} runs {}. A move copies {} and takes about {}.", text_at(proposal, {"origin", "cluster_name"}),
      text_at(proposal, {"spec", "version"}), bytes_text(static_cast<std::uint64_t>(number_at(proposal, {"bytes"}))),
      to_text(std::chrono::minutes{number_at(proposal, {"seconds"}) / 60})));
  std::cout << session.text_of(array_at(proposal, {"spec", "node_groups"}), {{"GROUP", "name"},
                                                                             {"ROLES", "roles"},
                                                                             {"NODES", "count"},
                                                                             {"CPUS_MILLI", "resources.cpus_milli"},
                                                                             {"MEM_MIB", "resources.mem_mib"},
                                                                             {"DISK_MIB", "resources.disk_mib"}});
  json::array carried;
  for (const json::value& plugin : array_at(proposal, {"spec", "plugins"}))
    carried.emplace_back("plugin " + text_at(plugin, {"name"}));
  for (const json::value& group : array_at(proposal, {"spec", "node_groups"})) {
    for (const json::value& one : array_at(group, {"settings"}))
      carried.emplace_back(
          fmt::format("{}: {}={}", text_at(group, {"name"}), text_at(one, {"key"}), text_at(one, {"value"})));
  }
  print_list(session, "new nodes get", carried);
  print_list(session, "obstacles", array_at(proposal, {"obstacles"}));
  print_list(session, "on the old nodes", array_at(proposal, {"owner_changes"}));
  print_list(session, "notes", array_at(proposal, {"notes"}));
}

/// A proposal is prose around a table, which CSV cannot hold.
Session without_format(Session session) {
  if (session.output != "csv") return session;
  session.output.clear();
  session.use = std::make_shared<Session::Use>();
  return session;
}

int adopt(const Session& session, const AdoptOptions& options) {
  auto proposal = session.get(with_query("/v1/adoption", {{"from", options.url}, {"tenant", options.tenant}}));
  if (!proposal) return print_error(proposal.error());
  json::object body{{"name", options.cluster}, {"origin", proposal->at("origin")}, {"spec", proposal->at("spec")}};
  if (!options.tenant.empty()) body["tenant"] = options.tenant;
  if (!options.platform.empty()) body["spec"].as_object()["platform"] = options.platform;
  const bool is_refused =
      !array_at(*proposal, {"obstacles"}).empty() && !options.despite_obstacles && !options.change.dry_run;
  if (session.json && options.change.dry_run) {
    if (const auto preview = send_change(session, options.change, "POST", "/v1/clusters", body))
      (*proposal)["preview"] = *preview;
    session.print_data(*proposal);
    return kSuccess;
  }
  if (!session.json) print_proposal(without_format(session), *proposal);
  if (!is_refused) return run_change(session, options.change, "POST", "/v1/clusters", body);
  std::cerr
      << "esaas: nothing was adopted: remove the obstacles, or watch the cluster meanwhile with --despite-obstacles\n";
  return kRefused;
}

std::string old_nodes_path(const AdoptOptions& options) { return cluster_path(options.cluster, "/old-nodes"); }

int wait_until_safe(const Session& session, const AdoptOptions& options) {
  const auto look = [&]() -> Result<std::optional<int>> {
    ESAAS_TRY(const json::object nodes, session.get(old_nodes_path(options)));
    bool is_any_left = false;
    for (const json::value& node : array_at(nodes, {"items"})) {
      const std::string_view status = string_at(node, {"status"});
      if (options.node.empty() ? status == "gone" : string_at(node, {"name"}) != options.node) continue;
      is_any_left = true;
      if (status != "safe_to_stop" && status != "gone") continue;
      session.print_outcome(node, text_at(node, {"name"}));
      return kSuccess;
    }
    if (is_any_left) return std::nullopt;
    return fail(ErrorCode::kNotFound,
                "cluster " + options.cluster + " has no old node " + (options.node.empty() ? "left" : options.node));
  };
  return look_until(
      options.change.timeout_s == 0 ? std::nullopt : std::optional(std::chrono::seconds{options.change.timeout_s}),
      "no old node is safe to stop yet", look);
}

void add_old_node_commands(CLI::App& cluster, const Session& session, Action& action) {
  const auto options = std::make_shared<AdoptOptions>();
  options->change.timeout_s = 0;
  auto* parent =
      cluster.add_subcommand("old-node", "Follow the nodes of an adopted cluster that you run")->require_subcommand(1);
  const auto add = [&](const char* name, const char* help, int (*run)(const Session&, const AdoptOptions&)) {
    auto* command = parent->add_subcommand(name, help);
    command->add_option("cluster", options->cluster, "The cluster's name")->required();
    return command->callback(
        [options, run, &session, &action] { action = [options, run, &session] { return run(session, *options); }; });
  };
  add("list", "List them, and whether each is safe to stop", [](const Session& one, const AdoptOptions& given) {
    const auto all = one.get(old_nodes_path(given));
    if (!all) return print_error(all.error());
    return one.print_items(array_at(*all, {"items"}),
                           {{"NODE", "name"}, {"GROUP", "group"}, {"ADDRESS", "address"}, {"STATUS", "status"}});
  });
  auto* wait = add("wait", "Wait until one is safe to stop, and print its name", wait_until_safe);
  wait->add_option("node", options->node, "Only this one");
  wait->add_option("--timeout", options->change.timeout_s, "Give up after this long");
  auto* disabled =
      add("disabled", "Say that one has stopped and will not start again",
          [](const Session& one, const AdoptOptions& given) {
            return run_logged_change(one, given.change, "POST",
                                     old_nodes_path(given) + "/" + percent_encode(given.node) + "/disabled", {},
                                     "old node " + given.node + " is gone");
          });
  disabled->add_option("node", options->node, "The node's name")->required();
  disabled->add_option("--reason", options->change.reason, "Reason for the change, kept in the audit log");
}

}  // namespace

void warn_of_obstacles(const Session& session, const json::object& cluster) {
  const auto proposal =
      session.get(with_query("/v1/adoption", {{"from", text_at(cluster, {"outside", "origin", "url"})},
                                              {"tenant", text_at(cluster, {"tenant"})}}));
  if (!proposal) {
    std::cerr << session.prose("esaas: obstacles are not known: " + proposal.error().detail);
    return;
  }
  for (const json::value& obstacle : array_at(*proposal, {"obstacles"}))
    std::cerr << session.prose("esaas: obstacle: " + text_at(obstacle));
}

void add_adopt_commands(CLI::App& cluster, const Session& session, Action& action) {
  const auto options = std::make_shared<AdoptOptions>();
  auto* command =
      cluster.add_subcommand("adopt", "Watch a cluster that runs outside ESaaS; cluster move then takes it over");
  command->add_option("cluster", options->cluster, "Its name in ESaaS")->required();
  command->add_option("--from", options->url, "The URL of one of its nodes, as an administrator has allowed it")
      ->required();
  command->add_option("--tenant", options->tenant, "Who owns it; default: the token's tenant");
  command->add_option("--platform", options->platform, "Where its proxies run; default: the default platform");
  command->add_flag("--despite-obstacles", options->despite_obstacles, "Watch it although a move would meet obstacles");
  add_change_options(*command, options->change);
  command->callback(
      [options, &session, &action] { action = [options, &session] { return adopt(session, *options); }; });
  add_old_node_commands(cluster, session, action);
}

}  // namespace esaas::api::cli
