#include "reconcilers/nodes/rerouting.h"

#include <algorithm>
#include <array>
#include <chrono>

#include "core/events/event.pb.h"
#include "core/state/evolve_elasticsearch.h"
#include "core/state/fleet_state.h"
#include "reconcilers/plan/facts/shard_limits.h"
#include "reconcilers/plan/requests/requests.h"

namespace esaas::reconcile {
namespace {

constexpr Duration kFirstRerouteAfter = std::chrono::minutes{1};

constexpr std::array<std::string_view, 3> kWaitForUnassigned{rule::kClusterIsNotRed, rule::kShardsAreAssignedAgain,
                                                             rule::kWaitsForHealth};

bool has_copy(const View& view, ShardState state) {
  return std::ranges::any_of(view.fresh()->shards, [&](const ShardCopy& copy) { return copy.state == state; });
}

bool waits_for_copies(const View& view, const state::Hold& hold) {
  if (hold.rule() != rule::kDrainWaitsForShards) {
    return std::ranges::contains(kWaitForUnassigned, hold.rule()) && view.fresh()->health.unassigned_shards() > 0;
  }
  const state::Node* node = state::find_node(view.cluster(), hold.node());
  return node != nullptr && view.copies_on(*node) > 0;
}

event::Event reroute() {
  // 2.x ignores retry_failed. Without the filter the answer has the whole routing table.
  return intent_of({.purpose = std::string(state::kReroute),
                    .method = "POST",
                    .path = "/_cluster/reroute?retry_failed=true&filter_path=acknowledged"});
}

}  // namespace

void reconcile_rerouting(const View& view, Draft& draft) {
  const auto* asked = find_request(view.cluster(), {}, state::kReroute);
  const auto waits = [&](const state::Hold& hold) { return waits_for_copies(view, hold); };
  const bool is_awaited = view.fresh() != nullptr && std::ranges::any_of(view.cluster().holds(), waits);
  const Time since = view.now() - (is_awaited ? draft.wait(Timer::SHARD_COPIES) : Duration{});
  if (asked != nullptr && !asked->answered()) return repeat_request(view, draft, *asked);
  if (!is_awaited) return;
  const bool is_first = asked == nullptr || from_us(asked->intended_at_us()) < since;
  const Time due = is_first ? since + kFirstRerouteAfter : next_repeat(view, *asked);
  if (view.now() < due) return draft.check_at(due);
  draft.check_soon();
  if (has_copy(view, ShardState::kInitializing) || has_copy(view, ShardState::kRelocating)) return;
  event::Event intent = reroute();
  if (is_first) return draft.act(action::kAskElasticsearch, std::move(intent));
  intent.set_seq(asked->seq());
  draft.repeat(std::move(intent));
}

}  // namespace esaas::reconcile
