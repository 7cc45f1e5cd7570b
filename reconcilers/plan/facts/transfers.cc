#include "reconcilers/plan/facts/transfers.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "core/base/text.h"
#include "core/model/capabilities.h"
#include "core/model/health.h"
#include "core/state/fleet_state.h"
#include "reconcilers/plan/facts/shard_facts.h"

namespace esaas::reconcile {
namespace {

constexpr Duration kStallsAfter = std::chrono::minutes{2};
constexpr Duration kRefusedMoveStallsAfter = std::chrono::seconds{15};
constexpr Duration kLoggedAtLeastEvery = std::chrono::minutes{2};
constexpr std::size_t kReasonBytesMax = 1'000;
constexpr std::uint32_t kStallsAfterRestarts = 3;
constexpr char kStartedOver[] = "A recovery has failed and started over; the log of its node has the cause.";

struct Measurement {
  std::uint64_t left_bytes = 0;
  std::uint64_t done_bytes = 0;  ///< only of the work that is running
  std::uint64_t work = 0;
  std::uint32_t pending_checksum = 0;
  std::string why_stalled = {};
  std::string why_looping = kStartedOver;
  Duration stalls_after = kStallsAfter;
};

struct DataNodes {
  std::set<std::string_view> draining;
  std::set<std::string_view> staying;
};

DataNodes data_nodes_of(const state::Cluster& cluster) {
  DataNodes nodes;
  for (const state::Node& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group == nullptr || !state::holds_data(*group) || !node.task().joined()) continue;
    if (node.drain() == state::DRAIN_STATUS_BEGAN) nodes.draining.insert(node.name());
    if (!node.removing()) nodes.staying.insert(node.name());
  }
  return nodes;
}

bool is_recovering(const Observation& seen) {
  return seen.health.initializing_shards() + seen.health.relocating_shards() > 0;
}

bool moves_shards(const state::Cluster& cluster, const Observation& seen) {
  return is_recovering(seen) ||
         std::ranges::count(cluster.nodes(), state::DRAIN_STATUS_BEGAN, &state::Node::drain) != 0;
}

bool takes_snapshot(const Observation& seen) {
  return std::ranges::count(seen.snapshots, "IN_PROGRESS", &SnapshotInfo::state) != 0;
}

std::map<ShardKey, std::set<std::string_view>> holders_by_shard(const Observation& seen) {
  std::map<ShardKey, std::set<std::string_view>> holders;
  for (const ShardCopy& copy : seen.shards) {
    if (!copy.node.empty()) holders[key_of(copy)].insert(copy.node);
  }
  return holders;
}

/// One move that a drain needs.
std::optional<ShardMove> next_move(const state::Cluster& cluster, const Observation& seen) {
  const DataNodes nodes = data_nodes_of(cluster);
  auto holders = holders_by_shard(seen);
  for (const ShardCopy& copy : seen.shards) {
    if (copy.state != ShardState::kStarted || !nodes.draining.contains(copy.node)) continue;
    for (const std::string_view to : nodes.staying) {
      if (!holders[key_of(copy)].contains(to)) return ShardMove{{copy.index, copy.shard}, copy.node, std::string(to)};
    }
  }
  return std::nullopt;
}

/// After a full disk, a primary of 2.x can stay started with a closed translog. No copy of it is ever finished.
std::string advice_on_stalls(const state::Cluster& cluster) {
  if (!can::kPromoteStaleCopies.contains(cluster.spec().version())) return "";
  return " If a move does not advance after a disk was full, close and open its index.";
}

std::string why_shards_stall(const state::Cluster& cluster, const Observation& seen) {
  std::string why;
  if (!seen.recoveries.empty()) {
    const Recovery& first = *std::ranges::min_element(seen.recoveries, {}, &Recovery::shard);
    why = fmt::format("The recovery of shard {} of {} on {} stays in stage {}.", first.shard.shard, first.shard.index,
                      first.node, first.stage);
  } else if (const auto moving = std::ranges::find(seen.shards, ShardState::kRelocating, &ShardCopy::state);
             moving != seen.shards.end() && seen.move_refusal.empty()) {
    // 2.x may list no recovery for a move that hangs.
    why = fmt::format("The move of shard {} of {} to {} does not end.", moving->shard, moving->index,
                      moving->relocating_to);
  } else {
    return seen.move_refusal;
  }
  return why + advice_on_stalls(cluster);
}

Measurement measure_shards(const state::Cluster& cluster, const Observation& seen) {
  Measurement sum{.why_stalled = why_shards_stall(cluster, seen),
                  .why_looping = kStartedOver + advice_on_stalls(cluster)};
  if (seen.recoveries.empty() && !seen.move_refusal.empty()) sum.stalls_after = kRefusedMoveStallsAfter;
  std::set<std::pair<ShardKey, std::string_view>> sized;
  auto sizes = seen.shard_bytes;
  for (const Recovery& one : seen.recoveries) {
    sum.work += one.done_bytes + one.operations;
    if (one.total_bytes == 0 && one.operations == 0) continue;
    sized.emplace(ShardKey(one.shard.index, one.shard.shard), one.node);
    // A primary that is being restored has only a part of its files.
    sizes[one.shard] = std::max(sizes[one.shard], one.total_bytes);
    sum.done_bytes += one.done_bytes;
    sum.left_bytes += one.total_bytes - one.done_bytes;
  }
  // For shards that are still in a snapshot.
  const std::uint64_t usual = sized.empty() ? 0 : (sum.done_bytes + sum.left_bytes) / sized.size();
  const DataNodes nodes = data_nodes_of(cluster);
  auto holders = holders_by_shard(seen);
  for (const ShardCopy& copy : seen.shards) {
    if (copy.state == ShardState::kStarted && !nodes.draining.contains(copy.node)) continue;
    sum.pending_checksum +=
        static_cast<std::uint32_t>(std::hash<std::string>()(fmt::format("{}/{}", copy.index, copy.shard)));
    if (sized.contains({key_of(copy), copy.state == ShardState::kRelocating ? copy.relocating_to : copy.node}))
      continue;
    if (copy.state == ShardState::kUnassigned && std::ranges::includes(holders[key_of(copy)], nodes.staying)) continue;
    ++sum.work;
    const auto size = sizes.find({copy.index, copy.shard});
    sum.left_bytes += size == sizes.end() ? usual : size->second;
  }
  return sum;
}

Measurement measure_snapshot(const SnapshotProgress& progress) {
  const std::uint64_t sized = progress.shards - std::min(progress.shards_waiting, progress.shards);
  const std::uint64_t waiting = sized == 0 ? 0 : progress.total_bytes / sized * progress.shards_waiting;
  return {.left_bytes = progress.total_bytes - std::min(progress.done_bytes, progress.total_bytes) + waiting,
          .done_bytes = progress.done_bytes,
          .work = progress.done_bytes + progress.shards_done};
}

std::uint64_t seconds_between(std::int64_t begin_us, std::int64_t end_us) {
  return static_cast<std::uint64_t>(std::max<std::int64_t>((end_us - begin_us + 500'000) / 1'000'000, 1));
}

Duration logging_pause(const model::Transfer& transfer, Time at) {
  return std::min((at - from_us(transfer.began_at_us())) / 20, kLoggedAtLeastEvery);
}

/// A master assigns the next shards in a later cluster state than the one that starts the last ones.
bool is_between_recoveries(const model::Transfer& transfer, const Observation& seen) {
  return seen.health.unassigned_shards() > 0 && seen.observed_at < from_us(transfer.advanced_at_us()) +
                                                                       logging_pause(transfer, seen.observed_at) +
                                                                       kStallsAfter;
}

/// Leaves `transfer` as it is if there is no news. Returns whether there is.
bool advance(model::Transfer& transfer, const Measurement& now, Time at) {
  const bool has_same_shards = now.pending_checksum == transfer.pending_checksum();
  if (transfer.began_at_us() == 0) {
    transfer.set_began_at_us(to_us(at));
    transfer.set_done_bytes(now.done_bytes);
  } else if (has_same_shards && now.work == transfer.work()) {
    if (at < from_us(transfer.advanced_at_us()) + now.stalls_after) return false;
    // The engine's words contain figures that change, so only the first reason is logged.
    if (transfer.stalled() && (!transfer.why().empty() || now.why_stalled.empty())) return false;
    transfer.set_stalled(true);
    transfer.set_bytes_per_s(0);
    transfer.set_why(abridged(to_valid_utf8(now.why_stalled), kReasonBytesMax));
    return true;
  } else {
    if (at <= from_us(transfer.advanced_at_us()) + logging_pause(transfer, at)) return false;
    // Finished recoveries drop out of `done_bytes`, so only `left_bytes` shows them. While none finishes, a merge in a
    // waiting shard also lowers `left_bytes`.
    std::uint64_t gained = now.done_bytes - std::min(now.done_bytes, transfer.running_bytes());
    if (!has_same_shards)
      gained = std::max(gained, transfer.left_bytes() - std::min(transfer.left_bytes(), now.left_bytes));
    const std::uint64_t rate = transfer.stalled() ? 0 : gained / seconds_between(transfer.advanced_at_us(), to_us(at));
    transfer.set_bytes_per_s(transfer.bytes_per_s() == 0 ? rate : (2 * transfer.bytes_per_s() + rate) / 3);
    transfer.set_done_bytes(transfer.done_bytes() + gained);
    if (!has_same_shards) transfer.clear_restarts();
    if (has_same_shards && now.pending_checksum != 0 && now.done_bytes < transfer.running_bytes() &&
        now.left_bytes > transfer.left_bytes()) {
      const std::uint64_t discarded = transfer.running_bytes() - now.done_bytes;
      transfer.set_done_bytes(transfer.done_bytes() - std::min(transfer.done_bytes(), discarded));
      transfer.set_restarts(transfer.restarts() + 1);
    }
    transfer.set_why(transfer.restarts() == 0 ? "" : kStartedOver);
  }
  transfer.set_left_bytes(now.left_bytes);
  transfer.set_running_bytes(now.done_bytes);
  transfer.set_work(now.work);
  transfer.set_pending_checksum(now.pending_checksum);
  transfer.set_advanced_at_us(to_us(at));
  transfer.set_stalled(transfer.restarts() >= kStallsAfterRestarts);
  if (transfer.stalled()) {
    transfer.clear_bytes_per_s();
    transfer.set_why(now.why_looping);
  }
  return true;
}

bool follows_restart(const state::Cluster& cluster, const Observation& seen) {
  constexpr Duration kSoonAfter = std::chrono::minutes{30};
  return std::ranges::any_of(seen.recoveries,
                             [&](const Recovery& one) {
                               const state::Node* node = state::find_node(cluster, one.node);
                               return node != nullptr && node->attempt() > 1 &&
                                      seen.observed_at < from_us(node->task().launched_at_us()) + kSoonAfter;
                             }) &&
         seen.health.relocating_shards() == 0;
}

void end_shards(model::Transfers& transfers) {
  // Small shards take their time for other things than bytes.
  constexpr std::uint64_t kTellingBytes = std::uint64_t{64} << 20;
  const model::Transfer& ended = transfers.shards();
  if (!ended.stalled() && ended.bytes_per_s() != 0) {
    if (transfers.follows_restart()) {
      transfers.set_restart_recovery_s(
          static_cast<std::uint32_t>(seconds_between(ended.began_at_us(), ended.advanced_at_us())));
    } else if (ended.done_bytes() >= kTellingBytes) {
      transfers.set_move_bytes_per_s(ended.done_bytes() / seconds_between(ended.began_at_us(), ended.advanced_at_us()));
    }
  }
  transfers.clear_shards();
  transfers.clear_follows_restart();
}

}  // namespace

bool has_transfers(const state::Cluster& cluster, const Observation& seen) {
  return moves_shards(cluster, seen) || takes_snapshot(seen) || cluster.transfers().has_snapshot();
}

void ask_for_progress(const state::Cluster& cluster, const Observation& seen, Questions& questions) {
  questions.recoveries = moves_shards(cluster, seen);
  questions.snapshot_progress = takes_snapshot(seen) || cluster.transfers().has_snapshot();
  const model::Transfer& shards = cluster.transfers().shards();
  if (questions.recoveries && !is_recovering(seen) && (shards.why().empty() || shards.restarts() > 0))
    questions.move = next_move(cluster, seen);
}

std::optional<model::Transfers> measure_transfers(const state::Cluster& cluster, const Observation& seen) {
  if (!model::is_known(seen.health)) return std::nullopt;
  model::Transfers transfers = cluster.transfers();
  bool is_news = false;
  if (!moves_shards(cluster, seen)) {
    is_news = transfers.has_shards() && !is_between_recoveries(transfers.shards(), seen);
    if (is_news) end_shards(transfers);
  } else if (seen.asked.recoveries) {
    if (!transfers.has_shards()) transfers.set_follows_restart(follows_restart(cluster, seen));
    is_news = advance(*transfers.mutable_shards(), measure_shards(cluster, seen), seen.observed_at);
  }
  if (seen.asked.snapshot_progress && seen.snapshot_progress.shards > 0) {
    is_news |= advance(*transfers.mutable_snapshot(), measure_snapshot(seen.snapshot_progress), seen.observed_at);
  } else if (seen.asked.snapshot_progress && transfers.has_snapshot()) {
    is_news = true;
    transfers.clear_snapshot();
  }
  return is_news ? std::optional(std::move(transfers)) : std::nullopt;
}

}  // namespace esaas::reconcile
