#include "reconcilers/before7/forced_moves.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <string>
#include <vector>

#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "core/state/evolve_elasticsearch.h"
#include "core/state/fleet_state.h"
#include "core/state/launch_inputs.h"
#include "reconcilers/engines/rest/shard_moves.h"
#include "reconcilers/plan/facts/shard_facts.h"
#include "reconcilers/plan/facts/shard_limits.h"
#include "reconcilers/plan/requests/requests.h"

namespace esaas::reconcile {
namespace {

/// The engine does not throttle explicit moves. This is its default for its own.
constexpr std::size_t kCopiesAtOnce = 2;
constexpr std::size_t kTargetsMax = 250;

struct Batch {
  std::string copies = {};  ///< their names
  std::vector<ShardMove> moves = {};
};

bool master_needs_moves(const View& view) {
  const state::Node* master = state::find_node(view.cluster(), view.fresh()->master);
  return master != nullptr && can::kMoveOnlyToRebalance.contains(state::running_version(view.cluster(), *master));
}

std::vector<const state::Node*> draining_nodes(const View& view) {
  std::vector<const state::Node*> nodes;
  for (const state::Hold& hold : view.cluster().holds()) {
    if (hold.rule() != rule::kDrainWaitsForShards) continue;
    const state::Node* node = state::find_node(view.cluster(), hold.node());
    if (node != nullptr && node->removing() && copies_to_move(view, *node) > 0) nodes.push_back(node);
  }
  return nodes;
}

/// The retry of failed shards may start moves of its own, which only a later observation shows.
bool sees_effect_of_retry(const View& view, Time waits_since) {
  const auto* retry = find_request(view.cluster(), {}, state::kReroute);
  return retry != nullptr && retry->answered() && from_us(retry->intended_at_us()) >= waits_since &&
         view.fresh()->observed_at > from_us(retry->answered_at_us());
}

bool is_under_way(const ShardCopy& copy) {
  return copy.state == ShardState::kInitializing || copy.state == ShardState::kRelocating;
}

/// Only the engine knows which nodes its rules allow, so each copy gets a move to every candidate, the emptiest first.
/// The engine makes the first one that it allows, and skips the rest.
Batch next_batch(const View& view, const std::vector<const state::Node*>& draining) {
  const std::vector<ShardCopy>& shards = view.fresh()->shards;
  std::map<std::string_view, std::size_t> load;
  std::map<ShardKey, std::vector<std::string_view>> holders;
  for (const ShardCopy& copy : shards) {
    ++load[copy.node];
    holders[key_of(copy)].push_back(copy.node);
  }
  const auto staying = departure_of(view, *draining.front()).staying;
  Batch batch;
  std::size_t count = 0;
  for (const ShardCopy& copy : shards) {
    if (!std::ranges::contains(draining, copy.node, &state::Node::name)) continue;
    auto targets = std::ranges::to<std::vector>(staying);
    std::erase_if(targets, [&](std::string_view node) { return std::ranges::contains(holders[key_of(copy)], node); });
    if (targets.empty()) continue;
    std::ranges::stable_sort(targets, {}, [&](std::string_view node) { return load[node]; });
    ++load[targets.front()];
    for (const std::string_view to : targets | std::views::take(kTargetsMax))
      batch.moves.push_back({{copy.index, copy.shard}, copy.node, std::string(to)});
    batch.copies += fmt::format("{}{}/{}@{}", count == 0 ? "" : ",", copy.index, copy.shard, copy.node);
    if (++count == kCopiesAtOnce) break;
  }
  return batch;
}

}  // namespace

void reconcile_forced_moves(const View& view, Draft& draft) {
  if (repeat_unanswered(view, draft, {state::kMoveShards})) return;
  if (view.fresh() == nullptr || !master_needs_moves(view)) return;
  const auto draining = draining_nodes(view);
  if (draining.empty()) return;
  if (!sees_effect_of_retry(view, view.now() - draft.wait(Timer::SHARD_COPIES))) return draft.check_soon();
  if (std::ranges::any_of(view.fresh()->shards, is_under_way)) return;
  const Batch batch = next_batch(view, draining);
  if (batch.moves.empty()) return;
  const std::string body = es::moves_body(batch.moves);
  // The state keeps no body of an answered request, so the subject tells whether this one is the same.
  const std::string subject = fmt::format("{} {:x}", batch.copies, std::hash<std::string>()(body));
  const auto* asked = find_request(view.cluster(), {}, state::kMoveShards, {}, subject);
  const Time due = asked == nullptr ? view.now() : next_repeat(view, *asked);
  if (view.now() < due) return draft.check_at(due);
  draft.check_soon();
  event::Event intent = intent_of({.purpose = std::string(state::kMoveShards),
                                   .subject = subject,
                                   .method = "POST",
                                   .path = std::string(es::kMovesPath),
                                   .body = body});
  if (asked == nullptr) return draft.act(action::kAskElasticsearch, std::move(intent));
  // Moves that the engine skipped are repeated without an event, so the log does not grow while nothing changes.
  intent.set_seq(asked->seq());
  draft.repeat(std::move(intent));
}

}  // namespace esaas::reconcile
