#include "reconcilers/before7/leftover_copies.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/events/event.pb.h"
#include "reconcilers/before7/recovery_guard.h"
#include "reconcilers/before7/recovery_guard_nodes.h"
#include "reconcilers/plan/requests/requests.h"

namespace esaas::reconcile {
namespace {

constexpr std::string_view kDeleteLeftovers = "policy_delete_leftover_copies";
/// Its timer runs from the first sight of a move until the reroute is sent.
constexpr std::string_view kTimerSubject = "leftover copies";

bool moves_shards(const View& view) {
  return guard::has_leaving_node(view) || (view.fresh() != nullptr && view.fresh()->health.relocating_shards() > 0);
}

bool has_index_without_replicas(const View& view) {
  return view.fresh() != nullptr &&
         std::ranges::any_of(view.fresh()->indices, [](const IndexInfo& index) { return index.replicas == 0; });
}

bool changes_cluster_state(const View& view, const Draft& draft) {
  return !sees_all_answers(view) || draft.has_action(action::kAskElasticsearch) ||
         !std::ranges::equal(view.cluster().exclusions_intended(), view.cluster().exclusions_applied()) ||
         !std::ranges::all_of(view.cluster().requests(), &state::ElasticsearchRequest::answered);
}

}  // namespace

void reconcile_leftover_copies(const View& view, Draft& draft) {
  repeat_unanswered(view, draft, {kDeleteLeftovers});
  if (!is_of_2x(view)) return;
  const bool is_due = state::timer_since(view.cluster(), Timer::SHARD_COPIES, kTimerSubject).has_value();
  if (!is_due && !(moves_shards(view) && has_index_without_replicas(view))) return;
  if (moves_shards(view) || changes_cluster_state(view, draft)) {
    draft.wait(Timer::SHARD_COPIES, kTimerSubject);
    return;
  }
  std::vector<event::Event> events{intent_of({.purpose = std::string(kDeleteLeftovers),
                                              .method = "POST",
                                              .path = "/_cluster/reroute?filter_path=acknowledged"})};
  // A plan with actions does not stop timers by itself, and the next one would ask again.
  Timer& timer = *events.emplace_back().mutable_timers_changed()->add_stopped();
  timer.set_kind(Timer::SHARD_COPIES);
  timer.set_subject(std::string(kTimerSubject));
  draft.act(action::kAskElasticsearch, std::move(events));
}

}  // namespace esaas::reconcile
