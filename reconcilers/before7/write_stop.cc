#include "reconcilers/before7/write_stop.h"

#include <algorithm>
#include <array>
#include <map>

#include "core/base/text.h"
#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "core/state/following.h"
#include "core/state/launch_inputs.h"
#include "core/state/removals.h"
#include "reconcilers/before7/recovery_guard.h"
#include "reconcilers/before7/translog_sync.h"
#include "reconcilers/engines/rest/errors.h"
#include "reconcilers/engines/rest/write_block.h"
#include "reconcilers/plan/cluster_settings.h"
#include "reconcilers/plan/facts/allocation_setting.h"
#include "reconcilers/plan/requests/policy_requests.h"
#include "reconcilers/plan/steps/write_block.h"

namespace esaas::reconcile {
namespace {

constexpr Duration kWriteLasts = std::chrono::seconds{10};

const state::ElasticsearchRequest* find_unanswered(const state::Cluster& cluster) {
  const auto found = std::ranges::find_if(cluster.requests(), [](const state::ElasticsearchRequest& request) {
    return !request.answered() && (request.purpose() == kStopWrites || request.purpose() == kResumeWrites);
  });
  return found == cluster.requests().end() ? nullptr : &*found;
}

bool has_replica(const Observation& seen) {
  return std::ranges::any_of(seen.shards, [](const ShardCopy& copy) { return !copy.primary && !copy.node.empty(); });
}

/// 2.x reads values in any letter case.
bool has_node_setting(const state::Cluster& cluster, std::string_view key, std::string_view value) {
  return std::ranges::any_of(cluster.spec().node_groups(), [&](const model::NodeGroup& group) {
    return state::is_in_use(cluster, group) &&
           std::ranges::any_of(group.settings(), [&](const model::Setting& setting) {
             return setting.key().ends_with(key) && lower_case(setting.value()) == value;
           });
  });
}

/// Only under the block.
bool have_writes_ended(const View& view, Draft& draft) {
  const auto since = state::timer_since(view.cluster(), Timer::END_OF_WRITES);
  if (!since) return false;
  const state::ElasticsearchRequest* flush = find_flush(view.cluster(), "", 0);
  if (flush != nullptr && from_us(flush->intended_at_us()) < *since) flush = nullptr;
  const Writes writes = writes_after(view, flush, *since);
  if (writes == Writes::kNeedFlush || writes == Writes::kRunning)
    draft.act(action::kFlushAll, flush_intended(view, ""));
  if (flush != nullptr && !flush->answered()) repeat_request(view, draft, *flush);
  // The timer began before the block, which may have come only just before a flush that failed.
  return writes == Writes::kEnded &&
         (flush->accepted() || view.now() >= from_us(flush->intended_at_us()) + kWriteLasts);
}

bool is_stop_under_way(const View& view, const Draft& draft) {
  if (draft.waits(Timer::END_OF_WRITES) || draft.has_hold(rule::kWaitsForWritesToEnd, "") || draft.stops()) return true;
  const auto is_stopping = [&](const state::Node& node) {
    return !view.keeps_nothing(node) && node.task().kill_intended() && may_run(node) &&
           view.now() < from_us(node.task().kill_intended_at_us()) + kWriteLasts;
  };
  if (std::ranges::any_of(view.cluster().nodes(), is_stopping)) return true;
  // Also while they start again, when the observation may still be of the former processes.
  return std::ranges::none_of(view.cluster().nodes(), [&](const state::Node& node) {
    return !view.is_companion(node) && is_joined(node) && !node.task().kill_intended();
  });
}

/// Of the stop of `node`; null stands for all nodes.
bool endangers_writes(const View& view, const state::Node* node) {
  const bool must_not_tie = node == nullptr || (writes_to_all_copies(view.cluster()) &&
                                                (view.copies_on(*node) > 0 || view.fresh()->master == node->name()));
  if (must_not_tie && has_replica(*view.fresh())) return true;
  return !indices_at_risk(view, node).empty();
}

bool end_writes(const View& view, Draft& draft) {
  // Another node has asked in this plan.
  if (draft.waits(Timer::END_OF_WRITES))
    return std::ranges::any_of(draft.repeats(), &event::Event::has_task_kill_intended);
  draft.wait(Timer::END_OF_WRITES);
  std::string refusal;
  if (sees_all_answers(view) && !is_read_only(*view.fresh())) {
    put_right(view, draft, read_only_request(kStopWrites, kUntilTheStop), refusal);
  } else if (sees_all_answers(view) && have_writes_ended(view, draft)) {
    return true;
  }
  draft.hold(rule::kWaitsForWritesToEnd, "",
             {"The nodes stop once the cluster has turned new writes away and finished the earlier ones.", {}});
  if (!refusal.empty())
    draft.hold(rule::kWriteStopIsRefused, "", {"The cluster cannot be made read-only." + refusal, {}});
  return false;
}

}  // namespace

bool is_read_only(const Observation& seen) {
  const std::string* value = value_in_force(seen, es::kClusterReadOnly);
  return value != nullptr && !value->empty() && *value != "false" && *value != "0" && *value != "off" && *value != "no";
}

bool has_async_translog(const state::Cluster& cluster, const IndexInfo& index) {
  if (index.translog_durability.empty()) return has_node_setting(cluster, "index.translog.durability", "async");
  return index.translog_durability == kSyncedForStop || lower_case(index.translog_durability) == "async";
}

std::vector<const IndexInfo*> indices_at_risk(const View& view, const state::Node* node) {
  std::map<std::string_view, const IndexInfo*> indices;
  for (const IndexInfo& index : view.fresh()->indices) {
    if (has_async_translog(view.cluster(), index)) indices[index.name] = &index;
  }
  std::map<std::pair<std::string_view, std::uint32_t>, bool> outlasts;
  for (const ShardCopy& copy : view.fresh()->shards) {
    const bool is_started = copy.state == ShardState::kStarted || copy.state == ShardState::kRelocating;
    if (is_started && indices.contains(copy.index))
      outlasts[{copy.index, copy.shard}] |= node != nullptr && copy.node != node->name();
  }
  std::vector<const IndexInfo*> at_risk;
  for (const auto& [shard, has_other_copy] : outlasts) {
    const IndexInfo* index = indices.at(shard.first);
    if (!has_other_copy && (at_risk.empty() || at_risk.back() != index)) at_risk.push_back(index);
  }
  return at_risk;
}

bool writes_to_all_copies(const state::Cluster& cluster) {
  return has_node_setting(cluster, "action.write_consistency", "all");
}

bool is_ending_writes(const View& view) { return state::timer_since(view.cluster(), Timer::END_OF_WRITES).has_value(); }

bool wait_for_writes_to_end(const View& view, Draft& draft, const state::Node* node, bool is_repeat) {
  if (is_overridden(view, rule::kWaitsForWritesToEnd, "")) return true;
  if (!is_of_2x(view)) return wait_for_synced_translogs(view, draft, node);
  if (view.fresh() != nullptr) return !endangers_writes(view, node) || end_writes(view, draft);
  if (node != nullptr || is_repeat || !must_heal_before_stop(view.cluster())) return true;
  draft.hold(rule::kWaitsForWritesToEnd, "",
             {"A node has failed and the cluster does not answer. That node starts again first, or the last writes "
              "could be lost.",
              {}});
  return false;
}

bool must_heal_before_stop(const state::Cluster& cluster) {
  const bool stops_all = cluster.phase() == state::CLUSTER_PHASE_RUNNING
                             ? cluster.has_full_restart() && !cluster.full_restart().stopped()
                             : cluster.phase() == state::CLUSTER_PHASE_SUSPENDED && !cluster.has_deleted();
  if (!stops_all) return false;
  bool one_runs = false;
  bool one_is_away = false;
  for (const state::Node& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group == nullptr || !state::holds_data(*group) || !is_reserved(node) ||
        node.place_seq() > node.task().launch_seq())
      continue;
    if (!can::kPromoteStaleCopies.contains(state::running_version(cluster, node))) continue;
    one_runs |= is_joined(node) && !node.task().kill_intended();
    one_is_away |= node.ever_joined() && !is_joined(node) && node.drain() != state::DRAIN_STATUS_FINISHED;
  }
  return one_runs && one_is_away;
}

void reconcile_write_stop(const View& view, Draft& draft) {
  if (view.fresh() == nullptr || is_stop_under_way(view, draft)) return;
  restore_async_translogs(view, draft);
  if (const auto* request = find_unanswered(view.cluster())) return repeat_request(view, draft, *request);
  if (!shows_write_stop(*view.fresh())) return;
  // 2.x takes no transient setting away.
  const std::string* owners = value_in(view.fresh()->persistent_settings, es::kClusterReadOnly);
  const std::string value = owners == nullptr || owners->empty() ? "false" : *owners;
  // Not by put_right, whose pause of minutes would keep clients from writing for as long.
  const auto* refused = find_request(view.cluster(), "", kResumeWrites);
  if (refused == nullptr || view.now() >= from_us(refused->answered_at_us()) + kPreparationPatience)
    draft.act(action::kAskElasticsearch, intent_of(read_only_request(kResumeWrites, value)));
  draft.check_soon();
}

bool is_refused_by_write_stop(const state::Cluster& cluster, std::string_view why) {
  if (es::kind_of_error(why) != es::ErrorKind::kClusterIsReadOnly) return false;
  const bool stops_all = cluster.phase() != state::CLUSTER_PHASE_RUNNING ||
                         (cluster.full_restart().prepared() && !cluster.full_restart().stopped());
  return stops_all || state::timer_since(cluster, Timer::END_OF_WRITES) || find_unanswered(cluster) != nullptr;
}

bool shows_write_stop(const Observation& observation) {
  const std::string* value = value_in(observation.transient_settings, es::kClusterReadOnly);
  return value != nullptr && *value == kUntilTheStop;
}

}  // namespace esaas::reconcile
