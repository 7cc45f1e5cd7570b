#include "reconcilers/nodes/rerouting.h"

#include <algorithm>
#include <array>
#include <chrono>

#include "core/base/contains.h"
#include "core/events/event.pb.h"
#include "core/state/evolve_elasticsearch.h"
#include "core/state/fleet_state.h"
#include "reconcilers/facts/shard_limits.h"
#include "reconcilers/requests/requests.h"

namespace esaas::reconcile {
namespace {

constexpr Duration kPauseMin = std::chrono::minutes{1};
constexpr Duration kPauseMax = std::chrono::hours{1};

constexpr std::array<std::string_view, 3> kWaitForUnassigned{"cluster_is_not_red", "shards_are_assigned_again",
                                                             "waits_for_health"};

bool has_copy(const View& view, ShardState state) {
  return std::ranges::any_of(view.fresh()->shards, [&](const ShardCopy& copy) { return copy.state == state; });
}

bool waits_for_copies(const View& view, const state::Hold& hold) {
  if (hold.rule() != kDrainWaits) {
    return contains(kWaitForUnassigned, hold.rule()) && view.fresh()->health.unassigned_shards() > 0;
  }
  const state::Node* node = state::find_node(view.cluster(), hold.node());
  return node != nullptr && view.copies_on(*node) > 0;
}

/// When the oldest wait began.
std::optional<Time> waits_since(const View& view) {
  std::optional<Time> oldest;
  for (const state::Hold& hold : view.cluster().holds()) {
    const Time since = from_us(hold.since_at_us());
    if ((!oldest || since < *oldest) && waits_for_copies(view, hold)) oldest = since;
  }
  return oldest;
}

Time next_try(Time since, const state::ElasticsearchRequest* last) {
  const Time tried = last == nullptr ? since : std::max(since, from_us(last->intended_at_us()));
  return tried + std::clamp<Duration>(tried - since, kPauseMin, kPauseMax);
}

}  // namespace

void reconcile_rerouting(const View& view, Draft& draft) {
  const auto* last = find_request(view.cluster(), {}, state::kReroute);
  if (last != nullptr && !last->answered()) return repeat_request(view, draft, *last);
  const auto since = view.fresh() == nullptr ? std::nullopt : waits_since(view);
  if (!since) return;
  if (const Time due = next_try(*since, last); view.now() < due) return draft.check_at(due);
  if (has_copy(view, ShardState::kInitializing) || has_copy(view, ShardState::kRelocating)) return;
  // 2.x ignores retry_failed. Without the filter the answer has the whole routing table.
  draft.act("ask_elasticsearch", intent_of({.purpose = std::string(state::kReroute),
                                            .method = "POST",
                                            .path = "/_cluster/reroute?retry_failed=true&filter_path=acknowledged"}));
}

}  // namespace esaas::reconcile
