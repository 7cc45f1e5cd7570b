#include "core/state/transfers.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/units.h"
#include "core/events/event.pb.h"
#include "core/model/health.h"

namespace esaas::state {
namespace {

/// indices.recovery.max_bytes_per_sec

Duration time_at_rate(std::uint64_t bytes, std::uint64_t bytes_per_s) {
  constexpr std::uint64_t kYearSeconds = std::uint64_t{365} * 86'400;
  return std::chrono::seconds{std::clamp<std::uint64_t>(bytes / bytes_per_s, 1, kYearSeconds)};
}

std::string figures_of(const model::Transfer& transfer) {
  const std::string done = bytes_text(transfer.done_bytes());
  const std::string total = bytes_text(transfer.done_bytes() + transfer.left_bytes());
  if (transfer.stalled()) return fmt::format("no progress at {} of {}.{}", done, total, reason_of_stall(transfer));
  if (transfer.bytes_per_s() == 0 || transfer.left_bytes() == 0) return fmt::format("{} of {} done.", done, total);
  return fmt::format("{} of {} done at {}/s, about {} left.", done, total, bytes_text(transfer.bytes_per_s()),
                     to_text(time_at_rate(transfer.left_bytes(), transfer.bytes_per_s())));
}

std::vector<std::string> lines_of(const model::Transfers& transfers) {
  std::vector<std::string> lines;
  const model::Transfer& shards = transfers.shards();
  if (transfers.has_shards()) lines.push_back("Copying shards: " + figures_of(shards));
  if (!shards.stalled() && !shards.why().empty()) lines.back() += " " + shards.why();
  if (transfers.has_snapshot()) lines.push_back("Taking a snapshot: " + figures_of(transfers.snapshot()));
  return lines;
}

}  // namespace

std::string progress_sentence(const model::Transfers& transfers) {
  const std::vector<std::string> lines = lines_of(transfers);
  return lines.empty() ? "No data is being copied any more." : fmt::format("{}", fmt::join(lines, " "));
}

std::vector<std::string> progress_lines(const Cluster& cluster, const Operation* operation) {
  if (cluster.phase() != CLUSTER_PHASE_RUNNING || !model::is_known(cluster.health())) return {};
  model::Transfers transfers = cluster.transfers();
  if (operation != nullptr && operation->id() != cluster.active_operation()) {
    const model::Request& request = operation->request();
    if (!request.has_take_snapshot()) transfers.clear_snapshot();
    if (!request.has_restore_snapshot() && !request.has_replicas() && !request.has_open_indices())
      transfers.clear_shards();
  }
  return lines_of(transfers);
}

std::string reason_of_stall(const model::Transfer& transfer) {
  return transfer.why().empty() ? "" : " " + transfer.why();
}

bool is_advancing(const Cluster& cluster, Duration patience, Time now) {
  const model::Transfers& transfers = cluster.transfers();
  const bool is_looping = transfers.shards().stalled() && transfers.shards().restarts() != 0;
  const std::int64_t at_us =
      std::max(is_looping ? 0 : transfers.shards().advanced_at_us(), transfers.snapshot().advanced_at_us());
  return at_us != 0 && now < from_us(at_us) + patience;
}

Duration time_to_move(const Cluster& cluster, std::uint64_t bytes) {
  const std::uint64_t measured = cluster.transfers().move_bytes_per_s();
  return time_at_rate(bytes, measured != 0 ? measured : kDefaultBytesPerSecond);
}

void apply(Cluster& cluster, const event::TransfersMeasured& payload, const event::Event&) {
  *cluster.mutable_transfers() = payload.transfers();
}

}  // namespace esaas::state
