#include "reconcilers/engines/rest/progress_parser.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "reconcilers/engines/rest/json_reading.h"

namespace esaas::es {
namespace {

namespace json = boost::json;

std::uint64_t amount_at(JsonSource from, JsonPath path) {
  return static_cast<std::uint64_t>(std::max<std::int64_t>(number_at(from, path), 0));
}

}  // namespace

Result<std::vector<reconcile::Recovery>> parse_recoveries(std::string_view body) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  std::vector<reconcile::Recovery> recoveries;
  for (const auto& index : answer.get_object()) {
    for (const json::value& shard : array_at(index.value(), {"shards"})) {
      const json::object& size = object_at(shard, {"index", "size"});
      const std::uint64_t total = amount_at(size, {"total_in_bytes"});
      const std::uint64_t done = amount_at(size, {"recovered_in_bytes"}) + amount_at(size, {"reused_in_bytes"});
      recoveries.push_back({.shard = {index.key(), static_cast<std::uint32_t>(amount_at(shard, {"id"}))},
                            .node = std::string(string_at(shard, {"target", "name"})),
                            .stage = std::string(string_at(shard, {"stage"})),
                            .total_bytes = total,
                            .done_bytes = std::min(done, total),
                            .operations = amount_at(shard, {"translog", "recovered"})});
    }
  }
  return recoveries;
}

Result<std::map<reconcile::ShardName, std::uint64_t>> parse_shard_bytes(std::string_view body) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  std::map<reconcile::ShardName, std::uint64_t> sizes;
  for (const auto& index : object_at(answer, {"indices"})) {
    for (const auto& shard : object_at(index.value(), {"shards"})) {
      std::uint32_t number = 0;
      std::from_chars(shard.key().begin(), shard.key().end(), number);
      std::uint64_t& size = sizes[{index.key(), number}];
      for (const json::value& copy : array_at(shard.value()))
        size = std::max(size, amount_at(copy, {"store", "size_in_bytes"}));
    }
  }
  return sizes;
}

Result<std::vector<reconcile::RestoredShard>> parse_restores(std::string_view body) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  std::vector<reconcile::RestoredShard> restored;
  for (const auto& index : answer.get_object()) {
    for (const json::value& shard : array_at(index.value(), {"shards"})) {
      const std::string_view snapshot = string_at(shard, {"source", "snapshot"});
      if (snapshot.empty()) continue;
      const auto began_ms = std::clamp<std::int64_t>(number_at(shard, {"start_time_in_millis"}), 0, kLatestMs);
      restored.push_back({.index = index.key(),
                          .snapshot = fmt::format("{}/{}", string_at(shard, {"source", "repository"}), snapshot),
                          .began_at_us = began_ms * 1000});
    }
  }
  return restored;
}

Result<reconcile::SnapshotProgress> parse_snapshot_progress(std::string_view body) {
  ESAAS_TRY(const json::value answer, parse_object(body));
  reconcile::SnapshotProgress progress;
  for (const json::value& snapshot : array_at(answer, {"snapshots"})) {
    const json::object& stats = object_at(snapshot, {"stats"});
    // From 6.4 on the sizes are objects, and `processed` is left out when it equals `incremental`.
    if (stats.contains("incremental")) {
      const std::string_view done = stats.contains("processed") ? "processed" : "incremental";
      progress.total_bytes += amount_at(stats, {"incremental", "size_in_bytes"});
      progress.done_bytes += amount_at(stats, {done, "size_in_bytes"});
    } else {
      progress.total_bytes += amount_at(stats, {"total_size_in_bytes"});
      progress.done_bytes += amount_at(stats, {"processed_size_in_bytes"});
    }
    progress.shards += amount_at(snapshot, {"shards_stats", "total"});
    progress.shards_waiting += amount_at(snapshot, {"shards_stats", "initializing"});
    progress.shards_done += amount_at(snapshot, {"shards_stats", "done"});
  }
  return progress;
}

}  // namespace esaas::es
