#include "reconcilers/rollout/write_stop.h"

#include <algorithm>
#include <array>

#include "core/events/event.pb.h"
#include "reconcilers/effects/elasticsearch/requests.h"
#include "reconcilers/plan/held.h"
#include "reconcilers/requests/policy_requests.h"
#include "reconcilers/rollout/allocation.h"
#include "reconcilers/rollout/recovery_guard.h"
#include "reconcilers/rollout/rollout.h"

namespace esaas::reconcile {
namespace {

std::string_view read_only_in(const std::optional<std::vector<model::Setting>>& settings) {
  if (!settings) return {};
  const auto found = std::ranges::find(*settings, kReadOnly, &model::Setting::key);
  return found == settings->end() ? std::string_view() : found->value();
}

/// By us or by the owner.
bool is_read_only(const Observation& seen) {
  std::string_view value = read_only_in(seen.transient_settings);
  if (value.empty()) value = read_only_in(seen.persistent_settings);
  return !value.empty() && value != "false" && value != "0" && value != "off" && value != "no";
}

WantedRequest read_only_request(std::string_view purpose, std::string_view value) {
  model::Setting setting;
  setting.set_key(std::string(kReadOnly));
  setting.set_value(std::string(value));
  return {.purpose = std::string(purpose),
          .method = "PUT",
          .path = "/_cluster/settings?master_timeout=10s&timeout=10s",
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

/// A synced flush fails while a write is under way. It is intended only under the block.
bool have_writes_ended(const View& view, Draft& draft) {
  if (!is_ending_writes(view)) return false;
  const Time since = view.now() - held_for(view, kWaitsForWrites);
  const state::ElasticsearchRequest* flush = find_flush(view.cluster(), "", 0);
  if (flush != nullptr && from_us(flush->intended_at_us()) >= since) {
    if (flush->accepted()) return true;
    if (!flush->answered() || view.now() < from_us(flush->answered_at_us()) + view.settings().poll_interval)
      return false;
  }
  draft.act("flush_all", flush_intended(view, ""));
  return false;
}

bool is_stop_under_way(const View& view, const Draft& draft) {
  if (draft.has_hold(kWaitsForWrites, "")) return true;
  if (std::ranges::any_of(std::array{"suspend_cluster", "stop_cluster", "stop_all_nodes"},
                          [&](std::string_view name) { return draft.has_action(name); }))
    return true;
  // Also while they start again, when the observation may still be of the former processes.
  return std::ranges::none_of(view.cluster().nodes(), [&](const state::Node& node) {
    return !view.is_companion(node) && is_joined(node) && !node.task().kill_intended();
  });
}

}  // namespace

bool is_ending_writes(const View& view) { return has_hold(view.cluster()); }

bool wait_for_writes_to_end(const View& view, Draft& draft) {
  if (view.fresh() == nullptr || !is_of_2x(view) || !has_replica(*view.fresh())) return true;
  if (held_for(view, kWaitsForWrites) >= kPreparationPatience) return true;
  std::string why = "The nodes stop once the cluster has turned new writes away and finished the earlier ones.";
  if (sees_all_answers(view) && !is_read_only(*view.fresh())) {
    put_right(view, draft, read_only_request(kStopWrites, kUntilTheStop), why);
  } else if (sees_all_answers(view) && have_writes_ended(view, draft)) {
    return true;
  }
  draft.hold(kWaitsForWrites, "", {std::move(why), {}});
  return false;
}

void reconcile_write_stop(const View& view, Draft& draft) {
  if (view.fresh() == nullptr || is_stop_under_way(view, draft)) return;
  if (const auto* request = find_unanswered(view.cluster())) return repeat_request(view, draft, *request);
  if (!shows_write_stop(*view.fresh())) return;
  // 2.x takes no transient setting away.
  const std::string_view owners = read_only_in(view.fresh()->persistent_settings);
  const auto* refused = find_request(view.cluster(), "", kResumeWrites);
  if (refused == nullptr || view.now() >= from_us(refused->answered_at_us()) + kPreparationPatience)
    draft.act("ask_elasticsearch", intent_of(read_only_request(kResumeWrites, owners.empty() ? "false" : owners)));
  draft.check_soon();
}

bool is_refused_by_write_stop(const state::Cluster& cluster, std::string_view why) {
  if (!why.contains("cluster read-only")) return false;
  const bool stops_all = cluster.phase() != state::CLUSTER_PHASE_RUNNING ||
                         (cluster.full_restart().prepared() && !cluster.full_restart().stopped());
  return stops_all || has_hold(cluster) || find_unanswered(cluster) != nullptr;
}

bool shows_write_stop(const Observation& observation) {
  return read_only_in(observation.transient_settings) == kUntilTheStop;
}

}  // namespace esaas::reconcile
