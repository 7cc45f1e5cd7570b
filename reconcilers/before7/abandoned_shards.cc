#include "reconcilers/before7/abandoned_shards.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/events/event.pb.h"
#include "core/model/rule_ids.h"
#include "core/state/evolve_elasticsearch.h"
#include "core/state/node_facts.h"
#include "reconcilers/before7/first_commit.h"
#include "reconcilers/before7/write_stop.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/facts/warrants.h"
#include "reconcilers/plan/requests/index_replicas.h"
#include "reconcilers/plan/requests/requests.h"

namespace esaas::reconcile {
namespace {

/// The controller may notice an outage that late, and the master's clock may differ from its own.
constexpr Duration kNoticedWithin = std::chrono::minutes{2};
constexpr Duration kAgeMax = std::chrono::hours{24};
constexpr Duration kPauseMin = std::chrono::minutes{1};
constexpr Duration kPauseMax = std::chrono::hours{1};
constexpr std::size_t kCommandsMax = 500;
constexpr std::string_view kCommitAbandoned = "policy_commit_abandoned_shards";

/// Empty when one that may have files of a shard is not there to tell.
std::vector<std::string> data_nodes(const View& view) {
  std::vector<std::string> names;
  for (const state::Node& node : view.cluster().nodes()) {
    if (!view.holds_data(node) || (!node.has_task() && !state::has_place(node))) continue;
    if (!state::is_reserved(node) || !view.is_listed(node)) return {};
    names.push_back(node.name());
  }
  return names;
}

bool is_restoring(const View& view) {
  return std::ranges::any_of(view.input().side_operations,
                             [](const state::Operation* one) { return one->request().has_restore_snapshot(); });
}

struct Abandoned {
  std::vector<ShardName> shards;
  /// Indices that cannot get the block of first_commit.h, or whose owner's block it would replace.
  std::set<std::string> blocked;
};

Abandoned find_abandoned(const View& view, std::size_t count_max) {
  const Observation& seen = *view.fresh();
  const state::Outage& outage = view.cluster().outage();
  const Time oldest = std::max(
      {from_us(outage.since_at_us()) - kNoticedWithin, from_us(outage.volume_left_at_us()), view.now() - kAgeMax});
  Abandoned found;
  for (const ShardCopy& copy : seen.shards) {
    // The engine starts a new shard itself, once a node may take it.
    if (!copy.primary || copy.state != ShardState::kUnassigned || copy.is_new) continue;
    const auto index = std::ranges::lower_bound(seen.indices, copy.index, {}, &IndexInfo::name);
    if (index == seen.indices.end() || index->name != copy.index) continue;
    const Time created = from_us(index->created_at_us);
    if (created <= oldest || created > view.now() + kNoticedWithin) continue;
    ShardName name{copy.index, copy.shard};
    if (!std::ranges::binary_search(seen.shards_without_files, name)) continue;
    if (is_read_only(seen) || index->is_read_only || (index->blocks_writes && !index->awaits_commit)) {
      found.blocked.insert(copy.index);
    } else if (found.shards.size() < count_max) {
      found.shards.push_back(std::move(name));
    }
  }
  return found;
}

void hold_blocked(Draft& draft, const std::set<std::string>& indices) {
  draft.hold_also(rule::kWaitsForFirstCommit, "",
                  {fmt::format("Shards of {} are not started empty while their index or the cluster is blocked for "
                               "writes. Lift that block through the engine's own API.",
                               listed({indices.begin(), indices.end()})),
                   {}});
}

/// This flush waits up to a minute for the primary, so the shard usually has its commit at once.
void commit_once_started(Draft& draft, const std::set<std::string>& indices) {
  for (const std::string& part : joined_in_parts({indices.begin(), indices.end()})) {
    const std::string path =
        "/" + path_escaped(part) + "/_flush?force=true&wait_if_ongoing=true&ignore_unavailable=true";
    draft.act(action::kAskElasticsearch,
              intent_of({.purpose = std::string(kCommitAbandoned), .subject = part, .method = "POST", .path = path}));
  }
}

}  // namespace

void reconcile_abandoned_shards(const View& view, Draft& draft) {
  if (repeat_unanswered(view, draft, {kCommitAbandoned})) return;
  if (!view.cluster().has_outage() || !sees_all_answers(view) || view.fresh()->shards_without_files.empty()) return;
  const std::vector<std::string> nodes = data_nodes(view);
  if (nodes.empty() || is_restoring(view)) return;
  const auto [shards, blocked] = find_abandoned(view, std::max<std::size_t>(1, kCommandsMax / nodes.size()));
  if (!blocked.empty() && !shows_write_stop(*view.fresh())) hold_blocked(draft, blocked);
  if (shards.empty()) return;
  const std::string subject = fmt::format("{}/{}", shards.front().index, shards.front().shard);
  Time due = from_us(view.cluster().health_since_at_us());
  if (const auto* last = find_request(view.cluster(), {}, state::kStartAbandoned, {}, subject)) {
    // Shards that fail again are tried at growing intervals.
    const Time asked = from_us(last->intended_at_us());
    const Duration lasted = asked - from_us(view.cluster().outage().since_at_us());
    due = std::max(due, asked + std::clamp(lasted / 2, kPauseMin, kPauseMax));
  }
  if (view.now() < due) return draft.check_at(due);
  if (view.fresh()->observed_at < due) return draft.check_soon();
  std::set<std::string> indices;
  for (const ShardName& shard : shards) indices.insert(shard.index);
  if (!block_until_committed(view, draft, indices)) return;
  draft.act(action::kAskElasticsearch,
            intent_of({.purpose = std::string(state::kStartAbandoned),
                       .subject = subject,
                       .method = "POST",
                       .path = std::string(es::kEmptyPrimariesPath),
                       .body = es::empty_primaries_body(shards, nodes),
                       .warrant = seen_since(
                           view, to_us(due),
                           "These shards never started: their indices are new, and no node has files of them.")}));
  commit_once_started(draft, indices);
}

}  // namespace esaas::reconcile
