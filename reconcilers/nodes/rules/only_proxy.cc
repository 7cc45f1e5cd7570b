#include "reconcilers/nodes/rules/only_proxy.h"

#include <algorithm>
#include <chrono>

#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/state/launch_inputs.h"
#include "core/state/proxies.h"
#include "core/state/security.h"
#include "core/state/timers.h"
#include "reconcilers/nodes/rules/way_off_agent.h"
#include "reconcilers/plan/facts/downtime.h"
#include "reconcilers/plan/facts/group_members.h"

namespace esaas::reconcile {
namespace {

using state::Node;

constexpr Duration kOffersArrive = std::chrono::seconds{10};
constexpr Duration kStandInJoins = std::chrono::minutes{2};
constexpr Duration kGatewaysFindIt = std::chrono::seconds{5};

}  // namespace

/// Only gateways would lead a client to a stand-in. A change of security stops the whole cluster anyway.
bool stops_alone(const View& view, const Node& proxy) {
  const state::Cluster& cluster = view.cluster();
  if (cluster.addresses().items().empty() || !view.is_proxy(proxy)) return false;
  const model::NodeGroup& group = *state::find_group(cluster.spec(), proxy.group());
  if (group.count() != 1 || !counts(cluster, group, proxy)) return false;
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING || !state::takes_requests(proxy)) return false;
  if (state::runs_secured(cluster, proxy) != cluster.spec().security()) return false;
  return downtime_of(view, proxy).reboot_s() != 0 || proxy.has_growth() || restarts_elsewhere(view, proxy) ||
         !state::runs_as_wanted(cluster, proxy);
}

bool awaits_stand_in(const View& view, const Node& proxy) {
  if (!stops_alone(view, proxy)) return false;
  const auto waited = [&](const Node& node) {
    return view.now() -
           state::timer_since(view.cluster(), event::Timer::OTHER_SERVER, node.name()).value_or(view.now());
  };
  const Node* stand_in = state::successor_of(view.cluster(), proxy);
  if (stand_in == nullptr) return waited(proxy) < kOffersArrive;
  return state::takes_requests(*stand_in) ? waited(*stand_in) < kGatewaysFindIt : waited(proxy) < kStandInJoins;
}

bool has_foreign_key(const View& view, const state::Node& node) {
  const state::FleetState* fleet = view.input().fleet;
  if (fleet == nullptr || fleet->head.taken_over().empty() || !view.is_proxy(node) || is_joined(node)) return false;
  const auto id = model::parse_id(node.task().task_id());
  return id && std::ranges::count(fleet->head.taken_over(), model::installation_of(id->incarnation)) > 0;
}

}  // namespace esaas::reconcile
