// Disk: the volumes that nodes reserve, and the file systems that they are on.

#include "reconcilers/engines/rest/watermark.h"
#include "reconcilers/fleet/advice/repairs.h"

namespace esaas::advice {
namespace {

using namespace std::chrono_literals;

double used_bytes(const NodeFacts& node) { return node.store_bytes + node.translog_bytes; }

/// Volumes that the fullest node fills to 60%.
Repair roomy_volumes(const Group& group) {
  double most = 0;
  for (const NodeFacts* node : group.nodes) most = std::max(most, used_bytes(*node));
  return resize_disk(group, most / 0.6);
}

/// The used share of the file system from which the node gets no more shards.
double low_watermark(const Exam& exam, const NodeFacts& node) {
  return es::share_below(exam.setting(es::kLowWatermark), node.disk_bytes);
}

void volume_full(Exam& exam) {
  const Rule rule{
      .severity = kWarning,
      .from = 0.8,
      .critical_from = 0.9,
      .figure = "volume_used",
      .show = as_percent,
      .cause = "Node {0} uses {1} of its volume. On a shared disk the engine's watermarks do not see this limit.",
      .remedy = "Enlarge the volumes, or delete data."};
  exam.judge_nodes(
      rule, [](const NodeFacts& node, const Group& group) { return ratio(used_bytes(node), group.volume_bytes()); },
      roomy_volumes);
}

void disk_watermark(Exam& exam) {
  for (const Group& group : exam.groups) {
    if (!state::holds_data(group.spec)) continue;
    Rule rule{
        .severity = kWarning,
        .from = 1,
        .critical_from = 0.95,
        .figure = "file_system_used",
        .show = as_percent,
        .cause = "A file system of group {0} is {1} full, above the watermark at which its node gets no more shards.",
        .remedy =
            "Delete data, add nodes, or give them larger disks with `esaas cluster group set`. If volumes share their "
            "disk, free space on the agent."};
    double worst = 0;
    bool is_own_data = false;
    for (const NodeFacts* node : group.nodes) {
      const double used = 1 - ratio(node->disk_free_bytes, node->disk_bytes);
      if (!(used > worst && used >= low_watermark(exam, *node))) continue;
      worst = used;
      rule.from = low_watermark(exam, *node);
      is_own_data = used_bytes(*node) >= used * node->disk_bytes / 2;
    }
    exam.judge_group(rule, group, worst, is_own_data ? more_nodes(group) : Repair());
  }
}

void disk_fills_soon(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 1,
                  .figure = "used_in_a_week",
                  .show = as_percent,
                  .cause = "At the growth of the last three days, group {0} needs {1} of its volumes in a week.",
                  .remedy = "Enlarge the volumes, or delete old indices regularly."};
  for (const Group& group : exam.groups) {
    if (!state::holds_data(group.spec)) continue;
    // Daily peaks ignore nightly deletions, and the smaller of two steps ignores a single import.
    const auto peak = [&](Duration ago) { return exam.quantile(&group, Signal::kDiskRatio, 0.95, 24h, ago); };
    const double today = peak(0h);
    const double yesterday = peak(24h);
    const double before = peak(48h);
    if (!(today > yesterday && yesterday > before)) continue;
    const double expected = today + 7 * std::min(today - yesterday, yesterday - before);
    exam.judge_group(rule, group, expected, resize_disk(group, group.volume_bytes() * expected / 0.6));
  }
}

void no_room_for_node_loss(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 0.9,
                  .figure = "used_after_loss",
                  .show = as_percent,
                  .cause = "If group {0} loses a node, its shards fill the other volumes to {1}.",
                  .remedy = "Add nodes, so that lost copies can be rebuilt."};
  for (const Group& group : exam.groups) {
    if (group.spec.count() < 3) continue;
    const double volumes = ratio(group.sum(&NodeFacts::store_bytes), group.volume_bytes());
    exam.judge_group(rule, group, volumes / (group.spec.count() - 1), scale_to(group, volumes / 0.8 + 1));
  }
}

void disk_threshold_off(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 1,
                  .figure = "settings",
                  .cause = "{0} is false, so shards are also allocated to full disks.",
                  .remedy = "Turn the watermarks on."};
  const std::string key = "cluster.routing.allocation.disk.threshold_enabled";
  if (exam.setting(key) == "false") exam.judge_cluster(rule, 1, put_setting(exam, key, "true"), key);
}

void flood_stage_block(Exam& exam) {
  const Rule rule{
      .severity = kCritical,
      .cause = "Index {0} refuses writes: it has the block that a disk at the flood stage sets.",
      .remedy = "Free disk space. Before Elasticsearch 7.4, also remove index.blocks.read_only_allow_delete.",
      .includes_all = true};
  exam.judge_indices(
      rule, [](const IndexFacts& index) { return lookup(index.settings, "blocks.read_only_allow_delete") == "true"; });
}

void deleted_documents(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 0.4,
                  .figure = "deleted",
                  .show = as_percent,
                  .cause = "{1} of the documents in index {0} are deleted but still on disk.",
                  .remedy = "Run _forcemerge?only_expunge_deletes=true at a quiet time."};
  exam.judge_indices(rule, [](const IndexFacts& index) {
    return when(index.primary_bytes >= kGib, ratio(index.deleted, index.deleted + index.documents));
  });
}

void translog_large(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 0.25,
                  .figure = "translog",
                  .show = as_percent,
                  .cause = "Transaction logs take {1} of the volume of node {0}.",
                  .remedy =
                      "Flush the indices. Look for a stuck recovery or a raised index.translog.flush_threshold_size. "
                      "If the size is intended, enlarge the volumes."};
  const auto share = [](const NodeFacts& node, const Group& group) {
    return when(node.translog_bytes >= kGib, ratio(node.translog_bytes, group.volume_bytes()));
  };
  exam.judge_nodes(rule, share, [](const Group& group) {
    return resize_disk(group, 5 * std::ranges::max(group.nodes, {}, &NodeFacts::translog_bytes)->translog_bytes);
  });
}

}  // namespace

std::vector<Check> disk_checks() {
  return {
      /// From: 80% of `disk_mib`; critical from 90%. Repair: larger volumes.
      {"volume_full", "A volume is nearly full", kNodes, volume_full},
      /// From: that watermark; critical from 95%. Repair: more nodes, if their data fills it.
      {"disk_watermark", "A file system is above the low watermark", kNodes | kSettings, disk_watermark},
      /// From: daily peaks rose twice and reach 100% in 7 days. Repair: larger volumes.
      {"disk_fills_soon", "Volumes will be full within a week", kSettled, disk_fills_soon},
      /// From: the others would be 90% full (3 nodes or more). Repair: more nodes.
      {"no_room_for_node_loss", "The data does not fit on one node fewer", kAllNodes | kSettled, no_room_for_node_loss},
      /// From: `threshold_enabled` is false in the cluster settings. Repair: turn them on.
      {"disk_threshold_off", "Disk watermarks are off", kSettings, disk_threshold_off},
      /// From: `read_only_allow_delete` is set.
      {"flood_stage_block", "Indices are read-only after a full disk", kIndices, flood_stage_block},
      /// From: 40% deleted, from 1 GiB.
      {"deleted_documents", "Deleted documents take up space", kStats | kShards, deleted_documents},
      /// From: 25% of the volume, from 1 GiB. Repair: larger volumes.
      {"translog_large", "Transaction logs are large", kNodes | kSettled, translog_large},
  };
}

}  // namespace esaas::advice
