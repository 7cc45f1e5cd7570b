#include "api/routes/present.h"

#include "api/routes/clusters/endpoints.h"
#include "core/base/proto_json.h"
#include "core/events/event.pb.h"
#include "core/events/event_kind.h"
#include "core/model/rule_names.h"
#include "core/state/fleet_state.h"
#include "core/state/launch_inputs.h"
#include "core/state/outside.h"
#include "reconcilers/fleet/reports/conditions.h"
#include "reconcilers/fleet/reports/hold_conditions.h"
#include "store/views/user_names.h"

namespace esaas::api {
namespace json = boost::json;

constexpr std::array<std::string_view, 6> kBookkeeping{"next_ordinals", "restart_seqs",         "followers",
                                                       "timers",        "joined_state_version", "unhealthy_indices"};

bool is_bookkeeping(std::string_view path) {
  return std::ranges::count(kBookkeeping, path.substr(0, path.find('.'))) > 0;
}

json::object present(const state::Cluster& cluster) {
  auto object = esaas::to_json(cluster);
  for (const std::string_view member : kBookkeeping) object.erase(member);
  if (cluster.has_health()) object["health"].as_object()["status"] = health_name(cluster);
  // Clients pick "the data group" from this list.
  for (int i = cluster.spec().node_groups_size(); i-- > 0;) {
    const model::NodeGroup& group = cluster.spec().node_groups(i);
    if (!group.removed() || std::ranges::count(cluster.nodes(), group.name(), &state::Node::group) > 0) continue;
    json::array& groups = object["spec"].at("node_groups").as_array();
    groups.erase(groups.begin() + i);
  }
  if (state::has_way_back(cluster)) object["has_way_back"] = true;
  object["status"] = reports::status_of(cluster);
  object["endpoints"] = endpoints_of(cluster);
  return object;
}

std::string_view phase_name(const state::Cluster& cluster) {
  if (cluster.phase() == state::CLUSTER_PHASE_SUSPENDED) return cluster.has_deleted() ? "deleted" : "suspended";
  return cluster.phase() == state::CLUSTER_PHASE_DELETING ? "deleting" : "running";
}

std::string_view health_name(const state::Cluster& cluster) {
  if (cluster.phase() == state::CLUSTER_PHASE_SUSPENDED) return "unknown";  // the state has the last that was seen
  switch (cluster.health().status()) {
    case model::HEALTH_STATUS_GREEN: return "green";
    case model::HEALTH_STATUS_YELLOW: return "yellow";
    case model::HEALTH_STATUS_RED: return "red";
    default: return "unknown";
  }
}

json::object present_briefly(const state::Cluster& cluster) {
  json::object summary{{"name", cluster.name()},
                       {"tenant", cluster.tenant()},
                       {"phase", phase_name(cluster)},
                       {"status", reports::status_of(cluster)},
                       {"version", cluster.spec().version()},
                       {"health", health_name(cluster)}};
  std::uint32_t wanted = 0;  // companions are no nodes of Elasticsearch
  for (const auto& group : cluster.spec().node_groups()) wanted += state::is_companion(group) ? 0 : group.count();
  std::uint32_t joined = 0;
  for (const auto& node : cluster.nodes()) {
    const auto* group = state::find_group(cluster.spec(), node.group());
    if (group == nullptr || !state::is_companion(*group)) joined += node.task().joined() ? 1U : 0U;
  }
  summary["nodes_wanted"] = wanted;
  summary["nodes_joined"] = joined;
  if (cluster.is_protected()) summary["is_protected"] = true;
  return summary;
}

json::object present_summary(const state::Cluster& cluster) {
  json::object summary = present_briefly(cluster);
  summary["revision"] = cluster.revision();
  if (cluster.created_at_us() != 0) summary["created_at"] = to_rfc3339(from_us(cluster.created_at_us()));
  auto& labels = summary["labels"].emplace_array();
  for (const model::Label& label : cluster.labels()) labels.push_back(esaas::to_json(label));
  summary["active_operation"] = cluster.active_operation();
  summary["side_operations"] = json::array(cluster.side_operations().begin(), cluster.side_operations().end());
  summary["bootstrapped"] = cluster.bootstrapped();
  summary["queued_operations"] = cluster.queued_operations_size();
  summary["holds"] = cluster.holds_size();
  return summary;
}

json::object present(const state::Node& node, const state::Cluster& cluster) {
  json::object object{{"cluster", cluster.name()}, {"tenant", cluster.tenant()}};
  for (auto& member : esaas::to_json(node)) object[member.key()] = std::move(member.value());
  if (const model::NodeGroup* group = state::find_group(cluster.spec(), node.group())) {
    object["roles"] = esaas::to_json(*group)["roles"];
  }
  object["runs_as_wanted"] = state::runs_as_wanted(cluster, node);
  object["restarts"] = std::max(node.attempt(), 1U) - 1;
  return object;
}

json::object present(const state::Operation& operation) { return esaas::to_json(operation); }

json::object present(const state::Operation& operation, const state::Fleet& head) {
  auto object = present(operation);
  const std::string name = store::current_user_name(head, operation.requested_by()).value_or("");
  if (!name.empty()) object["requested_by_name"] = name;
  return object;
}

json::object present(const state::Hold& hold, const state::Cluster& cluster, Time now) {
  auto object = esaas::to_json(hold);
  object["blocked_by"] = model::block_name(hold.rule());
  object["brief"] = !reports::is_shown(hold, cluster, now);
  return object;
}

json::array present_holds(const state::Cluster& cluster, Time now) {
  json::array holds;
  for (const auto& hold : cluster.holds()) holds.push_back(present(hold, cluster, now));
  return holds;
}

json::object present(const state::Token& token) {
  auto object = esaas::to_json(token);
  object.erase("hash");
  return object;
}

json::object present(const state::Person& person, Time now) {
  auto object = esaas::to_json(person.account());
  object.erase("identity");
  object["source"] = person.account().identity().empty() ? "local" : "oidc";
  if (person.signed_in_at_us() != 0) object["signed_in_at"] = to_rfc3339(from_us(person.signed_in_at_us()));
  auto& sessions = object["sessions"].emplace_array();
  for (const state::Session& session : person.sessions()) {
    if (session.ends_at_us() > to_us(now)) sessions.emplace_back(esaas::to_json(session)).as_object().erase("hash");
  }
  return object;
}

json::object present(const event::Event& event) {
  json::object object{{"kind", event::kind_of(event)}};
  for (auto& member : esaas::to_json(event)) object[member.key()] = std::move(member.value());
  for (const char* kind : {"token_issued", "signed_in"}) {
    if (auto* credential = object.if_contains(kind)) credential->as_object().erase("hash");
  }
  return object;
}

json::object present(const store::AuditEntry& entry) {
  json::object object{{"seq", entry.seq}, {"at", to_rfc3339(from_us(entry.at_us))}, {"action", entry.action}};
  const std::pair<const char*, const std::string*> texts[] = {
      {"user", &entry.user},       {"via", &entry.via},         {"address", &entry.address},
      {"tenant", &entry.tenant},   {"cluster", &entry.cluster}, {"operation_id", &entry.operation_id},
      {"method", &entry.method},   {"url", &entry.url},         {"reason", &entry.reason},
      {"outcome", &entry.outcome}, {"detail", &entry.detail}};
  for (const auto& [name, text] : texts) {
    if (!text->empty()) object[name] = *text;
  }
  if (!entry.request.empty()) object["request"] = entry.request;
  if (entry.finished_at_us != 0) object["finished_at"] = to_rfc3339(from_us(entry.finished_at_us));
  return object;
}

namespace {

json::object named(const std::vector<std::pair<std::string, std::string>>& pairs) {
  json::object object;
  for (const auto& [name, value] : pairs) object[name] = value;
  return object;
}

json::object present(const store::TraceNode& node) {
  json::object object{{"seq", node.seq},
                      {"cause_seq", node.cause_seq},
                      {"at", to_rfc3339(from_us(node.at_us))},
                      {"duration_us", node.duration_us},
                      {"kind", node.kind},
                      {"actor", node.actor},
                      {"sentence", node.sentence}};
  if (!node.user_name.empty()) object["user_name"] = node.user_name;
  if (node.is_span) {
    auto& span = object["span"].emplace_object();
    span["outcome"] = node.is_open ? "open" : node.failed ? "failed" : "done";
    if (node.ended_seq != 0) span["ended_seq"] = node.ended_seq;
    auto& marks = span["marks"].emplace_array();
    for (const auto& mark : node.marks) {
      marks.push_back(json::object{{"name", mark.name},
                                   {"seq", mark.seq},
                                   {"at", to_rfc3339(from_us(mark.at_us))},
                                   {"after_us", mark.at_us - node.at_us}});
    }
  }
  if (!node.facts.empty()) object["facts"] = named(node.facts);
  if (!node.basis.empty()) object["basis"] = named(node.basis);
  return object;
}

}  // namespace

json::object present(store::Trace trace) {
  std::vector<json::object> nodes;
  nodes.reserve(trace.nodes.size());
  for (const auto& node : trace.nodes) {
    nodes.push_back(present(node));
  }
  // An event's seq is above its cause's: from the last to the first, every child is whole before its parent takes it.
  for (std::size_t i = nodes.size(); i-- > 0;) {
    auto& children = nodes[i]["children"].emplace_array();
    for (const auto child : trace.nodes[i].children) children.push_back(std::move(nodes[child]));
  }
  json::object object{{"operation_id", trace.operation_id},
                      {"tenant", trace.tenant},
                      {"cluster", trace.cluster},
                      {"truncated", trace.truncated}};
  if (trace.subject_seq != 0) object["subject_seq"] = trace.subject_seq;
  auto& roots = object["roots"].emplace_array();
  for (const auto root : trace.roots) roots.push_back(std::move(nodes[root]));
  return object;
}

}  // namespace esaas::api
