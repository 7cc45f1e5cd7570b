#pragma once
// Scheduled snapshots: one is taken when it is due, waited for, and then the expired ones are deleted. Only snapshots
// that this cluster's schedule made are ever deleted: their names say so, for clusters may share a repository. Part of
// policies.h. Pure.

#include <string>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// "esaas-search-20161009-122800": in UTC.
std::string scheduled_name(std::string_view cluster, Time moment);
/// A name that `scheduled_name` gives for this cluster.
bool is_scheduled_name(std::string_view cluster, std::string_view name);

/// The scheduled snapshots that go, oldest first. Of the whole, the partial and the failed ones, the newest `keep` each
/// stay, so a bad one never displaces a better one. Any that is older than `keep` whole ones goes.
std::vector<const SnapshotInfo*> expired_snapshots(const std::vector<SnapshotInfo>& snapshots, std::string_view cluster,
                                                   std::string_view repository, std::uint32_t keep);

/// `schedule` is null when none is kept any more: a run that is under way ends. Precondition: the cluster is freshly
/// seen.
void keep_snapshots(const View& view, Draft& draft, const model::SnapshotSchedule* schedule);

/// The snapshot that a run takes by a request of this purpose, once it has succeeded. Null: not yet, or it failed and
/// the run is ended. Precondition: the view has a fresh observation.
const SnapshotInfo* await_snapshot(const View& view, Draft& draft, const state::PolicyRun& run,
                                   std::string_view purpose);

/// A scheduled snapshot and the deletions of lifecycle rules take turns. Elasticsearch 2 fails a snapshot whose index
/// is deleted, and older engines refuse a second snapshot. Each waits for at most one interval of the schedule, so that
/// a stuck snapshot cannot fill the disks and a stuck deletion cannot end the backups. Call it after keep_snapshots.
bool holds_back_deletions(const View& view, const Draft& draft);

}  // namespace esaas::reconcile
