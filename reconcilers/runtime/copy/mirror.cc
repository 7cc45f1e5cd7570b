#include "reconcilers/runtime/copy/mirror.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <deque>

#include "core/base/assert.h"
#include "core/model/capabilities.h"
#include "reconcilers/runtime/copy/refresh.h"
#include "reconcilers/runtime/copy/shard_copy.h"
#include "store/os/worker.h"

namespace esaas::copy {
namespace {

/// So many numbers fit into a request line.
constexpr std::size_t kNamedShardsMax = 400;

/// The engines answer 400 when a shard has left the node that was asked for. That is no fault of the index, and no
/// difference that a person could accept.
Result<void> unless_moved(const Place& source, const ShardCopy& shard, Result<void> outcome) {
  if (!failed_with(outcome, ErrorCode::kInvalidArgument)) return outcome;
  ESAAS_TRY(auto after, read_activity(source.side, path_of(source.index)));
  if (after[source.index].shards[shard.number()].node == shard.now().node) return outcome;
  return fail(ErrorCode::kConflict, "a shard of " + source.index + " moved during the pass");
}

/// Returns the first failure, which ends the others.
Result<void> copy_shards(MirrorRun& run, std::deque<ShardCopy>& shards) {
  Result<void> outcome;
  const auto copy = [&](ShardCopy& shard) {
    if (run.has_failed) return;
    const AssertionsThrow contained;
    auto copied = unless_moved(run.mirror.source, shard, shard.copy());
    if (!copied && !run.has_failed.exchange(true)) outcome = std::move(copied);
  };
  store::WorkPool pool("copy", run.mirror.shards_at_once);
  std::vector<std::future<void>> running;
  for (ShardCopy& shard : shards) {
    if (run.mirror.shards_at_once == 1 || shards.size() == 1) {
      copy(shard);
    } else {
      running.push_back(pool.queue([&] { copy(shard); }));
    }
  }
  for (auto& one : running) one.get();
  return outcome;
}

Result<std::set<std::int64_t>> shards_of(const Place& place, int routing) {
  const std::string path = path_of(place.index, "/_search_shards?local=true&routing=" + std::to_string(routing));
  ESAAS_TRY(const auto answer, place.side.request("GET", path, ""));
  const Json json = parse_json(answer.body).value_or(Json());
  std::set<std::int64_t> numbers;
  for (const Json& copies : array_at(json, {"shards"})) {
    for (const Json& one : array_at(copies)) numbers.insert(number_at(one, {"shard"}));
  }
  return numbers;
}

/// The settings do not tell, so the engines are asked. A refusal counts as a difference.
Result<bool> routes_alike(const Mirror& mirror) {
  constexpr int kRoutings = 32;
  for (int routing = 0; routing < kRoutings; ++routing) {
    ESAAS_TRY(const auto on_source, shards_of(mirror.source, routing));
    ESAAS_TRY(const auto on_target, shards_of(mirror.target, routing));
    if (on_source.size() != 1 || on_source != on_target) return false;
  }
  return true;
}

/// Finds deletes without the map or the entries, by reading every id that the target has of the shards that need it.
Result<void> sweep(MirrorRun& run, const std::deque<ShardCopy>& shards) {
  const Mirror& mirror = run.mirror;
  std::vector<std::string> numbers;
  for (const ShardCopy& shard : shards) {
    if (shard.needs_sweep()) numbers.push_back(shard.number());
  }
  if (numbers.empty()) return {};
  Place swept = mirror.target;
  if (run.progress.is_checked && numbers.size() < std::min(run.progress.shards.size(), kNamedShardsMax)) {
    if (!run.progress.routes_alike) {
      ESAAS_TRY(run.progress.routes_alike, routes_alike(mirror));
    }
    if (*run.progress.routes_alike) swept.preference = fmt::format("_shards:{}", fmt::join(numbers, ","));
  }
  const auto is_remembered = [&](const Document& document) {
    const std::string key = document.key();
    return std::ranges::any_of(run.progress.shards, [&](const auto& one) { return one.second.entries.contains(key); });
  };
  ESAAS_CHECK(refresh(mirror.target));
  return scan(swept, {.with_source = false, .page = mirror.page}, [&](Documents& page) -> Result<void> {
    for (Document& document : page) {
      if (document.type == mirror.target.type) document.type = mirror.source.type;
    }
    std::erase_if(page, is_remembered);
    ESAAS_CHECK(run.delete_if_gone(page));
    return {};
  });
}

/// A pass may have seen writes that only the primary had. They are safe once the global checkpoint has passed the
/// highest sequence number after the pass. Without an answer a shard just stays unsettled.
void note_settled(const Place& source, Progress& progress) {
  constexpr int kLooksMax = 3;
  std::map<std::string, std::int64_t> operations;
  for (int look = 0; look < kLooksMax; ++look) {
    if (look > 0) back_off(0);
    auto after = read_activity(source.side, path_of(source.index));
    if (!after) return;
    bool are_settled = true;
    for (const auto& [number, now] : (*after)[source.index].shards) {
      std::optional<Copied>& copied = progress.shards[number].copied;
      if (!copied || copied->node != now.node || copied->history != now.history) continue;
      copied->is_settled = now.checkpoint + 1 >= operations.try_emplace(number, now.operations).first->second;
      are_settled = are_settled && copied->is_settled;
    }
    if (are_settled) return;
  }
}

/// An independent check of the result. It finds documents that are distinct on the source and collide on the target.
Result<void> check_count(const Mirror& mirror, const IndexActivity& activity, Progress& progress, bool has_read_all) {
  const std::string& name = mirror.source.index;
  ESAAS_CHECK(refresh(mirror.target));
  ESAAS_TRY(const auto copied, count_documents(mirror.target));
  ESAAS_TRY(progress.documents, count_documents(mirror.source));
  if (copied == progress.documents) return {};
  ESAAS_TRY(auto after, read_activity(mirror.source.side, path_of(name)));
  if (after[name].shards != activity.shards || after[name].in_flight > 0 ||
      !progress.covers(mirror.source.side, activity))
    return {};
  ESAAS_CHECK(mirror.note_filling({}));
  const std::string counts = std::to_string(progress.documents) + " documents became " + std::to_string(copied);
  if (has_read_all && copied < progress.documents)
    return refuse_index(name, counts + "; give documents that share an id under different routings ids of their own");
  return fail(ErrorCode::kConflict, "index " + name + " is compared again: " + counts);
}

/// Of an index that no pass has completed, as far as the progress knows.
Result<void> begin_first_pass(MirrorRun& run, const IndexActivity& activity) {
  const Mirror& mirror = run.mirror;
  Progress& progress = run.progress;
  ESAAS_CHECK(refresh(mirror.target));
  ESAAS_TRY(const auto on_target, count_documents(mirror.target));
  run.target_was_empty = on_target == 0;
  if (run.target_was_empty) {
    ESAAS_CHECK(forget_receipts(mirror.receipts, mirror.target.index));
    progress = {.shards = {}, .round = progress.round, .is_filling = true};
    const bool has_map = can::kSequenceNumbers.contains(mirror.source.side.version);
    for (const auto& [number, now] : activity.shards) {
      const Copied start{now, has_map ? MapState::kComplete : MapState::kNone};
      progress.shards[number].copied.emplace(start).checkpoint = kNothingCopied;
    }
  }
  ESAAS_TRY(progress.documents, count_documents(mirror.source));
  run.count(0, std::min(on_target, progress.documents));
  if (!progress.is_filling || std::cmp_less_equal(progress.documents, mirror.page)) return {};
  for (const auto& [number, shard] : progress.shards) run.filled[number] = shard.copied.value_or(Copied());
  return mirror.note_filling(run.filled);
}

Result<void> mirror_all(MirrorRun& run, const IndexActivity& activity) {
  const Mirror& mirror = run.mirror;
  Progress& progress = run.progress;
  ++progress.round;
  ESAAS_CHECK(refresh(mirror.source));
  if (!progress.is_checked) ESAAS_CHECK(begin_first_pass(run, activity));
  const bool has_read_all = !progress.is_checked && (run.target_was_empty || !progress.is_filling);
  for (const auto& [number, now] : activity.shards) progress.shards.try_emplace(number);
  std::deque<ShardCopy> shards;
  for (const auto& [number, now] : activity.shards) {
    if (!progress.shards[number].covers(mirror.source.side, now)) shards.emplace_back(run, number, now);
  }
  const auto copied = [&]() -> Result<void> {
    ESAAS_CHECK(copy_shards(run, shards));
    for (ShardCopy& shard : shards) ESAAS_CHECK(unless_moved(mirror.source, shard, shard.delete_unseen()));
    return sweep(run, shards);
  }();
  if (!copied) {
    for (ShardCopy& shard : shards) shard.give_up();
    if (copied.error().rule == kMapFitsShard) {
      progress = {};
      ESAAS_CHECK(mirror.note_filling({}));
    }
    return copied;
  }
  for (const ShardCopy& shard : shards) progress.shards[shard.number()].copied = shard.copied();
  for (auto& [number, shard] : progress.shards) {
    shard.is_recalled = false;
    if (shard.copied) shard.copied->is_settled = false;
  }
  if (can::kSequenceNumbers.contains(mirror.source.side.version)) note_settled(mirror.source, progress);
  if (auto counted = check_count(mirror, activity, progress, has_read_all); !counted) {
    progress = {};
    return counted;
  }
  progress.is_checked = true;
  progress.is_filling = false;
  return {};
}

}  // namespace

Result<void> mirror_documents(const Mirror& mirror, const IndexActivity& activity, Progress& progress, Pass& pass) {
  MirrorRun run{mirror, progress, activity.bytes};
  auto outcome = mirror_all(run, activity);
  pass.written += run.written;
  pass.deleted += run.deleted;
  return outcome;
}

}  // namespace esaas::copy
