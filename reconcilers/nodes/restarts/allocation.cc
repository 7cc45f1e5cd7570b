#include "reconcilers/nodes/restarts/allocation.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "core/state/policies.h"
#include "reconcilers/before7/recovery_guard.h"
#include "reconcilers/engines/rest/errors.h"
#include "reconcilers/nodes/rules/checks.h"
#include "reconcilers/plan/facts/allocation_setting.h"
#include "reconcilers/plan/facts/downtime.h"
#include "reconcilers/plan/requests/owners_settings.h"
#include "reconcilers/plan/requests/requests.h"
#include "reconcilers/plan/requests/setting_defaults.h"
#include "reconcilers/plan/steps/write_block.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// It was told to stop long ago and is a member still: its kill was lost, and may not come again before copies that
/// other nodes have lost meanwhile are allocated anew (recovery.h).
bool is_stop_lost(const View& view, const Node& node) {
  return node.task().kill_intended() && is_joined(node) &&
         view.now() >= from_us(node.task().kill_intended_at_us()) + view.with_slowness(kPreparationPatience);
}

/// Its stop waits for a replica, which the hold would keep from being allocated: an index may be created at any time.
bool waits_for_replica(const View& view, const Node& node) {
  return phase_of(node) == NodePhase::kPreparing && checks::another_copy_started(view, node) &&
         !is_overridden(view, rule::kKeepsLastStartedCopy, node.name());
}

bool has_lost_a_node(const View& view) {
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& node) {
    return !view.keeps_nothing(node) && node.ever_joined() && !node.removing() && !is_joined(node);
  });
}

/// The engine's words; empty: it has not refused the hold.
std::string_view refusal_of_hold(const View& view) {
  const auto& answers = view.input().setting_answers;
  const auto found = std::ranges::find(answers, event::Event::kAllocationIntended, &SettingAnswer::intent);
  return found == answers.end() ? std::string_view() : std::string_view(found->refusal);
}

bool is_past_patience(const View& view, std::int64_t since_at_us) {
  return view.now() >= from_us(since_at_us) + view.with_slowness(kPreparationPatience);
}

/// A read-only cluster creates no index. In a silent one, or one that has lost a node, other rules refuse the stop.
bool may_stop_without_hold(const View& view, const Node& node) {
  if (!is_of_2x(view) || is_overridden(view, rule::kWaitsForRecoveryGuard, node.name())) return true;
  return is_past_patience(view, node.restart().since_at_us()) &&
         (view.fresh() == nullptr || has_lost_a_node(view) ||
          es::kind_of_error(refusal_of_hold(view)) == es::ErrorKind::kClusterIsReadOnly);
}

/// On 2.x the hold protects the writes to new indices, so a stop needs it however long the preparations took (law 9).
bool is_needed_for_stop(const View& view, const Node& node) {
  return is_of_2x(view) && node.restart().prepared() && is_joined(node) &&
         node.task().launch_seq() < node.restart().seq() && is_guarded(view, node) && !has_lost_a_node(view);
}

bool is_wanted(const View& view) {
  const state::Cluster& cluster = view.cluster();
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING) return false;
  if (cluster.has_full_restart()) {
    if (is_of_2x(view) || can::kPromoteStaleCopies.contains(cluster.spec().version())) return false;
    // A hold that did not precede the stop would come too late.
    if (cluster.full_restart().prepared() && cluster.allocation_intended().empty()) return false;
    return cluster.full_restart().stopped() || is_recent(view, cluster.full_restart().since_at_us());
  }
  return std::ranges::any_of(cluster.nodes(), [&](const Node& node) {
    return node.has_restart() && !node.removing() && view.holds_data(node) &&
           (is_recent(view, expected_back_at_us(node.restart())) || is_needed_for_stop(view, node)) &&
           !is_stop_lost(view, node) && !waits_for_replica(view, node);
  });
}

/// What we left there hides a newer persistent value.
bool hides_persistent_value(const View& view) {
  const state::Cluster& cluster = view.cluster();
  if (!is_allocation_left(view) || *view.fresh()->allocation_enable != cluster.allocation_left()) return false;
  const std::string_view persistent = persistent_allocation(view);
  return cluster.allocation_left() != (persistent.empty() ? kAllocationOfAll : persistent);
}

/// 2.x: the controller before this one may have sent a copy of the owner's value that is still on its way. Arriving
/// after a newer request, it would stay for good, since it looks like the owner's own.
bool may_copy_come_late(const View& view) {
  const state::Cluster& cluster = view.cluster();
  return cluster.has_allocation_left() && cluster.allocation_left() != kAllocationOfAll &&
         cluster.allocation_intended() != cluster.allocation_applied() &&
         view.now() < view.input().started_at + kRequestLasts;
}

event::Event hold_primaries() {
  event::Event event;
  event.mutable_allocation_intended()->set_enable(std::string(kPrimariesOnly));
  return event;
}

/// What somebody has set in the place of ours stays. 2.x cannot take a setting away: there it gets the persistent
/// value, which it hides.
event::Event give_back(const View& view) {
  event::Event event;
  event::AllocationIntended& payload = *event.mutable_allocation_intended();
  const std::string_view theirs = is_allocation_taken(view) ? kAllocationOfAll : seen_allocation(view);
  if (!theirs.empty() && theirs != kPrimariesOnly) {
    payload.set_owners(std::string(theirs));
    payload.set_transient(true);
  } else if (!can_unset_settings(view.cluster().spec().version())) {
    payload.set_owners(std::string(persistent_allocation(view)));
  }
  return event;
}

/// It says what the log says already. The owner may have changed the value since then.
bool is_intended(const state::Cluster& cluster, const event::AllocationIntended& payload) {
  if (payload.transient() || !cluster.has_allocation_left()) return payload.owners().empty();
  return cluster.allocation_left() ==
         (payload.owners().empty() ? kAllocationOfAll : std::string_view(payload.owners()));
}

}  // namespace

bool is_preparation_overdue(const View& view, std::int64_t since_at_us) {
  // A lost node's shards must not wait for our preparations.
  return is_past_patience(view, since_at_us) && (view.fresh() == nullptr || !refusal_of_hold(view).empty() ||
                                                 has_lost_a_node(view) || !is_recent(view, since_at_us));
}

bool wait_for_allocation_hold(const View& view, Draft& draft, const Node& node) {
  const state::Restart& restart = node.restart();
  if (!view.holds_data(node) || holds_allocation(view) || waits_for_replica(view, node)) return true;
  if (!restart.prepared() && is_preparation_overdue(view, restart.since_at_us())) return true;
  // Only on 2.x does the hold protect writes. Elsewhere it may follow the kill.
  if (restart.prepared() && may_stop_without_hold(view, node)) return true;
  // The guard precedes the hold on allocation.
  if (wait_for_guard(view, draft, &node) && restart.prepared() && !is_recent(view, restart.since_at_us())) {
    draft.hold(rule::kWaitsForRecoveryGuard, node.name(),
               {"The node stops once Elasticsearch confirms that new indices get no replicas meanwhile "
                "(cluster.routing.allocation.enable).",
                {}});
  }
  draft.check_soon();
  return false;
}

void reconcile_allocation(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  const bool wanted = is_wanted(view);
  const bool is_new = cluster.allocation_intended().empty() == wanted || (!wanted && hides_persistent_value(view));
  const bool is_confirmed = cluster.allocation_intended() == cluster.allocation_applied();
  if (!is_new && is_confirmed && !wanted) return;
  if (may_copy_come_late(view)) return draft.check_at(view.input().started_at + kRequestLasts);
  // What is given back is what the owner has there now: an answer that came since then has made that unknown.
  if (view.fresh() == nullptr || (!wanted && !view.fresh()->allocation_enable)) return draft.check_soon();
  if (wanted && (!owners_allocation(view).empty() || is_allocation_taken(view))) return;
  const auto lacks_guard = [&](const Node& node) {
    return node.has_restart() && view.holds_data(node) && !is_guarded(view, node);
  };
  if (is_new && wanted && (!knows_owners_settings(view) || std::ranges::any_of(cluster.nodes(), lacks_guard)))
    return draft.check_soon();
  if (is_new && wanted && draft.has_action(action::kEndFullRestart)) return;
  if (is_new) return draft.act(action::kHoldAllocation, wanted ? hold_primaries() : give_back(view));
  const bool is_seen = !view.fresh()->allocation_enable || (seen_allocation(view) == kPrimariesOnly) == wanted;
  if (is_confirmed && is_seen) return;
  const bool is_theirs = seen_allocation(view).empty() ? is_allocation_taken(view) && !cluster.has_allocation_left()
                                                       : seen_allocation(view) != kPrimariesOnly;
  if (!wanted && is_theirs) {
    event::Event event;  // somebody has put theirs in the place of ours
    event.mutable_allocation_applied();
    return draft.act(action::kNoteAllocation, std::move(event));
  }
  event::Event again = wanted ? hold_primaries() : give_back(view);
  if (!wanted && !is_intended(cluster, again.allocation_intended())) {
    return draft.act(action::kHoldAllocation, std::move(again));
  }
  draft.repeat(std::move(again));
  draft.check_soon();
}

bool is_flushed(const View& view, Draft& draft, const std::string& node, std::uint64_t since_seq) {
  const auto* flush = find_flush(view.cluster(), node, since_seq);
  if (flush == nullptr) {
    draft.act(node.empty() ? action::kFlushAll : action::kFlushNode, flush_intended(view, node));
    return false;
  }
  if (flush->answered() || is_preparation_overdue(view, flush->intended_at_us())) return true;
  repeat_request(view, draft, *flush);
  return false;
}

}  // namespace esaas::reconcile
