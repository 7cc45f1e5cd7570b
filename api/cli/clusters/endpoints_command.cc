// esaas cluster endpoints|connection

#include <iostream>
#include <set>

#include "api/cli/clusters/patch.h"
#include "core/base/text.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

std::string connection_text(const std::string& name, const json::object& connection) {
  std::string text = "URL        " + text_at(connection, {"url"}) + "\n";
  if (!is_true(connection, {"is_lasting"})) text += "           It ends when this proxy moves to another machine.\n";
  for (const json::value& url : array_at(connection, {"other_urls"})) text += "Also       " + text_at(url) + "\n";
  for (const auto& [label, member] : {std::pair<const char*, const char*>("Kibana     ", "kibana_url"),
                                      {"Service    ", "service_url"},
                                      {"Transport  ", "transport"}}) {
    if (connection.contains(member)) text += label + text_at(connection, {member}) + "\n";
  }
  if (connection.contains("ca_certificate"))
    text += "Authority  esaas cluster show " + name + " --ca > " + name + "-ca.pem\n";
  if (string_at(connection, {"snippets", "curl"}).contains("ES_PASSWORD"))
    text += "Password   The code reads it from the environment variable ES_PASSWORD.\n";
  for (const char* language : {"curl", "Python", "Java"}) {
    text.append("\n").append(language).append(":\n").append(text_at(connection, {"snippets", lower_case(language)}));
  }
  return text;
}

int print_connection(const Session& session, const Patch& given) {
  const auto connection = session.get(cluster_path(given.cluster, "/connection"));
  if (!connection) return print_error(connection.error());
  if (connection->empty()) {
    return print_error(
        fail(ErrorCode::kConflict, "the cluster has no address yet: esaas cluster proxy set " + given.cluster).error());
  }
  if (session.json) {
    session.print_data(*connection);
  } else {
    std::cout << connection_text(given.cluster, *connection);
  }
  return kSuccess;
}

/// Of the nodes of Elasticsearch.
json::array node_endpoints(const json::object& cluster) {
  std::set<std::string> groups;
  for (const json::value& group : cluster.at("spec").at("node_groups").as_array()) {
    const std::string roles = cell(group.as_object(), "roles");
    if (roles != "kibana" && roles != "companion" && roles != "proxy") groups.insert(cell(group.as_object(), "name"));
  }
  json::array items;
  for (const json::value& value : cluster.at("nodes").as_array()) {
    const json::object& node = value.as_object();
    if (!groups.contains(cell(node, "group")) || !node.contains("place")) continue;
    std::string host = cell(node, cell(node, "place.address") == "-" ? "place.hostname" : "place.address");
    if (host.contains(':')) host = "[" + host + "]";
    const std::string scheme = cell(cluster, "spec.security") == "true" ? "https://" : "http://";
    items.push_back(json::object{{"node", cell(node, "name")},
                                 {"url", scheme + host + ":" + cell(node, "place.http_port")},
                                 {"serves", cell(node, "task.joined") == "true"}});
  }
  return items;
}

int print_endpoints(const Session& session, const Patch& given) {
  const std::string& name = given.cluster;
  const auto cluster = session.get(cluster_path(name));
  if (!cluster) return print_error(cluster.error());
  json::array items = cluster->at("endpoints").as_array();
  if (items.empty() && !session.json) {
    items = node_endpoints(*cluster);
    if (!items.empty())
      std::cerr << session.prose("These addresses change when nodes move. For stable ones: esaas cluster proxy set " +
                                 name);
  }
  std::string former;
  for (const json::value& item : items) {
    if (item.as_object().contains("former")) former += (former.empty() ? "" : ", ") + cell(item.as_object(), "node");
  }
  if (!former.empty() && !session.json) {
    std::cerr << session.prose("On the former platform: " + former + ". Move their clients to the others, then: " +
                               "esaas cluster move " + name + " --release-proxies");
  }
  // An older server has no such route, and none answers it for the past.
  const json::object connection = session.json || !session.at.empty()
                                      ? json::object()
                                      : session.get(cluster_path(name, "/connection")).value_or(json::object());
  if (is_true(connection, {"is_lasting"}) && connection.at("url") != json_at(connection, {"service_url"})) {
    json::object first{{"node", "gateways"}};
    for (const char* member : {"url", "kibana_url", "serves"}) {
      if (connection.contains(member)) first[member] = connection.at(member);
    }
    json::array rows;
    rows.push_back(first);
    first.erase("kibana_url");
    for (const json::value& url : array_at(connection, {"other_urls"})) {
      first["url"] = url;
      rows.push_back(first);
    }
    items.insert(items.begin(), rows.begin(), rows.end());
  }
  const int code =
      session.print_items(items, {{"NODE", "node"}, {"URL", "url"}, {"KIBANA", "kibana_url"}, {"SERVES", "serves"}});
  if (session.terminal() && !connection.empty()) std::cout << '\n' << connection_text(name, connection);
  return code;
}

}  // namespace

void add_endpoints_command(CLI::App& cluster, const Session& session, Action& action) {
  add_cluster_read(cluster, session, action, "endpoints", "List the addresses at which clients reach the cluster",
                   print_endpoints);
  add_cluster_read(cluster, session, action, "connection", "Show the URL for applications, with code to paste",
                   print_connection);
}

}  // namespace esaas::api::cli
