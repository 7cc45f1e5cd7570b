#include "reconcilers/plan/facts/disk_room.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/state/removals.h"
#include "reconcilers/engines/rest/watermark.h"
#include "reconcilers/plan/cluster_settings.h"

namespace esaas::reconcile {
namespace {

/// The cluster's value, or else the one that its masters were started with. Empty: the default.
std::string_view allocation_setting(const state::Cluster& cluster, const Observation& seen, std::string_view key) {
  if (const std::string* value = value_in_force(seen, key)) return *value;
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (!state::is_in_use(cluster, group)) continue;
    const auto found = std::ranges::find(group.settings(), key, &model::Setting::key);
    if (state::is_master_eligible(group) && found != group.settings().end()) return found->value();
  }
  return {};
}

const NodeInfo* disk_of(const Observation& seen, const state::Node& node) {
  const auto found = std::ranges::find(seen.node_infos, node.name(), &NodeInfo::name);
  return !seen.asked.nodes || found == seen.node_infos.end() || found->disk_total_mib <= 0 ? nullptr : &*found;
}

std::int64_t used_mib(const NodeInfo& disk) {
  return std::max<std::int64_t>(disk.disk_total_mib - disk.disk_available_mib, 0);
}

/// Nothing if the engine ignores disks.
std::optional<std::string_view> low_watermark(const state::Cluster& cluster, const Observation& seen) {
  if (allocation_setting(cluster, seen, "cluster.routing.allocation.disk.threshold_enabled") == "false")
    return std::nullopt;
  const std::string_view watermark = allocation_setting(cluster, seen, es::kLowWatermark);
  return watermark.empty() ? "85%" : watermark;
}

std::int64_t room_below(std::string_view watermark, const NodeInfo& disk) {
  const auto total = static_cast<double>(disk.disk_total_mib);
  const auto usable = static_cast<std::int64_t>(total * es::share_below(watermark, total * (1 << 20)));
  return std::max<std::int64_t>(usable - used_mib(disk), 0);
}

}  // namespace

bool is_above_watermark(const state::Cluster& cluster, const Observation& seen, const state::Node& node) {
  const NodeInfo* disk = disk_of(seen, node);
  const auto watermark = low_watermark(cluster, seen);
  return disk != nullptr && watermark && room_below(*watermark, *disk) == 0;
}

std::optional<Refusal> refuse_drain_without_disk(const state::Cluster& cluster, const Observation& seen,
                                                 std::span<const state::Node* const> leaving) {
  std::int64_t used = 0;
  for (const state::Node* node : leaving) {
    const NodeInfo* disk = disk_of(seen, *node);
    if (disk == nullptr) return Refusal{"The node has not reported how much of its disk is used.", {}};
    // The file system may be shared with other volumes.
    used += std::min(used_mib(*disk), std::int64_t{node->place().resources().disk_mib()});
  }
  const auto enforced = low_watermark(cluster, seen);
  const std::string_view watermark = enforced.value_or("90%");
  std::int64_t room = 0;
  for (const state::Node& other : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), other.group());
    if (other.removing() || std::ranges::count(leaving, &other) != 0) continue;
    if (group == nullptr || !state::holds_data(*group) || std::ranges::count(seen.nodes, other.name()) == 0) continue;
    const NodeInfo* disk = disk_of(seen, other);
    if (disk == nullptr) return Refusal{other.name() + " has not reported how much of its disk is free.", {}};
    room += room_below(watermark, *disk);
  }
  if (used <= room) return std::nullopt;
  std::string why = "The node's data does not fit on the disks of the others: make them larger, or delete indices.";
  if (enforced)
    why += fmt::format(" Elasticsearch moves no shard to a disk beyond {} ({}).", es::kLowWatermark, watermark);
  return Refusal{
      std::move(why),
      {figure("used_mib", static_cast<std::uint64_t>(used)), figure("room_mib", static_cast<std::uint64_t>(room))}};
}

}  // namespace esaas::reconcile
