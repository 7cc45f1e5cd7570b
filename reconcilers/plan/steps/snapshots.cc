#include "reconcilers/plan/steps/snapshots.h"

#include <algorithm>

#include "reconcilers/engines/rest/errors.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/requests/requests.h"

namespace esaas::reconcile {

std::string subject_of(std::string_view repository, std::string_view snapshot) {
  return fmt::format("{}/{}", repository, snapshot);
}

std::string snapshot_path(std::string_view repository, std::string_view snapshot) {
  return "/_snapshot/" + path_escaped(repository) + "/" + path_escaped(snapshot);
}

const SnapshotInfo* find_snapshot(const Observation& observation, std::string_view repository,
                                  std::string_view snapshot) {
  const auto found = std::ranges::find_if(observation.snapshots, [&](const SnapshotInfo& one) {
    return one.repository == repository && one.name == snapshot;
  });
  return found == observation.snapshots.end() ? nullptr : &*found;
}

WantedRequest snapshot_request(std::string_view purpose, std::string_view repository, std::string_view snapshot,
                               const std::vector<std::string>& indices, bool has_global_state) {
  return {.purpose = std::string(purpose),
          .subject = subject_of(repository, snapshot),
          .method = "PUT",
          .path = snapshot_path(repository, snapshot) + "?wait_for_completion=false",
          .body = es::snapshot_body(indices, has_global_state)};
}

SnapshotOutcome outcome_of_snapshot(const View& view, std::string_view subject, std::string_view refusal, Time since) {
  using enum SnapshotOutcome::Kind;
  constexpr Duration kListedWithin = std::chrono::minutes{2};
  if (!refusal.empty() && es::kind_of_error(refusal) != es::ErrorKind::kNameIsTaken)
    return {kRefused, nullptr, std::string(refusal)};
  const Observation* seen = view.fresh();
  if (seen == nullptr || seen->observed_at < since) return {};
  const std::string repository(subject.substr(0, subject.find('/')));
  const SnapshotInfo* found = find_snapshot(*seen, repository, subject.substr(repository.size() + 1));
  if (found == nullptr || found->state == "MISSING") {
    // Without an answer to the listing, a snapshot that is not listed may exist.
    const bool is_absent = found != nullptr || std::ranges::count(seen->unreadable_repositories, repository) != 0 ||
                           std::ranges::count(seen->asked.snapshots, std::pair(repository, std::string())) != 0;
    return {is_absent && sees_all_answers(view) && seen->observed_at >= since + kListedWithin ? kNotListed : kPending,
            found};
  }
  if (found->state == "IN_PROGRESS") return {kPending, found};
  if (found->state == "SUCCESS") return {kDone, found};
  return {kFailed, found, found->state + (found->reason.empty() ? "" : ": " + found->reason)};
}

}  // namespace esaas::reconcile
