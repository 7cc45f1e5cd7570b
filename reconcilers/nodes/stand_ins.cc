#include "reconcilers/nodes/stand_ins.h"

#include "core/events/event.pb.h"
#include "core/state/companions.h"
#include "core/state/proxies.h"
#include "reconcilers/nodes/placement/placement.h"
#include "reconcilers/nodes/proxies/old_address.h"
#include "reconcilers/nodes/rules/only_proxy.h"
#include "reconcilers/nodes/volumes/evacuation.h"
#include "reconcilers/plan/facts/downtime.h"
#include "reconcilers/plan/facts/group_members.h"

namespace esaas::reconcile {
namespace {

using state::Node;

const model::NodeGroup& group_of(const View& view, const Node& proxy) {
  return *state::find_group(view.cluster().spec(), proxy.group());
}

bool keeps_its_address(const View& view, Draft& draft, const Node& proxy) {
  if (reason_to_move(view, draft, proxy) != nullptr) return false;
  return proxy.has_growth() || !state::needs_replacement(view.cluster(), group_of(view, proxy), proxy);
}

/// A planned reboot has a deadline of its own.
bool is_overdue(const View& view, Draft& draft, const Node& proxy) {
  if (state::takes_requests(proxy) || downtime_of(view, proxy).reboot_s() != 0) return false;
  if (proxy.task().kill_intended() && may_run(proxy) && !is_out_of_sight(proxy)) return false;
  const Duration left = view.settings().proxy_move_max - draft.wait(Timer::JOIN, proxy.name());
  if (left > Duration{}) draft.check_at(view.now() + left);
  return left <= Duration{};
}

void tend_pair(const View& view, Draft& draft, const Node& proxy, const Node& successor) {
  const bool is_gone = lost_its_agent(proxy) || (!has_place(proxy) && !proxy.has_kept_volume());
  const bool must_move = reason_to_move(view, draft, successor) != nullptr;
  const bool is_late = is_overdue(view, draft, proxy) || (must_move && is_out_of_sight(proxy));
  if (state::takes_requests(successor) && (is_gone || is_late)) {
    draft.act(action::kRemoveNodes, removal_of(view, proxy, "It is not back, and " + successor.name() + " serves."));
  } else if (is_out_of_sight(successor) || (must_move && keeps_its_stand_in(view, draft, proxy))) {
    draft.act(action::kRemoveNodes, removal_of(view, successor, "It can no longer stand in for " + proxy.name() + "."));
  } else if (state::takes_requests(successor) && stops_alone(view, proxy)) {
    draft.wait(Timer::OTHER_SERVER, successor.name());
  }
}

bool gets_stand_in(const View& view, Draft& draft, const Node& proxy) {
  const bool is_planned = stops_alone(view, proxy) && keeps_its_address(view, draft, proxy);
  if (!is_planned && !is_out_of_sight(proxy)) return false;
  RefusalTally tally;
  if (has_room_for_replacement(view, draft, proxy, tally)) return true;
  // This hold asks for offers.
  if (is_planned && awaits_stand_in(view, proxy)) {
    draft.hold(rule::kWaitsForAnotherAgent, proxy.name(),
               {"The only proxy stops soon, and no agent has offered room for a second one yet.", {}});
  }
  return false;
}

}  // namespace

const Node* tend_stand_ins(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  const Node* lacking = nullptr;
  for (const Node& node : cluster.nodes()) {
    if (!view.is_proxy(node)) continue;
    // Nobody asks a task that is out of sight, so it would count as a proxy that lags for ever.
    if (is_out_of_sight(node) && node.task().joined() && state::is_relieved_proxy(cluster, node)) {
      event::Event event;
      event.mutable_node_left()->set_node(node.name());
      draft.act(action::kNoteLostTask, std::move(event));
    }
    if (view.is_paused() || !counts(cluster, group_of(view, node), node)) continue;
    if (stops_alone(view, node)) draft.wait(Timer::OTHER_SERVER, node.name());
    if (const Node* successor = state::successor_of(cluster, node)) {
      tend_pair(view, draft, node, *successor);
    } else if (lacking == nullptr && gets_stand_in(view, draft, node)) {
      lacking = &node;
    }
  }
  return lacking;
}

bool keeps_its_stand_in(const View& view, Draft& draft, const Node& node) {
  return view.is_proxy(node) && (!state::takes_requests(node) || stops_alone(view, node)) &&
         keeps_its_address(view, draft, node);
}

}  // namespace esaas::reconcile
