// What a cluster outside would be as one of ESaaS, and how far the nodes of an adopted one have come.

#include <algorithm>

#include "api/routes/body.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/handlers.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/base/text.h"
#include "core/model/rule_ids.h"
#include "core/state/fleet_state.h"
#include "core/state/outside.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

json::array list_of(const std::vector<std::string>& texts) {
  return json::array(texts.begin(), texts.end());
}  // NOLINT(modernize-return-braced-init-list)

json::object present_proposal(const reconcile::AdoptionProposal& proposal) {
  json::array nodes;
  for (const reconcile::NodeInfo& node : proposal.nodes) {
    nodes.push_back(json::object{{"name", node.name},
                                 {"address", node.address + ":" + std::to_string(node.http_port)},
                                 {"is_master", node.is_master},
                                 {"holds_data", node.holds_data}});
  }
  return {{"origin", esaas::to_json(proposal.origin)},
          {"spec", esaas::to_json(proposal.spec)},
          {"nodes", std::move(nodes)},
          {"repositories", list_of(proposal.repositories)},
          {"obstacles", list_of(proposal.obstacles)},
          {"owner_changes", list_of(proposal.owner_changes)},
          {"notes", list_of(proposal.notes)},
          {"bytes", proposal.bytes},
          {"seconds", proposal.seconds}};
}

std::string_view status_of(const state::Cluster& cluster, const state::Node& node) {
  if (!node.task().joined()) return "stopped";
  const auto may_stop = [&](const state::Hold& hold) {
    return hold.rule() == rule::kOldNodeMayStop && hold.node() == node.name();
  };
  if (std::ranges::any_of(cluster.holds(), may_stop)) return "safe_to_stop";
  return node.removing() ? "leaving" : "in_use";
}

std::string_view status_of(const state::Cluster& cluster, const state::FormerNode& node) {
  if (node.status() == model::OLD_NODE_STATUS_SAFE_TO_STOP) return cluster.spec().outside() ? "in_use" : "safe_to_stop";
  return node.status() == model::OLD_NODE_STATUS_RETURNED ? "returned" : "gone";
}

json::object old_node(const std::string& name, const std::string& group, const std::string& address, std::uint32_t port,
                      std::string_view status) {
  return {{"name", name}, {"group", group}, {"address", address + ":" + std::to_string(port)}, {"status", status}};
}

}  // namespace

Answer propose_adoption(Call& call) {
  Query query(call.target);
  std::string url = query.text("from");
  std::string tenant = query.text("tenant");
  ESAAS_CO_CHECK(query.done());
  if (tenant.empty()) tenant = call.caller.tenant;
  if (url.empty()) co_return fail(ErrorCode::kInvalidArgument, "from: is missing", "from", "required");
  if (tenant.empty()) co_return fail(ErrorCode::kInvalidArgument, "tenant: is missing", "tenant", "required");
  if (!auth::may_see(call.caller, tenant)) co_return fail(ErrorCode::kNotFound, "there is no tenant " + tenant);
  using Proposed = Result<reconcile::AdoptionProposal>;
  std::function<void(std::function<void(Proposed)>)> start = [&](std::function<void(Proposed)> answer) {
    call.foundation.front.propose_adoption(url, tenant, std::move(answer));
  };
  ESAAS_CO_TRY(const auto proposal,
               co_await ask_in_share(call.exchange, call.foundation.shares->observations, std::move(start),
                                     "the request timed out", engine_timeout(call.exchange->limits)));
  co_return http::json_response(present_proposal(proposal));
}

Answer declare_old_node_disabled(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto body, read_object(call.request()));
  command::DeclareLost command;
  ESAAS_CO_TRY(command.reason, take_reason(call.request(), body));
  ESAAS_CO_CHECK(refuse_rest(body, "reason"));
  command.cluster = call.parameters[0];
  command.node = call.parameters[1];
  command.is_only_of_old_node = true;
  co_return co_await answer_change(call, std::move(command), options, json::object());
}

Result<http::Response> list_old_nodes(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  json::array items;
  for (const state::Node& node : cluster->nodes()) {
    if (!state::is_outside(node)) continue;
    items.push_back(old_node(node.name(), node.group(), node.place().address(), node.place().http_port(),
                             status_of(*cluster, node)));
  }
  for (const state::FormerNode& node : cluster->outside().former_nodes())
    items.push_back(old_node(node.name(), node.group(), node.address(), node.http_port(), status_of(*cluster, node)));
  std::ranges::sort(items, {}, [](const json::value& one) -> std::string_view { return one.at("name").get_string(); });
  return http::json_response(json::object{{"items", std::move(items)}});
}

}  // namespace esaas::api
