#pragma once
// Who is connected to a cluster's nodes, as far as they tell. Pure, thread-safe.

#include <cstdint>
#include <set>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/base/time.h"

namespace esaas::es {

inline constexpr char kHttpClientsPath[] =
    "/_nodes/stats/http?filter_path=_nodes.failed,nodes.*.timestamp,nodes.*.http.current_open,"
    "nodes.*.http.total_opened,nodes.*.http.clients.remote_address,nodes.*.http.clients.agent,"
    "nodes.*.http.clients.last_uri,nodes.*.http.clients.closed_time_millis,nodes.*.http.clients.x_forwarded_for";
/// Before Elasticsearch 6 the answer has no nodes.
inline constexpr char kUsagePath[] = "/_nodes/usage";

/// Of all nodes together. The numbers include the connections of ESaaS and its tasks.
struct HttpClients {
  std::int64_t nodes = 0;
  std::int64_t open = 0;
  std::int64_t opened = 0;  ///< since the nodes started
  bool has_names = false;   ///< from Elasticsearch 7.13 on
  /// The first ten that are neither the controller nor a proxy, as "ADDRESS (AGENT)".
  std::set<std::string> names = {};
};

/// A closed connection is named if it was open `within` the time before the answer. Those from `own_hosts` are not.
Result<HttpClients> parse_http_clients(std::string_view body, Duration within, const std::set<std::string>& own_hosts);
/// Adds a name unless there are ten.
void add_client_name(std::set<std::string>& names, std::string name);

/// Requests to write documents since the nodes started, refused ones too. -1 if the engine does not count them.
Result<std::int64_t> parse_write_requests(std::string_view body);

}  // namespace esaas::es
