#include "reconcilers/nodes/volumes/scheduled.h"

#include <algorithm>
#include <chrono>

#include "core/events/event.pb.h"
#include "core/gate/warrants.h"
#include "core/model/ids.h"
#include "core/state/following.h"
#include "core/state/kept.h"
#include "reconcilers/nodes/placement/usable_place.h"
#include "reconcilers/nodes/placement/zone_spread.h"
#include "reconcilers/nodes/volumes/kept.h"

namespace esaas::reconcile {
namespace {

using state::Node;

bool is_still_wanted(const View& view, const Node& node) {
  if (!state::shall_run(view.cluster(), node)) return false;
  // A kept volume cannot move or change its size, but its node can take less CPU and memory.
  if (node.create_operation().empty()) {
    return node.kept_volume() == node.place().volume_id() &&
           equal(node.resources(), size_on_kept_volume(view.cluster(), node));
  }
  const model::NodeGroup* group = state::find_group(view.cluster().spec(), node.group());
  return !node.removing() && !node.has_kept_volume() && !state::is_elsewhere(view.cluster(), node) &&
         !node.place().has_outdated() && group != nullptr && equal(node.resources(), group->resources());
}

void withdraw(const View& view, Draft& draft, const Node& node) {
  event::Event event;
  if (node.create_operation().empty()) {
    event.mutable_place_failed()->set_node(node.name());
    event.mutable_place_failed()->set_volume_id(node.place().volume_id());
    event.mutable_place_failed()->set_why("It is no longer wanted. Its volume stays kept.");
    return draft.act(action::kWithdrawPlace, std::move(event));
  }
  const auto operation = [&](std::string_view step) {
    return model::mesos_operation_id(view.cluster().name(), node.name(), step, draft.next_seq(),
                                     view.input().incarnation);
  };
  event::PlaceReleaseIntended& payload = *event.mutable_place_release_intended();
  payload.set_node(node.name());
  payload.set_volume_id(node.place().volume_id());
  payload.set_destroy_operation(operation("destroy"));
  payload.set_unreserve_operation(operation("unreserve"));
  *event.mutable_warrant() = gate::without_data("The place was never scheduled.");
  draft.act(action::kWithdrawPlace, std::move(event));
}

/// After a lost log, the cluster was created again without their group. Its disruption budget covers them all the same.
void hold_unadopted_tasks(const View& view, Draft& draft) {
  if (view.cluster().phase() != state::CLUSTER_PHASE_RUNNING) return;
  for (const LedgerLine& line : view.input().ledger) {
    if (line.status != LedgerStatus::kWithoutOwner || model::platform_kind_at(line.agent_id).makes_offers) continue;
    if (line.theirs.mem_mib == 0 || state::group_of_volume(view.cluster(), line.place) != nullptr) continue;
    draft.hold(rule::kLedgerDiffers, line.node,
               {"Its Pod runs, but the cluster has no such group, so it blocks the drain of its machine. Add the group "
                "or the proxies again, or delete the Pod.",
                {figure("ledger", std::string(name_of(line.status)))}});
  }
}

}  // namespace

void reconcile_scheduled(const View& view, Draft& draft) {
  hold_unadopted_tasks(view, draft);
  for (const Node& node : view.cluster().nodes()) {
    if (model::platform_kind(node.place()).makes_offers) continue;
    const bool is_intended = node.place_status() == state::PLACE_STATUS_INTENDED;
    if (is_intended && !node.declared_lost() && !is_still_wanted(view, node)) {
      withdraw(view, draft, node);
      continue;
    }
    const auto ledger = view.input().ledger;
    const auto line = std::ranges::find(ledger, node.place().volume_id(), &LedgerLine::place);
    const bool has_obstacle = line != ledger.end() && !line->obstacle.empty();
    const bool is_under_way = !is_reserved(node) || node.has_growth() || node.task().kill_intended() ||
                              node.task().state() != model::TASK_STATE_RUNNING;
    if (is_intended && has_obstacle) {
      draft.wait(Timer::OFFER, node.name());
      draft.hold(rule::kWaitsForOffer, node.name(), {line->obstacle, {}}, view.now() + std::chrono::seconds{5});
    } else if (has_obstacle || (is_under_way && !view.input().platform_problem.empty())) {
      hold_for_platform(view, draft, node);
    }
  }
}

}  // namespace esaas::reconcile
