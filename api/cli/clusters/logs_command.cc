// esaas cluster logs ...

#include <boost/json/array.hpp>

#include <algorithm>
#include <cstdint>
#include <iostream>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "api/cli/commands.h"
#include "core/base/json_reading.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct LogOptions {
  std::string cluster, node, task;
  std::uint32_t lines = 100;
  bool all = false;
  bool previous = false;
};

std::string node_path(const LogOptions& options, const std::string& node) {
  return with_query(
      cluster_path(options.cluster, "/nodes/" + percent_encode(node) + "/log"),
      {{"lines", std::to_string(options.lines)}, {"task", options.task}, {"previous", options.previous ? "true" : ""}});
}

/// As tail prints several files.
void print_file(const json::object& log, std::string_view name) {
  const auto* lines = log.if_contains(name);
  if (lines == nullptr || !lines->is_array() || lines->get_array().empty()) return;
  std::cout << "==> " << cell(log, "node") << " " << name << " <==\n";
  for (const auto& line : lines->get_array()) {
    if (line.is_string()) std::cout << std::string_view(line.get_string()) << "\n";
  }
}

int print_node(const Session& session, const LogOptions& options, const std::string& node) {
  const auto log = session.get(node_path(options, node));
  if (!log) return print_error(log.error());
  if (session.json) {
    session.print_data(*log);
    return kSuccess;
  }
  print_file(*log, "stderr");
  print_file(*log, "stdout");
  if (log->contains("failure")) std::cout << "failed: " << cell(*log, "failure.why") << "\n";
  return kSuccess;
}

/// Nodes of the cluster, and those that only try a configuration.
std::vector<json::object> nodes_of(const json::object& cluster) {
  std::vector<json::object> nodes;
  const auto add = [&nodes](const json::value* list, bool is_rehearsal) {
    if (list == nullptr || !list->is_array()) return;
    for (const auto& item : list->get_array()) {
      if (!item.is_object()) continue;
      const json::object& one = item.get_object();
      const auto* node = is_rehearsal ? one.if_contains("node") : &item;
      if (node != nullptr && node->is_object()) nodes.push_back(node->get_object());
    }
  };
  add(cluster.if_contains("nodes"), false);
  add(cluster.if_contains("rehearsals"), true);
  return nodes;
}

void print_failure(const json::object& node) {
  std::cout << cell(node, "name") << " failed at " << cell(node, "failure.failed_at") << ": "
            << cell(node, "failure.why") << "\n";
  for (const auto& line : array_at(node.at("failure").as_object(), {"lines"})) {
    if (line.is_string()) std::cout << "  " << std::string_view(line.get_string()) << "\n";
  }
}

int print_cluster(const Session& session, const LogOptions& options) {
  const auto cluster = session.get(cluster_path(options.cluster));
  if (!cluster) return print_error(cluster.error());
  json::array failed;
  int outcome = kSuccess;
  for (const json::object& node : nodes_of(*cluster)) {
    if (options.all) {
      if (node.contains("task")) outcome = std::max(outcome, print_node(session, options, cell(node, "name")));
    } else if (node.contains("failure")) {
      failed.push_back(json::object{{"node", node.at("name")}, {"failure", node.at("failure")}});
      if (!session.json) print_failure(node);
    }
  }
  if (options.all) return outcome;
  if (session.json) {
    session.print_data(json::object{{"items", std::move(failed)}});
  } else if (failed.empty()) {
    std::cout << session.prose("No node has failed at its last start. The log of a node: esaas cluster logs " +
                               options.cluster + " NODE");
    std::cerr << "Earlier crashes: esaas cluster timeline " << options.cluster << " --kind crash\n";
  }
  return outcome;
}

}  // namespace

void add_logs_command(CLI::App& cluster, Session& session, Action& action) {
  auto options = std::make_shared<LogOptions>();
  auto* logs = cluster.add_subcommand("logs", "Show the last errors of failed nodes, or the log of one node");
  logs->add_option("cluster", options->cluster, "The cluster's name")->required();
  auto* node = logs->add_option("node", options->node, "The node's name, such as data-0");
  auto* previous =
      logs->add_flag("--previous,-p", options->previous, "The log of the node's process before the present one")
          ->needs(node);
  logs->add_option("--task", options->task,
                   "The log of this earlier process, as `esaas cluster timeline -o wide` names it")
      ->needs(node)
      ->excludes(previous);
  logs->add_option("--lines", options->lines, "Number of lines from stdout and stderr")
      ->check(CLI::Range(1, 5000))
      ->capture_default_str();
  logs->add_flag("--all", options->all, "Show the logs of all nodes");
  logs->callback([logs, options, &session, &action] {
    if (options->all && !options->node.empty()) session.no_effect("--all", "with a node");
    if (logs->count("--lines") > 0 && !options->all && options->node.empty())
      session.no_effect("--lines", "without a node or --all");
    action = [options, &session] {
      return options->node.empty() ? print_cluster(session, *options) : print_node(session, *options, options->node);
    };
  });
}

}  // namespace esaas::api::cli
