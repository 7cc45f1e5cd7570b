#include "reconcilers/nodes/rules/way_off_agent.h"

#include <algorithm>

#include "core/state/proxies.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/plan/facts/downtime.h"
#include "reconcilers/plan/facts/last_copies.h"

namespace esaas::reconcile {

bool cannot_be_missed(const View& view, const state::Node& node) {
  if (!is_joined(node) || !view.is_known_and_not_red()) return false;
  // A replacement that waits for a machine has no vote.
  const auto votes = [&](const state::Node& one) {
    return view.is_master_eligible(one) && !one.removing() && one.attempt() > 0;
  };
  if (view.is_master_eligible(node) && std::ranges::count_if(view.cluster().nodes(), votes) <= 2) return true;
  return last_copies_on(view, node).any && !refuse_unassigned_shards(view);
}

bool is_moving(const View& view, const state::Node& node) {
  if (node.removing()) return true;
  const state::Node* successor = state::successor_of(view.cluster(), node);
  if (successor == nullptr) return false;
  const model::AgentDowntime& downtime = downtime_of(view, node);
  // A reboot need not wait for a replacement that finds no machine.
  const bool lacks_machine = successor->attempt() == 0 && (!has_place(*successor) || is_unscheduled(*successor));
  if (downtime.reboot_s() != 0 && lacks_machine && view.is_known_and_not_red() && !cannot_be_missed(view, node))
    return false;
  // A proxy that can keep its address only has a stand-in.
  const bool keeps_address =
      downtime.reboot_s() != 0 || (node.place().roams() && downtime.stage() == model::AGENT_STAGE_UNSPECIFIED);
  return !view.is_proxy(node) || !keeps_address;
}

bool roams_away(const View& view, const state::Node& node, const state::Evacuation& evacuation) {
  return node.place().roams() && !evacuation.has_downtime() && !is_moving(view, node) && !cannot_be_missed(view, node);
}

bool restarts_elsewhere(const View& view, const state::Node& node) {
  if (!node.place().roams() || view.input().fleet == nullptr || node.task().state() != model::TASK_STATE_RUNNING)
    return false;
  const auto is_left = [&](const state::Evacuation& one) {
    return one.agent_id() == node.place().agent_id() && roams_away(view, node, one);
  };
  if (std::ranges::none_of(view.input().fleet->head.evacuations(), is_left)) return false;
  // An ordinary restart may take an index without replicas away for a moment. Nobody asked for that here.
  return view.keeps_nothing(node) ||
         (is_joined(node) && view.is_known_and_not_red() && !last_copies_on(view, node).any);
}

}  // namespace esaas::reconcile
