// Bamboo, Kibana, es2graphite and Logstash as companions.

#include <re2/re2.h>
#include <boost/json/array.hpp>

#include <algorithm>

#include "api/marathon/mapping.h"
#include "core/base/proto_json.h"
#include "core/commands/validate.h"
#include "core/model/capabilities.h"

namespace esaas::marathon {
namespace {

namespace json = boost::json;

/// Adds the request, with the size and placement of the app. The body stays valid until the next one is added.
json::object& add_request(const Mapping& mapping, const std::string& name, std::uint32_t count_max) {
  const model::NodeGroup group = mapping.group(name, count_max);
  mapping.maps("app", "companion " + group.name() + ", " + size_text(group));
  mapping.finish();
  const json::object all = to_json(group);
  CompanionRequest request{group.name(), "PUT", "/companions/" + group.name(), {}};
  request.body["resources"] = all.at("resources");
  if (name == command::kProxyGroup) request.path = "/proxies";
  if (name == command::kKibanaGroup) {
    request.method = "POST";
    request.path = "/kibana";
  } else {
    for (const char* key : {"count", "constraints"}) request.body[key] = all.at(key);
  }
  return mapping.proposal.companions.emplace_back(std::move(request)).body;
}

bool has_companion(const Mapping& mapping, std::string_view name) {
  return std::ranges::count(mapping.proposal.companions, name, &CompanionRequest::group) != 0;
}

void set_parameter(const Mapping& mapping, json::object& body, const std::string& key, const std::string& value) {
  body["parameters"].emplace_array().push_back(json::object{{"key", key}, {"value", value}});
  mapping.maps(key + " " + value, "parameter of the companion");
}

void map_proxy(const Mapping& mapping) {
  if (has_companion(mapping, command::kProxyGroup)) return mapping.drops("app", "a cluster has one group of proxies");
  add_request(mapping, "proxy", command::kCompanionsMax);
  mapping.drops("HAProxy's rules", "are not in the export; restrict access with `esaas cluster proxy set`");
}

void map_kibana(Mapping& mapping) {
  if (has_companion(mapping, command::kKibanaGroup)) return mapping.drops("app", "a cluster has one Kibana");
  if (!mapping.program.app.constraints.empty()) mapping.drops("constraints", "Kibana takes none");
  mapping.program.app.constraints.clear();
  add_request(mapping, "kibana", 1);
}

void map_graphite(Mapping& mapping) {
  Program& program = mapping.program;
  std::string host = program.find(R"(\s(?:-g|--graphite-host)[ =](\S+))", "(GRAPHITE|CARBON)_(HOST|SERVER|ADDRESS)");
  std::string port = program.find(R"(\s(?:-o|--graphite-port)[ =](\d+))", "(GRAPHITE|CARBON)_PORT");
  if (host.empty())
    return mapping.drops("app", "Graphite's address is not in the export: add GRAPHITE_HOST to its env");
  RE2::FullMatch(std::string(host), R"((.+):(\d+))", &host, &port);
  if (port == "2004") mapping.drops("port 2004", "is Carbon's port for pickle; the bridge sends plain text, to 2003");
  if (port.empty() || port == "2004") port = "2003";
  json::object& body = add_request(mapping, "graphite", 1);
  body["kind"] = "graphite";
  set_parameter(mapping, body, "address", host + ":" + port);
  mapping.drops("metric names", "the bridge has its own, so dashboards need new paths");
}

void map_indexer(Mapping& mapping) {
  Program& program = mapping.program;
  const std::string listed = program.find(R"(\btopic(?:s|_id)\s*=>\s*(\[[^\]]*\]|[^\s}]+))", "(KAFKA_)?TOPIC(S|_ID)?");
  const std::string group =
      program.find(R"(\bgroup_id\s*=>\s*["']?([^\s"'}]+))", "(KAFKA_|CONSUMER_)GROUP(_ID)?|GROUP_ID");
  const std::string index = program.find(R"(\bindex\s*=>\s*["']?([^\s"']+))", "(ES_|ELASTICSEARCH_)?INDEX");
  json::array topics;
  re2::StringPiece rest(listed);
  for (std::string topic; RE2::FindAndConsume(&rest, R"(([\w.-]+))", &topic);) {
    topics.emplace_back(topic);
    mapping.maps("topic " + topic, "input of the companion");
  }
  if (topics.empty())
    return mapping.drops("app",
                         "no Kafka topic is in the export: add KAFKA_TOPICS, KAFKA_GROUP and ES_INDEX to its env");
  json::object& body = add_request(mapping, "indexer", command::kCompanionsMax);
  body["kind"] = "indexer";
  body["kafka"] = json::object{{"topics", std::move(topics)}, {"group", group.empty() ? "logstash" : group}};
  mapping.maps("consumer group " + (group.empty() ? "logstash (Logstash's default)" : group), "input of the companion");
  std::string fixed;
  RE2::PartialMatch(index, "^([a-z0-9](?:[a-z0-9._-]*[a-z0-9])?)", &fixed);
  if (fixed != index) mapping.drops("index " + index, "the companion writes to one index or alias, not to a pattern");
  if (fixed.empty()) {
    mapping.drops("index", "has no fixed name in the export, so the default applies; or add ES_INDEX to its env");
  } else {
    set_parameter(mapping, body, "index", fixed);
  }
  mapping.drops("filters, codecs, other inputs and outputs", "need a companion kind with a template of your own");
  if (!program.find(R"(\b(zk_connect|topic_id)\b)", "ZK_CONNECT").empty())
    mapping.drops("offsets in ZooKeeper", "the new indexers read only offsets that are committed to Kafka");
}

}  // namespace

void map_companion(Mapping mapping) {
  const Proposal& proposal = mapping.proposal;
  if (proposal.create.spec().node_groups_size() + std::ssize(proposal.companions) >= command::kNodeGroupsMax)
    return mapping.drops("app", "a cluster has at most " + std::to_string(command::kNodeGroupsMax) + " groups");
  switch (mapping.program.kind) {
    case Kind::kProxy: return map_proxy(mapping);
    case Kind::kKibana: return map_kibana(mapping);
    case Kind::kGraphite: return map_graphite(mapping);
    case Kind::kIndexer: return map_indexer(mapping);
    case Kind::kElasticsearch:
    case Kind::kScheduler:
    case Kind::kUnknown: return;
  }
}

}  // namespace esaas::marathon
