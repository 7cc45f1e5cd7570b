#include "reconcilers/clusters/policies/policy_snapshots.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <chrono>
#include <map>

#include "core/events/event.pb.h"
#include "core/gate/warrants.h"
#include "core/state/contents.h"
#include "core/state/policies.h"
#include "reconcilers/clusters/policies/policies.h"
#include "reconcilers/clusters/policies/policy_runs.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/requests/repository_writers.h"
#include "reconcilers/plan/requests/requests.h"
#include "reconcilers/plan/steps/snapshots.h"

namespace esaas::reconcile {
namespace {

constexpr std::string_view kTakePurpose = "policy_take_snapshot";

void begin(const View& view, Draft& draft, const model::SnapshotSchedule& schedule) {
  const std::string name = scheduled_name(view.cluster().name(), view.now());
  std::vector<event::Event> events(1);
  auto& payload = *events.front().mutable_policy_run_began();
  payload.set_policy(std::string(kPolicySnapshots));
  payload.set_subject(subject_of(schedule.repository(), name));
  *payload.add_basis() = figure("every_s", schedule.every_s());
  *payload.add_basis() = figure("keep", schedule.keep());
  events.push_back(intent_of(snapshot_request(kTakePurpose, schedule.repository(), name)));
  draft.act(action::kBeginPolicyRun, std::move(events));
}

bool is_incomplete(const SnapshotInfo& snapshot) { return snapshot.state == "PARTIAL" || snapshot.state == "FAILED"; }

/// Deletes one that is too many, after the run has made `taken`. False: there is nothing more to do.
bool delete_oldest(const View& view, Draft& draft, const state::PolicyRun& run, const SnapshotInfo& taken,
                   std::uint32_t keep) {
  const std::string& repository = taken.repository;
  if (has_other_writer(view, repository)) return false;
  const bool has_succeeded = taken.state == "SUCCESS";
  auto expired = expired_snapshots(view.fresh()->snapshots, view.cluster().name(), repository, keep);
  if (!has_succeeded) std::erase_if(expired, [](const SnapshotInfo* one) { return one->state == "SUCCESS"; });
  if (expired.empty()) return false;
  // Whole ones first: a damaged one that cannot be deleted must not keep them.
  const auto whole = std::ranges::find(expired, "SUCCESS", &SnapshotInfo::state);
  const SnapshotInfo* oldest = whole == expired.end() ? expired.front() : *whole;
  const std::string why = whole == expired.end()
                              ? fmt::format("The snapshot is incomplete, and the schedule keeps {} newer ones.", keep)
                              : fmt::format("The snapshot schedule keeps {}, and as many newer ones are whole.", keep);
  const WantedRequest request{.purpose = std::string(state::kDeleteScheduledSnapshot),
                              .subject = subject_of(repository, oldest->name),
                              .method = "DELETE",
                              .path = snapshot_path(repository, oldest->name),
                              .warrant = gate::by_policy(why)};
  const RequestAnswered answer = ask(view, draft, request);
  if (answer.progress != RequestProgress::kRefused) return true;
  if (from_us(answer.request->answered_at_us()) < from_us(run.began_at_us())) {
    // Of an earlier run: it is tried once in each.
    draft.act(action::kAskElasticsearch, intent_of(request));
    return true;
  }
  if (!has_succeeded) return false;
  finish_run(draft, run,
             fmt::format("The snapshot succeeded, but {} could not be deleted: {}", oldest->name, answer.why));
  return true;
}

void go_on(const View& view, Draft& draft, const state::PolicyRun& run, const model::SnapshotSchedule* schedule) {
  if (schedule == nullptr) return finish_run(draft, run, "The snapshot schedule was removed.");
  for (const SnapshotInfo& one : view.fresh()->snapshots) {
    if (!is_incomplete(one) || subject_of(one.repository, one.name) != run.subject()) continue;
    if (delete_oldest(view, draft, run, one, schedule->keep())) return draft.check_soon();
  }
  const SnapshotInfo* snapshot = await_snapshot(view, draft, run, kTakePurpose);
  if (snapshot != nullptr && !delete_oldest(view, draft, run, *snapshot, schedule->keep())) finish_run(draft, run, {});
}

/// A lifecycle rule is deleting an index, or taking its last snapshot, and began after `since`.
bool is_deleting_index(const state::Cluster& cluster, Time since) {
  const state::PolicyRun* run = last_run(cluster, state::kLifecycleSnapshot);
  if (run != nullptr && !run->finished() && from_us(run->began_at_us()) > since) return true;
  return std::ranges::any_of(cluster.requests(), [&](const state::ElasticsearchRequest& one) {
    return one.purpose() == state::kLifecycleDelete && !one.answered() && from_us(one.intended_at_us()) > since;
  });
}

void hold(Draft& draft, std::string why, Time next_check) {
  draft.hold(kPolicySnapshots, "", {std::move(why), {}}, next_check);
}

}  // namespace

std::string scheduled_name(std::string_view cluster, Time moment) {
  const auto day = std::chrono::floor<std::chrono::days>(moment);
  const std::chrono::year_month_day date(day);
  const std::chrono::hh_mm_ss time(std::chrono::floor<std::chrono::seconds>(moment - day));
  return fmt::format("esaas-{}-{:04}{:02}{:02}-{:02}{:02}{:02}", cluster, static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), time.hours().count(),
                     time.minutes().count(), time.seconds().count());
}

bool is_scheduled_name(std::string_view cluster, std::string_view name) {
  const std::string prefix = fmt::format("esaas-{}-", cluster);
  constexpr std::string_view kShape = "00000000-000000";
  if (!name.starts_with(prefix) || name.size() != prefix.size() + kShape.size()) return false;
  const std::string_view moment = name.substr(prefix.size());
  for (std::size_t i = 0; i < kShape.size(); ++i) {
    const bool is_digit = std::isdigit(static_cast<unsigned char>(moment[i])) != 0;
    if (kShape[i] == '0' ? !is_digit : moment[i] != '-') return false;
  }
  return true;
}

std::vector<const SnapshotInfo*> expired_snapshots(const std::vector<SnapshotInfo>& snapshots, std::string_view cluster,
                                                   std::string_view repository, std::uint32_t keep) {
  // Newest first: their names sort as their moments do. An observation may list a snapshot twice.
  std::map<std::string_view, const SnapshotInfo*, std::greater<>> ours;
  for (const SnapshotInfo& one : snapshots) {
    if (one.repository != repository || !is_scheduled_name(cluster, one.name)) continue;
    if (one.state == "SUCCESS" || is_incomplete(one)) ours.emplace(one.name, &one);
  }
  std::map<std::string_view, std::uint32_t> newer;  // by state
  std::vector<const SnapshotInfo*> expired;
  for (const auto& [name, one] : ours) {
    if (std::max(newer["SUCCESS"], newer[one->state]) >= std::max(keep, 1U)) expired.push_back(one);
    ++newer[one->state];
  }
  std::ranges::reverse(expired);
  return expired;
}

const SnapshotInfo* await_snapshot(const View& view, Draft& draft, const state::PolicyRun& run,
                                   std::string_view purpose) {
  const auto* request = find_request(view.cluster(), {}, purpose, {}, run.subject());
  if (request != nullptr && !request->answered()) {
    repeat_request(view, draft, *request);
    return nullptr;
  }
  const auto outcome =
      outcome_of_snapshot(view, run.subject(), request == nullptr ? "" : request->why(), from_us(run.began_at_us()));
  if (outcome.kind == SnapshotOutcome::kNotListed)
    finish_run(draft, run, "Elasticsearch accepted the request but does not list the snapshot.");
  if (!outcome.failure.empty()) finish_run(draft, run, outcome.failure);
  draft.check_soon();
  return outcome.kind == SnapshotOutcome::kDone ? outcome.snapshot : nullptr;
}

void keep_snapshots(const View& view, Draft& draft, const model::SnapshotSchedule* schedule) {
  const state::PolicyRun* run = last_run(view.cluster(), kPolicySnapshots);
  if (run != nullptr && !run->finished()) return go_on(view, draft, *run, schedule);
  if (schedule == nullptr) return;
  const std::chrono::seconds interval{schedule->every_s()};
  const Time due = run == nullptr ? view.now() : from_us(run->began_at_us()) + interval;
  if (view.now() < due) {
    draft.check_at(due);
    if (run != nullptr && !run->failure().empty()) {
      hold(draft, fmt::format("Scheduled snapshot {} failed: {}", run->subject(), run->failure()), due);
    }
    return;
  }
  const auto& registered = view.fresh()->repositories;
  if (std::ranges::find(registered, schedule->repository()) == registered.end()) {
    return hold(draft, "A snapshot is due, but repository " + schedule->repository() + " is not registered.",
                view.now() + std::chrono::minutes{1});
  }
  if (auto refusal = has_other_writer(view, schedule->repository())) {
    refusal->why = "A snapshot is due. " + refusal->why;
    return draft.hold(kPolicyRepositoryHasOneWriter, "", std::move(*refusal), view.now() + std::chrono::minutes{1});
  }
  if (is_deleting_index(view.cluster(), view.now() - interval)) return draft.check_soon();
  begin(view, draft, *schedule);
}

bool holds_back_deletions(const View& view, const Draft& draft) {
  if (draft.has_action(action::kBeginPolicyRun)) return true;
  const state::PolicyRun* run = last_run(view.cluster(), kPolicySnapshots);
  const model::Policies* policies = effective_policies(view.cluster(), view.input().tenant);
  return run != nullptr && !run->finished() && policies != nullptr &&
         view.now() < from_us(run->began_at_us()) + std::chrono::seconds{policies->snapshots().every_s()};
}

}  // namespace esaas::reconcile
