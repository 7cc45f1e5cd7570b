// Snapshots: a repository, a snapshot, and its end. Elasticsearch answers at once and works on; whether it came true is
// then looked at.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "reconcilers/engines/rest/errors.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/requests/questions.h"
#include "reconcilers/plan/requests/repository_writers.h"
#include "reconcilers/plan/steps/side_operation.h"
#include "reconcilers/plan/steps/snapshots.h"

namespace esaas::reconcile {
namespace {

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

/// Elasticsearch lists what it is taking into the repository, and fails to list the snapshot. The operation is held,
/// and fails when that lasts. Returns false if it is not so.
bool waits_for_repository(SideOperation& operation, const Observation& seen, const std::string& repository,
                          const std::string& fails_with) {
  const bool has_begun = !fails_with.empty();
  if (has_begun && !asks_for_running_snapshots(seen.asked, repository)) return false;
  if (std::ranges::count(seen.unreadable_repositories, repository) == 0) return false;
  if (operation.wait(Timer::REPOSITORY) > kReadableWithin) {
    operation.fail(
        fmt::format("{}Elasticsearch cannot read repository {}: register it again to fix this or see the cause.",
                    fails_with, repository));
  } else {
    operation.hold(rule::kSideOperationWaitsForRepository, "Elasticsearch cannot read repository " + repository + ".");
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
  // A bucket refuses slowly, so most observations have no answer. Those must not start the wait anew.
  const auto is_of_it = [&](const state::Hold& hold) {
    return hold.rule() == rule::kSideOperationWaitsForRepository && hold.why().ends_with(" " + repository + ".");
  };
  if (found == nullptr && std::ranges::any_of(operation.view().cluster().holds(), is_of_it)) {
    operation.wait(Timer::REPOSITORY);
    operation.hold(rule::kSideOperationWaitsForRepository, "Elasticsearch cannot read repository " + repository + ".");
  } else if (found == nullptr) {
    operation.hold(rule::kSideOperationWaitsForSnapshot,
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
    return operation.ask({.purpose = std::string(purpose),
                          .subject = name,
                          .method = "PUT",
                          .path = es::with_timeouts("/_snapshot/" + path_escaped(name)),
                          .body = es::repository_body(registration.location, read_only, wanted.type(), wanted.client(),
                                                      wanted.settings())});
  };
  RequestAnswered answer = put("register_repository", registration.read_only);
  // From 7.x on one that somebody else wrote to is out of use until its settings have changed.
  if (answer.progress == RequestProgress::kRefused &&
      es::kind_of_error(answer.why) == es::ErrorKind::kRepositoryWasChanged) {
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
  const RequestAnswered answer = operation.ask(snapshot_request(kTakeSnapshot, wanted.repository(), wanted.snapshot(),
                                                                {wanted.indices().begin(), wanted.indices().end()}));
  if (answer.progress == RequestProgress::kWaits) return;
  const View& view = operation.view();
  const auto [kind, snapshot, failure] =
      outcome_of_snapshot(view, name, answer.why, from_us(answer.request->answered_at_us()));
  const bool is_foreign =
      answer.progress == RequestProgress::kRefused && snapshot != nullptr && !is_ours(view, *answer.request, *snapshot);
  if (kind == SnapshotOutcome::kRefused || is_foreign) return operation.fail(std::string(answer.why));
  if (kind == SnapshotOutcome::kDone) return operation.succeed("Snapshot " + name + " is complete.");
  if (kind == SnapshotOutcome::kFailed)
    return operation.fail(fmt::format("Snapshot {} is {}{}", name, failure, snapshot->reason.empty() ? "." : ""));
  if (snapshot == nullptr && view.fresh() != nullptr &&
      waits_for_repository(operation, *view.fresh(), wanted.repository(),
                           "Snapshot " + name + " is no longer in progress. "))
    return;
  if (kind == SnapshotOutcome::kNotListed)
    return operation.fail("Elasticsearch accepted the request but does not list snapshot " + name + ".");
  operation.hold(rule::kSideOperationWaitsForSnapshot, "Elasticsearch is taking snapshot " + name + ".",
                 {figure("state", snapshot == nullptr ? std::string("not seen") : snapshot->state)});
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
  const bool is_gone = es::kind_of_error(answer.why) == es::ErrorKind::kSnapshotIsMissing;
  if (answer.progress == RequestProgress::kAccepted || is_gone) {
    return operation.succeed("Snapshot " + name + " is deleted.");
  }
  operation.fail(std::string(answer.why));
}

}  // namespace esaas::reconcile
