#pragma once
// Taking a snapshot, for operations, upgrades, schedules and lifecycle rules. Pure.

#include <string>
#include <string_view>

#include "reconcilers/plan/observation.h"
#include "reconcilers/plan/requests/requests.h"

namespace esaas::reconcile {

/// "REPOSITORY/SNAPSHOT": a snapshot as the subject of a request.
std::string subject_of(std::string_view repository, std::string_view snapshot);
/// The path of a snapshot.
std::string snapshot_path(std::string_view repository, std::string_view snapshot);

/// What the observation says of the snapshot; null: it was not asked about, or there was no answer.
const SnapshotInfo* find_snapshot(const Observation& observation, std::string_view repository,
                                  std::string_view snapshot);

/// No indices: all of them.
WantedRequest snapshot_request(std::string_view purpose, std::string_view repository, std::string_view snapshot,
                               const std::vector<std::string>& indices = {}, bool has_global_state = true);

struct SnapshotOutcome {
  enum Kind : std::uint8_t { kPending, kRefused, kNotListed, kFailed, kDone };
  Kind kind = kPending;
  const SnapshotInfo* snapshot = nullptr;  ///< null: not seen
  std::string failure = {};                ///< in the engine's words
};

/// Follows a request that was answered at `since`, with `refusal` or without. A name that is taken is no refusal: the
/// answer to an earlier repetition may have been lost.
SnapshotOutcome outcome_of_snapshot(const View& view, std::string_view subject, std::string_view refusal, Time since);

}  // namespace esaas::reconcile
