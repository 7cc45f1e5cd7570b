#include "reconcilers/rollout/write_stop.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "core/events/event.pb.h"
#include "core/state/following.h"
#include "reconcilers/engines/rest/request_answer.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/facts/answer_age.h"
#include "reconcilers/plan/cluster_settings.h"
#include "reconcilers/plan/held.h"
#include "reconcilers/requests/policy_requests.h"
#include "reconcilers/rollout/allocation.h"
#include "reconcilers/rollout/recovery_guard.h"
#include "reconcilers/rollout/rollout.h"

namespace esaas::reconcile {
namespace {

constexpr Duration kWriteLasts = std::chrono::seconds{10};

/// By us or by the owner.
bool is_read_only(const Observation& seen) {
  const std::string* value = value_in_force(seen, kReadOnly);
  return value != nullptr && !value->empty() && *value != "false" && *value != "0" && *value != "off" && *value != "no";
}

WantedRequest read_only_request(std::string_view purpose, std::string_view value) {
  model::Setting setting;
  setting.set_key(std::string(kReadOnly));
  setting.set_value(std::string(value));
  return {.purpose = std::string(purpose),
          .method = "PUT",
          .path = es::with_timeouts("/_cluster/settings"),
          .body = es::settings_body({}, {setting})};
}

bool has_hold(const state::Cluster& cluster) {
  return std::ranges::count(cluster.holds(), kWaitsForWrites, &state::Hold::rule) != 0;
}

const state::ElasticsearchRequest* find_unanswered(const state::Cluster& cluster) {
  const auto found = std::ranges::find_if(cluster.requests(), [](const state::ElasticsearchRequest& request) {
    return !request.answered() && (request.purpose() == kStopWrites || request.purpose() == kResumeWrites);
  });
  return found == cluster.requests().end() ? nullptr : &*found;
}

bool has_replica(const Observation& seen) {
  return std::ranges::any_of(seen.shards, [](const ShardCopy& copy) { return !copy.primary && !copy.node.empty(); });
}

/// 2.x reads the value in any letter case.
bool is_async(std::string_view durability) {
  return std::ranges::equal(durability, std::string_view("async"),
                            [](char one, char lower) { return (one | 0x20) == lower; });
}

bool is_async_by_default(const state::Cluster& cluster) {
  return std::ranges::any_of(cluster.spec().node_groups(), [](const model::NodeGroup& group) {
    return std::ranges::any_of(group.settings(), [](const model::Setting& setting) {
      return setting.key().ends_with("index.translog.durability") && is_async(setting.value());
    });
  });
}

/// Some shard acknowledges writes before they are on disk, and no started copy outlasts the stop of `node`. An empty
/// name stands for all nodes.
bool would_lose_unsynced_writes(const View& view, std::string_view node) {
  const bool by_default = is_async_by_default(view.cluster());
  std::set<std::string_view> indices;
  for (const IndexInfo& index : view.fresh()->indices) {
    if (index.translog_durability.empty() ? by_default : is_async(index.translog_durability))
      indices.insert(index.name);
  }
  std::map<std::pair<std::string_view, std::uint32_t>, bool> outlasts;
  for (const ShardCopy& copy : view.fresh()->shards) {
    const bool is_started = copy.state == ShardState::kStarted || copy.state == ShardState::kRelocating;
    if (is_started && indices.contains(copy.index))
      outlasts[{copy.index, copy.shard}] |= !node.empty() && copy.node != node;
  }
  return std::ranges::any_of(outlasts, [](const auto& shard) { return !shard.second; });
}

/// A synced flush fails while a write is under way. It is intended only under the block. It also fails while a shard
/// recovers; that failure shows the end of the writes too, once those that were queued have had their turn.
bool have_writes_ended(const View& view, Draft& draft) {
  if (!is_ending_writes(view)) return false;
  const Time since = view.now() - held_for(view, kWaitsForWrites);
  const state::ElasticsearchRequest* flush = find_flush(view.cluster(), "", 0);
  if (flush != nullptr && from_us(flush->intended_at_us()) >= since) {
    if (flush->accepted()) return true;
    if (!flush->answered()) {
      repeat_request(view, draft, *flush);
      return false;
    }
    const Time ended = from_us(flush->intended_at_us()) + kWriteLasts;
    if (flush->why() != es::kWritesAreRunning && ended >= since + kPreparationPatience) {
      draft.check_soon();
      return view.now() >= ended;
    }
    const Duration pause = std::max(view.settings().poll_interval, (view.now() - since) / 30);
    if (view.now() < from_us(flush->answered_at_us()) + pause) return false;
  }
  draft.act("flush_all", flush_intended(view, ""));
  return false;
}

bool is_stop_under_way(const View& view, const Draft& draft) {
  if (draft.has_hold(kWaitsForWrites, "")) return true;
  if (std::ranges::any_of(std::array{"suspend_cluster", "stop_cluster", "stop_all_nodes", "stop_node"},
                          [&](std::string_view name) { return draft.has_action(name); }))
    return true;
  const auto is_stopping = [&](const state::Node& node) {
    return view.holds_data(node) && node.task().kill_intended() && may_run(node) &&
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
  if (node != nullptr) return would_lose_unsynced_writes(view, node->name());
  return has_replica(*view.fresh()) || would_lose_unsynced_writes(view, {});
}

/// A hold whose sentence changes begins again, and with it the wait; so a refusal has a hold of its own.
void hold_for_writes(Draft& draft) {
  draft.hold(kWaitsForWrites, "",
             {"The nodes stop once the cluster has turned new writes away and finished the earlier ones.", {}});
}

bool end_writes(const View& view, Draft& draft) {
  if (is_overridden(view, kWaitsForWrites, "")) return true;
  // Another node has asked in this plan.
  if (draft.has_hold(kWaitsForWrites, ""))
    return std::ranges::any_of(draft.repeats(), &event::Event::has_task_kill_intended);
  std::string refusal;
  if (sees_all_answers(view) && !is_read_only(*view.fresh())) {
    put_right(view, draft, read_only_request(kStopWrites, kUntilTheStop), refusal);
  } else if (sees_all_answers(view) && have_writes_ended(view, draft)) {
    return true;
  }
  hold_for_writes(draft);
  if (!refusal.empty()) draft.hold(kWriteStopRefused, "", {"The cluster cannot be made read-only." + refusal, {}});
  return false;
}

bool wait_to_stop(const View& view, Draft& draft, const state::Node* node) {
  if (view.fresh() == nullptr || !is_of_2x(view)) return true;
  if (is_from_before_request(view)) {
    draft.check_soon();
    return false;
  }
  return !endangers_writes(view, node) || end_writes(view, draft);
}

}  // namespace

bool is_ending_writes(const View& view) { return has_hold(view.cluster()); }

bool wait_for_writes_to_end(const View& view, Draft& draft) { return wait_to_stop(view, draft, nullptr); }

bool wait_for_writes_to_end(const View& view, Draft& draft, const state::Node& node) {
  return !view.holds_data(node) || wait_to_stop(view, draft, &node);
}

bool end_writes_for_lost_kill(const View& view, Draft& draft, const state::Node& node) {
  const state::Cluster& cluster = view.cluster();
  const bool is_destroyed = cluster.phase() == state::CLUSTER_PHASE_DELETING || state::is_released(cluster);
  if (is_destroyed || view.fresh() == nullptr || !is_of_2x(view)) return true;
  const bool stops_all = cluster.phase() != state::CLUSTER_PHASE_RUNNING || cluster.has_full_restart();
  if (!view.holds_data(node) || !endangers_writes(view, stops_all ? nullptr : &node)) return true;
  if (!end_writes(view, draft)) return false;
  // A repeat is not logged, so only the hold keeps the block until the node has stopped.
  if (!draft.has_hold(kWaitsForWrites, "")) hold_for_writes(draft);
  return true;
}

void reconcile_write_stop(const View& view, Draft& draft) {
  if (view.fresh() == nullptr || is_stop_under_way(view, draft)) return;
  if (const auto* request = find_unanswered(view.cluster())) return repeat_request(view, draft, *request);
  if (!shows_write_stop(*view.fresh())) return;
  // 2.x takes no transient setting away.
  const std::string* owners = value_in(view.fresh()->persistent_settings, kReadOnly);
  const std::string value = owners == nullptr || owners->empty() ? "false" : *owners;
  // Not by put_right, whose pause of minutes would keep clients from writing for as long.
  const auto* refused = find_request(view.cluster(), "", kResumeWrites);
  if (refused == nullptr || view.now() >= from_us(refused->answered_at_us()) + kPreparationPatience)
    draft.act("ask_elasticsearch", intent_of(read_only_request(kResumeWrites, value)));
  draft.check_soon();
}

bool is_refused_by_write_stop(const state::Cluster& cluster, std::string_view why) {
  if (!why.contains("cluster read-only")) return false;
  const bool stops_all = cluster.phase() != state::CLUSTER_PHASE_RUNNING ||
                         (cluster.full_restart().prepared() && !cluster.full_restart().stopped());
  return stops_all || has_hold(cluster) || find_unanswered(cluster) != nullptr;
}

bool shows_write_stop(const Observation& observation) {
  const std::string* value = value_in(observation.transient_settings, kReadOnly);
  return value != nullptr && *value == kUntilTheStop;
}

}  // namespace esaas::reconcile
