#include "reconcilers/nodes/proxies/bulks.h"

#include <algorithm>

#include "core/state/following.h"
#include "core/state/node_facts.h"
#include "core/state/proxies.h"

namespace esaas::reconcile {
namespace {

/// Every list of servers that was made since the stage began has the order.
bool has_taken_the_order(const View& view, const state::Cluster& front, const state::Node& proxy) {
  return front.defers_bulks() && proxy.task().inputs().serves_gateways() &&
         proxy.servers_applied_seq() >= std::min(front.servers_seq(), view.cluster().following().seq());
}

/// One that is silent, stopping or out of sight may still have clients.
bool may_serve(const state::Cluster& front, const state::Node& proxy) {
  return state::may_run(proxy) && !(state::is_out_of_sight(proxy) && state::is_relieved_proxy(front, proxy));
}

/// The answer that confirms the servers also counts the requests, so no count is from before it.
bool passes_bulks(const View& view, const state::Cluster& front, const state::Node& node) {
  const model::NodeGroup* group = state::find_group(front.spec(), node.group());
  if (group == nullptr || !state::is_proxy(*group) || !may_serve(front, node)) return false;
  if (!has_taken_the_order(view, front, node)) return true;
  const FleetProxies* fleet = view.input().fleet_proxies;
  if (fleet == nullptr || !fleet->contains(front.name())) return false;
  const ProxyObservations& proxies = fleet->at(front.name());
  const auto seen = proxies.find(node.name());
  return seen != proxies.end() && seen->second.sessions.contains(kBulks);
}

}  // namespace

bool shall_defer_bulks(const View& view) {
  const state::Cluster* source = state::leads_to_source(view.cluster()) ? view.source() : &view.cluster();
  if (source == nullptr || view.input().fleet == nullptr) return false;
  return std::ranges::any_of(state::followers_of(*view.input().fleet, *source), [](const state::Cluster* follower) {
    const model::CopyStage stage = follower->following().stage();
    return stage == model::COPY_STAGE_LAST_PASS || stage == model::COPY_STAGE_UNBLOCKING;
  });
}

std::string proxy_that_passes_bulks(const View& view) {
  std::vector<const state::Cluster*> fronts = state::followers_of(*view.input().fleet, *view.source());
  fronts.push_back(view.source());
  for (const state::Cluster* front : fronts) {
    for (const state::Node& node : front->nodes()) {
      if (passes_bulks(view, *front, node)) return front->name() + "/" + node.name();
    }
  }
  return {};
}

std::string why_bulks_end_the_switch(const std::string& proxy) {
  return "Proxy " + proxy +
         " may still pass bulk requests after a minute, so the switch is given up and the copy keeps following. Try "
         "again, or wait longer with --max-block.";
}

}  // namespace esaas::reconcile
