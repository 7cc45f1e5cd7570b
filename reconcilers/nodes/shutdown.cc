#include "reconcilers/nodes/shutdown.h"

#include <algorithm>
#include <utility>

#include "core/events/event.pb.h"
#include "core/gate/warrants.h"
#include "core/state/following.h"
#include "reconcilers/before7/cold_start.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/nodes/rules/operation_rules.h"
#include "reconcilers/nodes/stopping/stop.h"
#include "reconcilers/nodes/volumes/kept.h"
#include "reconcilers/nodes/volumes/release.h"
#include "reconcilers/plan/facts/certificates.h"
#include "reconcilers/plan/facts/growing.h"
#include "reconcilers/plan/facts/master_count.h"

namespace esaas::reconcile {
namespace {

using state::Node;

std::vector<const Node*> unwanted_nodes(const View& view) {
  return nodes_to_stop(view, [&](const Node& node) { return !state::shall_run(view.cluster(), node); });
}

bool runs(const Node& node) { return may_run(node) && !node.task().kill_intended(); }

/// Nobody needs to ask why it is silent: it never formed, its keys are lost or have expired, we are stopping it, or too
/// few nodes run for an election or a cold start (and none is started again while the cluster is suspended, so waiting
/// would be for ever).
bool may_be_silent(const View& view) {
  if (!view.has_formed() || has_expired_certificate(view) || has_lost_keys(view)) return true;
  const auto& nodes = view.cluster().nodes();
  const bool is_stopping =
      std::ranges::any_of(nodes, [](const Node& node) { return node.task().kill_intended() && !node.removing(); });
  const auto running_masters =
      std::ranges::count_if(nodes, [&](const Node& node) { return runs(node) && view.is_master_eligible(node); });
  const auto running_data_nodes =
      std::ranges::count_if(nodes, [&](const Node& node) { return runs(node) && view.holds_data(node); });
  const bool cannot_start = std::ranges::any_of(nodes, [&](const Node& node) {
    return is_in_cold_start(view, node) && std::cmp_less(running_data_nodes, node.task().inputs().awaited_data_nodes());
  });
  // The others may still require the vote of a master that leaves.
  const MasterCount masters = count_masters(view);
  const std::uint32_t votes_needed = quorum(std::max(masters.planned, masters.possible));
  return is_stopping || cannot_start || std::cmp_less(running_masters, votes_needed);
}

/// Elasticsearch does not take a restore up again after all its masters have stopped, and its indices stay red.
bool waits_for_restore(const View& view, Draft& draft) {
  const auto restores = [](const state::Operation* one) { return one->request().has_restore_snapshot(); };
  if (std::ranges::none_of(view.input().side_operations, restores) ||
      is_overridden(view, rule::kNoPrimaryIsStarting, ""))
    return false;
  auto refusal = refuse_starting_primary(view);
  if (!refusal) return false;
  refusal->why += " A snapshot is being restored, and would stay incomplete.";
  draft.hold(rule::kNoPrimaryIsStarting, "", std::move(*refusal));
  return true;
}

}  // namespace

void reconcile_suspension(const View& view, Draft& draft) {
  const std::vector<const Node*> nodes = unwanted_nodes(view);
  if (nodes.empty()) return;
  if (view.is_paused()) return hold_paused(view, draft);
  if (!may_be_silent(view) && !is_overridden(view, rule::kHealthUnknown, "")) {
    if (auto refusal = refuse_unknown_health(view)) return draft.hold(rule::kHealthUnknown, "", std::move(*refusal));
  }
  if (waits_for_restore(view, draft)) return;
  stop_nodes(view, draft, nodes, {Before::kStopOfAll, "The cluster is suspended.", action::kSuspendCluster});
}

void reconcile_deferred_deletion(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  const Time until = from_us(cluster.deleted().until_at_us());
  if (view.now() >= until) {
    event::Event event;
    event.mutable_cluster_deletion_began();
    *event.mutable_warrant() = gate::by_request(cluster.deleted().seq(), "The time to undelete the cluster is over.");
    return draft.act(action::kEndSecondChance, std::move(event));
  }
  draft.check_at(until);
  if (view.is_paused()) return hold_paused(view, draft);
  stop_nodes(view, draft, unwanted_nodes(view), {Before::kStopOfAll, "The cluster is deleted.", action::kStopCluster});
  for (const Node& node : cluster.nodes()) {
    if (!is_stopped(node) || !has_place(node)) continue;
    if (is_reserved(node) && !is_given_up(node) && !awaits_growth_answer(node)) {
      keep_place(draft, node, until, true, "The cluster was deleted.");
    } else {
      release_place(view, draft, node, {});  // which only waits for Mesos, or goes on with what was decided before
    }
  }
}

void reconcile_deletion(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  if (view.is_paused()) return hold_paused(view, draft);
  stop_nodes(view, draft, unwanted_nodes(view),
             {Before::kHarmlessStop, "The cluster is deleted.", action::kStopCluster});
  for (const Node& node : cluster.nodes()) {
    if (is_stopped(node))
      release_place(view, draft, node, gate::by_request(cluster.revision(), "The cluster is deleted."));
  }
  if (!purge_all_kept(view, draft) || !cluster.nodes().empty() || !cluster.rehearsals().empty()) return;
  std::vector<event::Event> events(1);
  events.front().mutable_cluster_deleted();
  if (!cluster.active_operation().empty()) {
    event::OperationFinished& finished = *events.emplace_back().mutable_operation_finished();
    finished.set_id(cluster.active_operation());
    finished.set_status(model::OPERATION_STATUS_SUCCEEDED);
    finished.set_detail(
        std::ranges::any_of(cluster.kept().items(), &model::Kept::has_volume)
            ? "Every task is stopped. Kept volumes on agents that are away become orphans when these return."
            : "Every task is stopped, every volume destroyed, every reservation released.");
  }
  draft.act(action::kDeleteCluster, std::move(events));
}

}  // namespace esaas::reconcile
