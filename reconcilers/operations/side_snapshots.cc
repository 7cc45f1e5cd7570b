// Snapshots: a repository, a snapshot, and its end. Elasticsearch answers at once and works on; whether it came true is
// then looked at.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/operations/side_operation.h"
#include "reconcilers/requests/questions.h"
#include "reconcilers/requests/repository_writers.h"
#include "reconcilers/requests/snapshots.h"

namespace esaas::reconcile {
namespace {

/// What was accepted and does not show for so long is not there.
constexpr Duration kShowsWithin = std::chrono::minutes{1};
/// A repository that Elasticsearch can not read for so long is not read the next moment either.
constexpr Duration kReadableWithin = std::chrono::minutes{1};
/// Clocks of machines differ.
constexpr Duration kClockSkew = std::chrono::seconds{10};
/// Elasticsearch looks at its clock a few times a second, and takes what it saw last.
constexpr Duration kClockStep = std::chrono::seconds{1};

/// One of that name is there: ours, of a request whose answer was lost, or somebody's. A controller that was started
/// anew repeats a request at once, so one that was answered soon may be a repetition too: then only what began after
/// the intent is ours.
bool is_ours(const View& view, const state::ElasticsearchRequest& request, const SnapshotInfo& snapshot) {
  const Duration tolerance = may_have_been_sent_twice(view, request) ? kClockSkew : kClockStep;
  return snapshot.started_at_us + tolerance.count() >= request.intended_at_us();
}

void wait_for_snapshot(SideOperation& operation, const std::string& name, const SnapshotInfo* snapshot) {
  operation.hold(kSideOperationWaitsForSnapshot, "Elasticsearch is taking snapshot " + name + ".",
                 {figure("state", snapshot == nullptr ? std::string("not seen") : snapshot->state)});
}

void look_at_snapshot(SideOperation& operation, const std::string& name, const SnapshotInfo& snapshot,
                      const state::ElasticsearchRequest& request) {
  if (snapshot.state == "SUCCESS") return operation.succeed("Snapshot " + name + " is complete.");
  if (snapshot.state == "IN_PROGRESS") return wait_for_snapshot(operation, name, &snapshot);
  if (snapshot.state == "MISSING") {
    const bool is_due = operation.view().fresh()->observed_at - from_us(request.answered_at_us()) > kShowsWithin;
    if (!is_due) return wait_for_snapshot(operation, name, &snapshot);
    return operation.fail("Elasticsearch accepted the request but does not list snapshot " + name + ".");
  }
  operation.fail(
      fmt::format("Snapshot {} is {}{}", name, snapshot.state, snapshot.reason.empty() ? "." : ": " + snapshot.reason));
}

/// Elasticsearch lists what it is taking into the repository, and fails to list the snapshot. The operation is held,
/// and fails when that lasts. Returns false if it is not so.
bool waits_for_repository(SideOperation& operation, const Observation& seen, const std::string& repository,
                          const std::string& fails_with) {
  if (!asks_for_running_snapshots(seen.asked, repository)) return false;
  if (std::ranges::count(seen.unreadable_repositories, repository) == 0) return false;
  const View& view = operation.view();
  const auto& holds = view.cluster().holds();
  const auto held = std::ranges::find(holds, kSideOperationWaitsForRepository, &state::Hold::rule);
  if (held != holds.end() && view.now() - from_us(held->since_at_us()) > kReadableWithin) {
    operation.fail(
        fmt::format("{}Elasticsearch cannot read repository {}: register it again to fix this or see the cause.",
                    fails_with, repository));
  } else {
    operation.hold(kSideOperationWaitsForRepository, "Elasticsearch cannot read repository " + repository + ".");
  }
  return true;
}

/// What is there of a name, by a look from before anything is asked.
struct Look {
  bool is_known = false;                   ///< else the operation is held
  const SnapshotInfo* snapshot = nullptr;  ///< null: the repository is not registered
};

Look look_before(SideOperation& operation, const std::string& repository, const std::string& snapshot) {
  const Observation* seen = operation.seen();
  if (seen != nullptr && std::ranges::find(seen->repositories, repository) == seen->repositories.end()) return {true};
  const SnapshotInfo* found = seen == nullptr ? nullptr : find_snapshot(*seen, repository, snapshot);
  if (found == nullptr && seen != nullptr && waits_for_repository(operation, *seen, repository, {})) return {};
  if (found == nullptr) {
    operation.hold(kSideOperationWaitsForSnapshot,
                   "Elasticsearch has not yet reported whether it has " + subject_of(repository, snapshot) + ".");
  }
  return {found != nullptr, found};
}

bool is_read_only(const Observation& seen, const std::string& repository) {
  const auto found = std::ranges::find(seen.repository_infos, repository, &model::Repository::name);
  return found != seen.repository_infos.end() && found->read_only();
}

/// Another cluster writes to the repository: then the operation has failed.
bool may_write(SideOperation& operation, const std::string& repository) {
  const auto refusal = has_other_writer(operation.view(), repository);
  if (refusal) operation.fail(refusal->why);
  return !refusal;
}

}  // namespace

void reconcile_repository(SideOperation& operation) {
  const model::RegisterRepository& wanted = operation.request().register_repository();
  const std::string& name = wanted.repository();
  const Registration registration = registration_of(operation.view(), operation.record());
  const auto put = [&](std::string_view purpose, bool read_only) {
    return operation.ask(
        {.purpose = std::string(purpose),
         .subject = name,
         .method = "PUT",
         .path = es::with_timeouts("/_snapshot/" + path_escaped(name)),
         .body = es::repository_body(registration.location, read_only, wanted.type(), wanted.client())});
  };
  RequestAnswered answer = put("register_repository", registration.read_only);
  // From 7.x on one that somebody else wrote to is out of use until its settings have changed.
  if (answer.progress == RequestProgress::kRefused &&
      answer.why.find("do not match its expected state") != std::string_view::npos) {
    answer = put("renew_repository", true);
    if (answer.progress == RequestProgress::kAccepted)
      answer = put("register_renewed_repository", registration.read_only);
  }
  if (answer.progress == RequestProgress::kRefused) return operation.fail(std::string(answer.why));
  if (answer.progress == RequestProgress::kWaits) return;
  // Until the state knows who writes there, this open operation tells it to the registrations of other clusters.
  const Observation* seen = operation.seen_after(answer.request->answered_at_us());
  if (seen == nullptr && operation.view().input().fleet != nullptr) return;
  if (seen != nullptr ? is_read_only(*seen, name) : registration.read_only) {
    return operation.succeed(
        fmt::format("Repository {} is registered read-only: {}.", name, registration.why_read_only));
  }
  operation.succeed("Every node can write to repository " + name + ".");
}

void reconcile_take_snapshot(SideOperation& operation) {
  const model::TakeSnapshot& wanted = operation.request().take_snapshot();
  const std::string name = subject_of(wanted.repository(), wanted.snapshot());
  if (operation.find(kTakeSnapshot, name) == nullptr) {
    if (!may_write(operation, wanted.repository())) return;
    // One that is there already is somebody's: so that "there is one", later, means that ours was taken.
    const Look look = look_before(operation, wanted.repository(), wanted.snapshot());
    if (!look.is_known) return;
    if (look.snapshot != nullptr && look.snapshot->state != "MISSING") {
      return operation.fail(fmt::format("Snapshot {} already exists: {}.", name, look.snapshot->state));
    }
  }
  const RequestAnswered answer =
      operation.ask({.purpose = std::string(kTakeSnapshot),
                     .subject = name,
                     .method = "PUT",
                     .path = snapshot_path(wanted.repository(), wanted.snapshot()) + "?wait_for_completion=false",
                     .body = es::snapshot_body({wanted.indices().begin(), wanted.indices().end()}, true)});
  if (answer.progress == RequestProgress::kWaits) return;
  const bool is_taken = answer.progress == RequestProgress::kRefused && is_name_taken(answer.why);
  if (answer.progress == RequestProgress::kRefused && !is_taken) return operation.fail(std::string(answer.why));
  const Observation* seen = operation.seen_after(answer.request->answered_at_us());
  const SnapshotInfo* snapshot =
      seen == nullptr ? nullptr : find_snapshot(*seen, wanted.repository(), wanted.snapshot());
  if (snapshot == nullptr && seen != nullptr &&
      waits_for_repository(operation, *seen, wanted.repository(), "Snapshot " + name + " is no longer in progress. ")) {
    return;
  }
  if (snapshot == nullptr) return wait_for_snapshot(operation, name, nullptr);
  if (is_taken && !is_ours(operation.view(), *answer.request, *snapshot))
    return operation.fail(std::string(answer.why));
  look_at_snapshot(operation, name, *snapshot, *answer.request);
}

void reconcile_delete_snapshot(SideOperation& operation) {
  constexpr std::string_view kPurpose = "delete_snapshot";
  const model::DeleteSnapshot& wanted = operation.request().delete_snapshot();
  const std::string name = subject_of(wanted.repository(), wanted.snapshot());
  if (operation.find(kPurpose, name) == nullptr) {
    if (!may_write(operation, wanted.repository())) return;
    // Only what is seen is deleted: so that "there is none", later, means that it is gone.
    const Look look = look_before(operation, wanted.repository(), wanted.snapshot());
    if (!look.is_known) return;
    if (look.snapshot == nullptr) return operation.fail("There is no repository " + wanted.repository() + ".");
    if (look.snapshot->state == "MISSING") {
      const std::string& reason = look.snapshot->reason;
      return operation.fail(reason.empty() ? "There is no snapshot " + name + "." : reason);
    }
  }
  const RequestAnswered answer = operation.ask({.purpose = std::string(kPurpose),
                                                .subject = name,
                                                .method = "DELETE",
                                                .path = snapshot_path(wanted.repository(), wanted.snapshot()),
                                                .warrant = operation.warrant()});
  if (answer.progress == RequestProgress::kWaits) return;
  const bool is_gone = answer.why.find("snapshot_missing_exception") != std::string_view::npos;
  if (answer.progress == RequestProgress::kAccepted || is_gone) {
    return operation.succeed("Snapshot " + name + " is deleted.");
  }
  operation.fail(std::string(answer.why));
}

}  // namespace esaas::reconcile
