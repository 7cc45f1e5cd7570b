#include "reconcilers/clusters/policies/policy_lifecycle.h"

#include <fmt/format.h>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <chrono>
#include <set>

#include "core/base/url.h"
#include "core/events/event.pb.h"
#include "core/model/tiers.h"
#include "core/state/contents.h"
#include "reconcilers/clusters/policies/index_series.h"
#include "reconcilers/clusters/policies/lifecycle_deletions.h"
#include "reconcilers/clusters/policies/policy_runs.h"
#include "reconcilers/plan/requests/index_replicas.h"
#include "reconcilers/plan/requests/request_series.h"

namespace esaas::reconcile {
namespace {

namespace json = boost::json;

constexpr std::string_view kRolloverPurpose = "policy_lifecycle_rollover";
constexpr std::string_view kTierPurpose = "policy_lifecycle_tier";

bool is_lifecycles(const state::ElasticsearchRequest& request) {
  return request.purpose().starts_with(kPolicyLifecycle);
}

bool is_open(const state::PolicyRun& run) { return !run.finished() && run.policy().starts_with(kPolicyLifecycle); }

WantedRequest rollover_request(const View& view, const IndexStage& stage) {
  const std::string& name = stage.rollover_name;
  WantedRequest request{.purpose = std::string(kRolloverPurpose), .subject = stage.index->name, .method = "POST"};
  if (can::kRollover.contains(view.cluster().spec().version())) {
    // The condition holds for this index and not for a new one, so a repeat does nothing.
    request.path = "/" + percent_encode(name) + "/_rollover";
    request.body = fmt::format(R"({{"conditions":{{"max_docs":{}}}}})", stage.use.documents);
    return request;
  }
  const std::string& old = stage.index->name;
  const std::string next = fmt::format("{}-{:06}", old.substr(0, old.rfind('-')), *series_name_of(old).number + 1);
  if (!std::ranges::binary_search(view.fresh()->indices, next, {}, &IndexInfo::name))
    return {.purpose = request.purpose, .subject = next, .method = "PUT", .path = "/" + percent_encode(next)};
  const auto action = [&](const char* verb, const std::string& index) {
    return json::object{{verb, json::object{{"index", index}, {"alias", name}}}};
  };
  request.path = "/_aliases";
  request.body = json::serialize(json::object{{"actions", json::array{action("remove", old), action("add", next)}}});
  return request;
}

void roll_over(const View& view, Draft& draft, const std::vector<IndexStage>& stages, std::string& why) {
  RequestSeries series(view, draft, {}, kRolloverPurpose);
  for (const IndexStage& stage : stages) {
    if (stage.rolls_over) series.put_right(rollover_request(view, stage), why);
    const bool should_roll = stage.rule->has_rollover_after_s() || stage.rule->has_rollover_mib();
    if (should_roll && stage.index->name == stage.rule->indices() && stage.rollover_name.empty()) {
      why += fmt::format(" {} is an index, and only an alias or a data stream can roll over.", stage.index->name);
    }
  }
}

void move_between_tiers(const View& view, Draft& draft, const std::vector<IndexStage>& stages, std::string& why) {
  RequestSeries series(view, draft, {}, kTierPurpose);
  std::vector<std::string> crowded;
  for (const IndexStage& stage : stages) {
    if (stage.tier.empty() || !stage.deleted_because.empty()) continue;
    const auto [key, value] = model::filter_for_tier(stage.tier, view.cluster().spec().version());
    const std::vector<std::string>& filters = stage.index->filters;
    if (std::ranges::count(filters, fmt::format("{}={}", key, value)) != 0) continue;
    if (!expands_by_itself(*stage.index) && nodes_in_tier(view.cluster(), stage.tier) <= stage.index->replicas) {
      crowded.push_back(stage.index->name);
      continue;
    }
    series.put_right({.purpose = std::string(kTierPurpose),
                      .subject = stage.index->name,
                      .method = "PUT",
                      .path = "/" + percent_encode(stage.index->name) + "/_settings",
                      .body = fmt::format(R"({{"index.routing.allocation.{}":"{}"}})", key, value)},
                     why);
  }
  if (!crowded.empty())
    why += " The next tier has fewer nodes than these indices have copies: " + listed(crowded) + ".";
}

WantedRequest merge_request(const std::string& index, std::string_view action) {
  return {.purpose = std::string(state::kLifecycleMerge),
          .subject = index,
          .method = "POST",
          .path = fmt::format("/{}/{}", percent_encode(index), action)};
}

void end_merge(const View& view, Draft& draft, const state::PolicyRun& run) {
  const auto* request = find_request(view.cluster(), {}, state::kLifecycleMerge, {}, run.subject());
  if (request != nullptr && !request->answered()) return repeat_request(view, draft, *request);
  if (request != nullptr) return finish_run(draft, run, request->why());
  const auto use = view.fresh()->uses.find(run.subject());
  if (use != view.fresh()->uses.end() && use->second.is_merging) return;
  finish_run(draft, run, {});
  // The old segments stay on disk until the index is refreshed, and one that nobody searches is not.
  if (use != view.fresh()->uses.end())
    draft.act(action::kAskElasticsearch, intent_of(merge_request(run.subject(), "_refresh")));
}

/// One index at a time, in a cluster that has nothing else to do. Deletions come first: they wait while one runs.
void merge(const View& view, Draft& draft, const std::vector<IndexStage>& stages) {
  const state::PolicyRun* run = last_run(view.cluster(), state::kLifecycleMerge);
  if (run != nullptr && !run->finished()) return end_merge(view, draft, *run);
  const model::Health& health = view.fresh()->health;
  if (health.status() == model::HEALTH_STATUS_RED || health.relocating_shards() + health.initializing_shards() != 0)
    return;
  if (view.input().operation != nullptr || draft.has_action(action::kAskElasticsearch)) return;
  if (std::ranges::any_of(stages, [](const IndexStage& stage) { return !stage.deleted_because.empty(); }) &&
      (has_lifecycle_work(view.cluster()) || draft.has_action(action::kBeginPolicyRun)))
    return;
  const auto next =
      std::ranges::find_if(stages, [](const auto& one) { return one.merges && one.deleted_because.empty(); });
  if (next == stages.end()) return;
  std::vector<event::Event> events(1);
  event::PolicyRunBegan& began = *events.front().mutable_policy_run_began();
  began.set_policy(std::string(state::kLifecycleMerge));
  began.set_subject(next->index->name);
  *began.add_basis() = figure("segments", next->use.segments);
  events.push_back(intent_of(merge_request(next->index->name, "_forcemerge?max_num_segments=1")));
  draft.act(action::kBeginPolicyRun, std::move(events));
}

/// A request that has done its work may never be answered, as when the controller ended first. Nobody repeats it, and
/// it would stay in the state.
void withdraw_unwanted(const View& view, Draft& draft) {
  for (const state::ElasticsearchRequest& request : view.cluster().requests()) {
    if (!is_lifecycles(request) || request.answered()) continue;
    if (std::ranges::count(draft.repeats(), request.seq(), &event::Event::seq) != 0) continue;
    const Time due = from_us(request.intended_at_us()) + 2 * kRequestLasts;
    if (view.now() < due) {
      draft.check_at(due);
      continue;
    }
    withdraw_request(draft, request);
  }
}

/// A restored index is spared only once the restore has seen it, and a switch compares the indices of two clusters.
bool must_wait(const View& view) {
  const auto restores = [](const state::Operation* operation) { return operation->request().has_restore_snapshot(); };
  const auto switches = [](const state::Cluster* follower) {
    const model::CopyStage stage = follower->following().stage();
    return stage == model::COPY_STAGE_COMPARING || stage == model::COPY_STAGE_LAST_PASS ||
           stage == model::COPY_STAGE_RESCUING;
  };
  return std::ranges::any_of(view.input().side_operations, restores) || std::ranges::any_of(view.followers(), switches);
}

/// Only the log outlasts a restart of the controller, which forgets when an index was written to.
void note_spared(Draft& draft, const std::vector<IndexStage>& stages) {
  constexpr int kNamesMax = 1'000;
  // The engine keeps the time of creation, which stands for the writes just after it.
  constexpr Duration kFirstWrites = std::chrono::minutes{10};
  event::Event event;
  event::IndicesSpared& spared = *event.mutable_indices_spared();
  for (const IndexStage& stage : stages) {
    const bool is_later = stage.use.changed_at > from_us(stage.index->created_at_us) + kFirstWrites;
    if (!stage.spared_until || !is_later || spared.indices_size() == kNamesMax) continue;
    spared.add_indices(stage.index->name);
    spared.set_until_at_us(std::max(spared.until_at_us(), to_us(*stage.spared_until)));
  }
  if (!spared.indices().empty()) draft.act(action::kSpareIndices, std::move(event));
}

std::string surprises_in(const state::Cluster& cluster, const std::vector<IndexStage>& stages, Time now) {
  std::vector<std::string> spared;
  std::vector<std::string> ahead;
  std::set<const model::LifecycleRule*> applied;
  for (const IndexStage& stage : stages) {
    applied.insert(stage.rule);
    if (stage.spared_until || state::spared_until(cluster, stage.index->name) > now)
      spared.push_back(stage.index->name);
    if (stage.left_alone == kDatedAhead) ahead.push_back(stage.index->name);
  }
  std::string why;
  if (!spared.empty())
    why += " These indices have just arrived or were written to, and are spared for now: " + listed(spared) + ".";
  if (!ahead.empty()) why += " These indices are dated in the future: " + listed(ahead) + ".";
  for (const IndexStage& stage : stages) {
    if (stage.overruled == nullptr || !applied.insert(stage.overruled).second) continue;
    why += fmt::format(" The rule for {} applies to no index, because the one for {} comes first.",
                       stage.overruled->indices(), stage.rule->indices());
  }
  return why;
}

void carry_out(const View& view, Draft& draft, std::string& why) {
  if (must_wait(view)) {
    why = " The rules rest during a restore or a switch.";
    return;
  }
  const auto stages = lifecycle_stages(view.cluster(), *view.fresh(), view.now());
  if (!stages) {
    why = " " + stages.error().detail;
    return;
  }
  note_spared(draft, *stages);
  why = surprises_in(view.cluster(), *stages, view.now());
  roll_over(view, draft, *stages, why);
  move_between_tiers(view, draft, *stages, why);
  delete_due_indices(view, draft, *stages, why);
  merge(view, draft, *stages);
}

}  // namespace

bool has_lifecycle_work(const state::Cluster& cluster) {
  return std::ranges::any_of(cluster.policy_runs(), is_open) ||
         std::ranges::any_of(cluster.requests(), [](const auto& one) { return is_lifecycles(one) && !one.answered(); });
}

void keep_lifecycle(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  const Observation& seen = *view.fresh();
  if (!cluster.spec().has_lifecycle() || !why_lifecycle_rests(cluster).empty()) {
    for (const state::PolicyRun& run : cluster.policy_runs()) {
      if (is_open(run)) finish_run(draft, run, "The lifecycle rules no longer apply.");
    }
    return withdraw_unwanted(view, draft);
  }
  if (seen.asked.uses_in.empty() && seen.why_no_uses.empty()) return draft.hold_as_before(kPolicyLifecycle);
  std::string why;
  if (seen.why_no_uses.empty()) {
    carry_out(view, draft, why);
  } else {
    why = " The statistics of the indices cannot be read: " + seen.why_no_uses;
  }
  withdraw_unwanted(view, draft);
  if (!why.empty()) draft.hold(kPolicyLifecycle, "", {why.substr(1), {}}, view.now() + std::chrono::minutes{1});
}

}  // namespace esaas::reconcile
