#include "reconcilers/before7/first_commit.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <ranges>
#include <string_view>
#include <vector>

#include "core/model/rule_ids.h"
#include "core/state/evolve_elasticsearch.h"
#include "core/state/following.h"
#include "reconcilers/plan/requests/index_replicas.h"
#include "reconcilers/plan/requests/request_series.h"
#include "reconcilers/plan/steps/write_block.h"

namespace esaas::reconcile {
namespace {

/// After a refusal. Clients cannot write meanwhile, so the usual pause of minutes is too long.
constexpr Duration kRefusedPauseMin = std::chrono::seconds{2};
constexpr Duration kRefusedPauseMax = std::chrono::minutes{1};

/// A close or a switch sets and lifts the same setting, and relies on it meanwhile.
bool do_others_use_blocks(const View& view) {
  const auto closes = [](const state::Operation* one) { return one->request().has_close_indices(); };
  const auto switches = [](const state::Cluster* follower) {
    const model::CopyStage stage = follower->following().stage();
    return stage == model::COPY_STAGE_LAST_PASS || stage == model::COPY_STAGE_UNBLOCKING;
  };
  const state::FleetState* fleet = view.input().fleet;
  return view.cluster().has_write_blocks() || std::ranges::any_of(view.input().side_operations, closes) ||
         (fleet != nullptr && std::ranges::any_of(state::followers_of(*fleet, view.cluster()), switches));
}

bool is_changing_block(const state::ElasticsearchRequest& request) {
  return !request.answered() &&
         (request.purpose() == state::kBlockUntilCommitted || request.purpose() == state::kUnblockCommitted);
}

/// A repeat may come hours later, and would replace a block that the owner has set since. Returns whether any request
/// is unanswered.
bool repeat_changes_of_block(const View& view, Draft& draft) {
  auto unanswered = view.cluster().requests() | std::views::filter(is_changing_block);
  if (unanswered.empty()) return false;
  if (view.fresh() == nullptr) return true;
  std::set<std::string_view> blocked_by_owner;
  for (const IndexInfo& index : view.fresh()->indices) {
    if (index.blocks_writes && !index.awaits_commit) blocked_by_owner.insert(index.name);
  }
  const auto is_blocked_by_owner = [&](auto name) { return blocked_by_owner.contains(std::string_view(name)); };
  for (const state::ElasticsearchRequest& request : unanswered) {
    if (std::ranges::any_of(std::views::split(request.subject(), ','), is_blocked_by_owner)) {
      withdraw_request(draft, request);
    } else {
      repeat_request(view, draft, request);
    }
  }
  return true;
}

/// Intends the request, unless it is under way or was refused just now. Returns the last refusal, if any.
std::string send(const View& view, Draft& draft, RequestSeries& series, const WantedRequest& wanted) {
  const state::ElasticsearchRequest* last = series.find(wanted.subject);
  if (last == nullptr) series.intend(wanted);
  if (last == nullptr || !last->answered()) return {};
  const Time refused = from_us(last->answered_at_us());
  const Duration lasted = refused - from_us(view.cluster().health_since_at_us());
  const Time due = refused + std::clamp(lasted / 2, kRefusedPauseMin, kRefusedPauseMax);
  if (view.now() >= due) series.intend(wanted);
  draft.check_at(due);
  return last->why();
}

/// Returns a refusal, if any.
std::string flush_and_unblock(const View& view, Draft& draft, const std::vector<std::string>& blocked) {
  std::set<std::string_view> red;
  for (const ShardCopy& copy : view.fresh()->shards) {
    const bool is_started = copy.state == ShardState::kStarted || copy.state == ShardState::kRelocating;
    if (copy.primary && !is_started) red.insert(copy.index);
  }
  std::string refusal;
  std::vector<std::string> committed;
  RequestSeries flushes(view, draft, {}, state::kConfirmCommit);
  for (const std::string& index : blocked) {
    if (red.contains(index)) continue;
    if (const auto* flush = flushes.find(index); flush != nullptr && flush->accepted()) {
      committed.push_back(index);
    } else {
      refusal = std::max(refusal, send(view, draft, flushes, synced_flush_request(state::kConfirmCommit, index)));
    }
  }
  RequestSeries lifts(view, draft, {}, state::kUnblockCommitted);
  for (const std::string& part : joined_in_parts(committed))
    refusal = std::max(refusal, send(view, draft, lifts, write_block_request(state::kUnblockCommitted, part, false)));
  return refusal;
}

}  // namespace

bool block_until_committed(const View& view, Draft& draft, const std::set<std::string>& indices) {
  if (do_others_use_blocks(view)) return false;
  std::vector<std::string> writable;
  for (const IndexInfo& index : view.fresh()->indices) {
    if (indices.contains(index.name) && !index.awaits_commit) writable.push_back(index.name);
  }
  RequestSeries blocks(view, draft, {}, state::kBlockUntilCommitted);
  for (const std::string& part : joined_in_parts(writable))
    send(view, draft, blocks, block_until_committed_request(part));
  return writable.empty();
}

void reconcile_first_commit(const View& view, Draft& draft) {
  const bool changes_block = repeat_changes_of_block(view, draft);
  const bool flushes = repeat_unanswered(view, draft, {state::kConfirmCommit});
  if (view.fresh() == nullptr) return draft.hold_as_before(rule::kWaitsForFirstCommit);
  std::vector<std::string> blocked;
  for (const IndexInfo& index : view.fresh()->indices) {
    // A read-only index would have the engine refuse a request for all of them.
    if (index.awaits_commit && index.open && !index.is_read_only) blocked.push_back(index.name);
  }
  if (blocked.empty()) return;
  const bool may_act = !changes_block && !flushes && sees_all_answers(view) && !do_others_use_blocks(view);
  const std::string refusal = may_act ? flush_and_unblock(view, draft, blocked) : std::string();
  std::string why = fmt::format(
      "Writes to {} are refused until the shards that are started empty have been flushed. If the index stays red, see "
      "waits_for_first_commit in the manual.",
      listed(blocked));
  if (!refusal.empty()) why += " Elasticsearch says: " + refusal;
  draft.hold_also(rule::kWaitsForFirstCommit, "", {std::move(why), {figure("indices", blocked.size())}});
}

bool waits_for_first_commit(const state::Cluster& cluster) {
  return std::ranges::contains(cluster.holds(), rule::kWaitsForFirstCommit, &state::Hold::rule) ||
         std::ranges::any_of(cluster.requests(), is_changing_block);
}

bool shows_block_until_committed(const Observation& observation) {
  return std::ranges::any_of(observation.indices, &IndexInfo::awaits_commit);
}

}  // namespace esaas::reconcile
