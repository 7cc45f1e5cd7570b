#include "reconcilers/nodes/rules/way_off_agent.h"

#include <algorithm>

#include "core/state/proxies.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/plan/facts/downtime.h"
#include "reconcilers/plan/facts/last_copies.h"
#include "reconcilers/plan/facts/master_count.h"

namespace esaas::reconcile {

bool cannot_be_missed(const View& view, const state::Node& node) {
  if (!is_joined(node) || !view.is_known_and_not_red()) return false;
  if (view.is_master_eligible(node) && count_masters(view).planned <= 2) return true;
  return last_copies_on(view, node).any && !refuse_unassigned_shards(view);
}

bool is_moving(const View& view, const state::Node& node) {
  if (node.removing()) return true;
  if (state::successor_of(view.cluster(), node) == nullptr) return false;
  // A proxy that can keep its address only has a stand-in.
  const model::AgentDowntime& downtime = downtime_of(view, node);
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
