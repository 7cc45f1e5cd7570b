#include "api/cli/clusters/node_table.h"

#include "core/model/platforms.h"

namespace esaas::api::cli {
namespace {

/// One word for what the task's state, its membership and its removal come to.
std::string status_of(const boost::json::object& node) {
  std::string state = cell(node, "task.state");
  const bool has_joined = cell(node, "task.joined") == "true";
  if (cell(node, "removing") == "true") return "leaving";
  if (node.contains("restart")) return "restarting";
  if (node.contains("failure") && !has_joined) return "failed";
  if (!node.contains("place")) return "waiting";
  if (state == "-" || state == "intended" || state == "staging" || (state == "running" && !has_joined))
    return "starting";
  return state == "killed" || state == "finished" ? "stopped" : state;
}

/// A Pod's machine is no address of it.
bool is_pod(const boost::json::object& node) {
  return model::platform_kind_at(cell(node, "place.agent_id")).isolates_tasks;
}

}  // namespace

int print_nodes(const Session& session, const std::string& target, std::vector<Column> columns) {
  auto nodes = session.list(target, 0);
  if (!nodes || session.json) return session.print_items(nodes, columns);
  for (boost::json::value& value : *nodes) {
    boost::json::object& node = value.as_object();
    if (is_pod(node)) node.at("place").as_object()["hostname"] = cell(node, "place.address");
  }
  if (!session.terminal()) return session.print_items(nodes, columns);
  for (boost::json::value& value : *nodes) {
    boost::json::object& node = value.as_object();
    node["status"] = status_of(node);
    if (node.contains("place")) node["address"] = cell(node, "place.hostname") + ":" + cell(node, "place.http_port");
  }
  columns.insert(columns.end(), {{"STATUS", "status"},
                                 {"ADDRESS", "address"},
                                 {"RESTARTS", "restarts"},
                                 {"HEAP", "usage.heap_ratio"},
                                 {"DISK", "usage.disk_ratio"},
                                 {"CPU", "usage.cpu_ratio"},
                                 {"STARTED", "task.launched_at"}});
  return session.print_items(nodes, columns);
}

}  // namespace esaas::api::cli
