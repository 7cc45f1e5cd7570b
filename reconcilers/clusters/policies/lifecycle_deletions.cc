#include "reconcilers/clusters/policies/lifecycle_deletions.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <chrono>

#include "core/base/url.h"
#include "core/events/event.pb.h"
#include "core/gate/warrants.h"
#include "core/state/contents.h"
#include "reconcilers/clusters/policies/policy_runs.h"
#include "reconcilers/clusters/policies/policy_snapshots.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/requests/repository_writers.h"
#include "reconcilers/plan/requests/request_series.h"
#include "reconcilers/plan/steps/snapshots.h"

namespace esaas::reconcile {
namespace {

constexpr std::string_view kWrittenSince = "The index was written to, or has moved, since the snapshot began.";
constexpr Duration kPauseAfterWrites = std::chrono::minutes{1};
constexpr Duration kPauseAfterFailure = std::chrono::minutes{10};

WantedRequest deletion_of(const IndexStage& stage, const std::string& snapshot = {}) {
  model::Warrant warrant =
      gate::by_policy(stage.deleted_because + (snapshot.empty() ? "" : " Snapshot " + snapshot + " has all of it."));
  *warrant.add_basis() = figure("documents", stage.use.documents);
  *warrant.add_basis() = figure("bytes", stage.use.bytes);
  *warrant.add_basis() = figure("written_until", to_rfc3339(*stage.finished_at));
  return {.purpose = std::string(state::kLifecycleDelete),
          .subject = stage.index->name,
          .method = "DELETE",
          .path = "/" + percent_encode(stage.index->name),
          .warrant = std::move(warrant)};
}

/// No cluster's name has an underscore, so no snapshot schedule takes it for one of its own.
std::string snapshot_name_of(std::string index, Time now) {
  constexpr std::size_t kIndexBytesMax = 150;
  std::ranges::replace_if(index, [](unsigned char c) { return std::isalnum(c) == 0 && c != '.'; }, '-');
  return scheduled_name("index_" + index.substr(index.starts_with('.') ? 1 : 0, kIndexBytesMax), now);
}

void begin_snapshot(const View& view, Draft& draft, const IndexStage& stage) {
  const std::string name = snapshot_name_of(stage.index->name, view.now());
  std::vector<event::Event> events(1);
  event::PolicyRunBegan& began = *events.front().mutable_policy_run_began();
  began.set_policy(std::string(state::kLifecycleSnapshot));
  began.set_subject(subject_of(stage.rule->repository(), name));
  began.mutable_index()->set_name(stage.index->name);
  began.mutable_index()->set_created_at_us(stage.index->created_at_us);
  began.mutable_index()->set_writes(stage.use.writes);
  events.push_back(intent_of(
      snapshot_request(state::kLifecycleSnapshot, stage.rule->repository(), name, {stage.index->name}, false)));
  draft.act(action::kBeginPolicyRun, std::move(events));
}

/// The run lasts until the index is gone, so each attempt to delete it has just seen the snapshot.
void go_on(const View& view, Draft& draft, const state::PolicyRun& run, const std::vector<IndexStage>& stages) {
  const auto stage = std::ranges::find(stages, run.index().name(), [](const auto& one) { return one.index->name; });
  if (stage == stages.end() || stage->deleted_because.empty()) return finish_run(draft, run, {});
  const SnapshotInfo* snapshot = await_snapshot(view, draft, run, state::kLifecycleSnapshot);
  if (snapshot == nullptr) return;
  if (std::ranges::count(snapshot->indices, stage->index->name) == 0)
    return finish_run(draft, run, "The snapshot does not have the index.");
  if (stage->index->created_at_us != run.index().created_at_us() || stage->use.writes != run.index().writes())
    return finish_run(draft, run, std::string(kWrittenSince));
  const WantedRequest deletion = deletion_of(*stage, run.subject());
  const RequestAnswered answer = ask(view, draft, deletion);
  if (answer.progress != RequestProgress::kRefused) return;
  // A refusal from an earlier run.
  if (answer.request->answered_at_us() < run.began_at_us())
    return draft.act(action::kAskElasticsearch, intent_of(deletion));
  finish_run(draft, run, "The index could not be deleted: " + std::string(answer.why));
}

/// Empty: it can take a snapshot.
std::string why_unusable(const View& view, const std::string& repository) {
  if (std::ranges::count(view.fresh()->repositories, repository) == 0)
    return "Indices are due for deletion, but repository " + repository + " is not registered.";
  const auto refusal = has_other_writer(view, repository);
  return refusal ? refusal->why : std::string();
}

void snapshot_next(const View& view, Draft& draft, std::vector<const IndexStage*> due, std::string& why) {
  std::ranges::stable_sort(due, {}, &IndexStage::finished_at);
  const state::PolicyRun* last = last_run(view.cluster(), state::kLifecycleSnapshot);
  if (last != nullptr && !last->failure().empty()) {
    // The others go first: one index that always fails must not keep them all.
    const auto failed = std::ranges::find(due, last->index().name(), [](const auto* one) { return one->index->name; });
    if (failed != due.end()) {
      std::ranges::rotate(due, failed + 1);
      why += fmt::format(" {} is not deleted yet: {}", last->index().name(), last->failure());
      const Duration pause = due.back()->use.writes != last->index().writes() ? kPauseAfterWrites : kPauseAfterFailure;
      if (view.now() < from_us(last->began_at_us()) + pause) return;
    }
  }
  for (const IndexStage* stage : due) {
    const std::string unusable = why_unusable(view, stage->rule->repository());
    if (unusable.empty()) return begin_snapshot(view, draft, *stage);
    if (!why.contains(unusable)) why += " " + unusable;
  }
}

}  // namespace

void delete_due_indices(const View& view, Draft& draft, const std::vector<IndexStage>& stages, std::string& why) {
  RequestSeries series(view, draft, {}, state::kLifecycleDelete);
  const state::PolicyRun* run = last_run(view.cluster(), state::kLifecycleSnapshot);
  const bool is_running = run != nullptr && !run->finished();
  if (!is_running && holds_back_deletions(view, draft)) return;
  std::vector<const IndexStage*> to_snapshot;
  for (const IndexStage& stage : stages) {
    if (stage.deleted_because.empty() || (is_running && run->index().name() == stage.index->name)) continue;
    if (stage.rule->has_repository()) {
      to_snapshot.push_back(&stage);
    } else {
      series.put_right(deletion_of(stage), why);
    }
  }
  if (is_running) return go_on(view, draft, *run, stages);
  snapshot_next(view, draft, std::move(to_snapshot), why);
}

}  // namespace esaas::reconcile
