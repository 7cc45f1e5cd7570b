#include "reconcilers/engines/rest/http_clients.h"

#include <algorithm>

#include "reconcilers/engines/launch/node_files.h"
#include "reconcilers/engines/launch/secured.h"
#include "reconcilers/engines/rest/json_reading.h"

namespace esaas::es {
namespace {

constexpr std::size_t kClientNamesMax = 10;
constexpr std::size_t kUserAgentBytesMax = 60;

Result<boost::json::value> parse_of_all_nodes(std::string_view body) {
  ESAAS_TRY(boost::json::value answer, parse_object(body));
  if (number_at(answer, {"_nodes", "failed"}) > 0)
    return fail(ErrorCode::kUnavailable, "not all nodes listed their clients");
  return answer;
}

/// The controller, a proxy or its health check, or a node that fetches its files.
bool is_own_client(const boost::json::value& client) {
  const std::string_view agent = string_at(client, {"agent"});
  const std::string_view uri = string_at(client, {"last_uri"});
  if (agent == kControllerName || !string_at(client, {"x_forwarded_for"}).empty()) return true;
  if (agent.empty() && (uri.empty() || uri == "/" || uri == kSecurityHealthPath)) return true;
  return (uri.starts_with("/_template/") || uri.starts_with("/_component_template/")) && uri.contains(kNodeFilesPrefix);
}

std::string host_of_client(const boost::json::value& client) {
  std::string host(string_at(client, {"remote_address"}));
  host.resize(std::min(host.size(), host.rfind(':')));
  std::erase_if(host, [](char c) { return c == '[' || c == ']' || c == '/'; });
  return host;
}

std::string name_of_client(const boost::json::value& client) {
  std::string name = host_of_client(client);
  if (const std::string_view agent = string_at(client, {"agent"}); !agent.empty())
    name += " (" + std::string(agent.substr(0, kUserAgentBytesMax)) + ")";
  // The client has chosen the text, and it goes to the log and to terminals.
  std::ranges::replace_if(name, [](char c) { return c < ' ' || c > '~'; }, '?');
  return name;
}

bool is_write_action(std::string_view action) {
  if (action.starts_with("document_"))
    return action.contains("_index") || action.contains("_create") || action.contains("_update") ||
           action.contains("_delete");
  return action.contains("bulk_action") || action.ends_with("_by_query_action") || action == "reindex_action";
}

}  // namespace

void add_client_name(std::set<std::string>& names, std::string name) {
  if (names.size() < kClientNamesMax) names.insert(std::move(name));
}

Result<HttpClients> parse_http_clients(std::string_view body, Duration within, const std::set<std::string>& own_hosts) {
  ESAAS_TRY(const boost::json::value answer, parse_of_all_nodes(body));
  HttpClients all;
  for (const auto& entry : object_at(answer, {"nodes"})) {
    const boost::json::value& node = entry.value();
    ++all.nodes;
    all.open += number_at(node, {"http", "current_open"});
    all.opened += number_at(node, {"http", "total_opened"});
    const std::int64_t since_ms = number_at(node, {"timestamp"}) - within / std::chrono::milliseconds{1};
    for (const boost::json::value& client : array_at(node, {"http", "clients"})) {
      all.has_names = true;
      if (number_at(client, {"closed_time_millis"}, since_ms) < since_ms) continue;
      if (!is_own_client(client) && !own_hosts.contains(host_of_client(client)))
        add_client_name(all.names, name_of_client(client));
    }
  }
  if (all.nodes == 0) return bad("it has no nodes");
  return all;
}

Result<std::int64_t> parse_write_requests(std::string_view body) {
  ESAAS_TRY(const boost::json::value answer, parse_of_all_nodes(body));
  std::int64_t count = -1;
  for (const auto& node : object_at(answer, {"nodes"})) {
    const boost::json::object* actions = json_at(node.value(), {"rest_actions"}).if_object();
    if (actions == nullptr) continue;
    count = std::max<std::int64_t>(count, 0);
    for (const auto& action : *actions) count += is_write_action(action.key()) ? number_at(action.value(), {}) : 0;
  }
  return count;
}

}  // namespace esaas::es
