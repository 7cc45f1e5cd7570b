#pragma once
// How far recoveries, restores and snapshots have come. Pure. Errors: kDataLoss.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "reconcilers/plan/observation.h"

namespace esaas::es {

inline constexpr std::string_view kRecoveriesPath =
    "/_recovery?active_only=true&filter_path=**.shards.id,**.shards.stage,**.shards.target.name,"
    "**.shards.index.size,**.shards.translog.recovered";
Result<std::vector<reconcile::Recovery>> parse_recoveries(std::string_view body);

inline constexpr std::string_view kShardBytesPath =
    "/_stats/store?level=shards&filter_path=indices.**.shards.*.store.size_in_bytes";
/// The size of each shard's largest copy.
Result<std::map<reconcile::ShardName, std::uint64_t>> parse_shard_bytes(std::string_view body);

/// Also of finished recoveries, until their copy moves or restarts.
inline constexpr std::string_view kRestoresPath =
    "/_recovery?filter_path=**.shards.start_time_in_millis,**.shards.source.repository,**.shards.source.snapshot";
Result<std::vector<reconcile::RestoredShard>> parse_restores(std::string_view body);

/// Of the snapshots that are being taken. It does not read the repositories.
inline constexpr std::string_view kSnapshotStatusPath =
    "/_snapshot/_status?filter_path=snapshots.stats,snapshots.shards_stats";
Result<reconcile::SnapshotProgress> parse_snapshot_progress(std::string_view body);

}  // namespace esaas::es
