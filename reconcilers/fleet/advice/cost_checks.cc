// Cost: what is paid for and not used. A standby is idle on purpose.

#include <cmath>

#include "reconcilers/fleet/advice/repairs.h"

namespace esaas::advice {
namespace {

void cpu_oversized(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 0.8,
                  .figure = "cpu_unused",
                  .show = as_percent,
                  .cause = "Group {0} left {1} of its reserved CPU unused even at the peak of the last week.",
                  .remedy = "Halve the reserved CPU."};
  for (const Group& group : exam.groups) {
    const double cpus_milli = group.spec.resources().cpus_milli();
    if (cpus_milli < 2000 || exam.cluster.has_following()) continue;
    exam.judge_group(rule, group, 1 - exam.quantile(&group, Signal::kCpuRatio, 1, kSampleSpan),
                     resize_cpu(group, cpus_milli / 2));
  }
}

void volumes_oversized(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 0.8,
                  .figure = "disk_unused",
                  .show = as_percent,
                  .cause = "At least {1} of the volumes of group {0} stayed empty in the last week.",
                  .remedy = "Halve the volumes. This replaces the nodes one at a time."};
  for (const Group& group : exam.groups) {
    if (!state::holds_data(group.spec) || group.volume_bytes() < 20 * kGib) continue;
    double peak = exam.quantile(&group, Signal::kDiskRatio, 1, kSampleSpan);
    for (const NodeFacts* node : group.nodes) peak = std::max(peak, node->store_bytes / group.volume_bytes());
    exam.judge_group(rule, group, 1 - peak, resize_disk(group, group.volume_bytes() / 2));
  }
}

void cluster_idle(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 7 * kDayMs,
                  .figure = "idle_for",
                  .show = as_time,
                  .cause = "No search and no write was measured for {1}. Reads by id are not measured.",
                  .remedy = "Suspend the cluster. It keeps its data and answers nobody until it is resumed."};
  if (exam.cluster.has_following() || exam.cluster.has_followers() ||
      exam.ms_since(exam.cluster.created_at_us()) < rule.from)
    return;
  const double peak = exam.quantile(nullptr, Signal::kSearchRate, 1, kSampleSpan) +
                      exam.quantile(nullptr, Signal::kIndexRate, 1, kSampleSpan);
  model::Request request;
  request.mutable_suspend();
  if (peak == 0) exam.judge_cluster(rule, rule.from, request);
}

void idle_indices(Exam& exam) {
  const Rule rule{
      .severity = kInfo,
      .from = kGib,
      .figure = "size",
      .show = as_bytes,
      .cause = "Index {0} holds {1} and was neither searched nor written for a week. Reads by id are not measured.",
      .remedy = "Close it to free heap, which makes it unreadable. To free disk, snapshot and delete it."};
  const auto size = [&](const IndexFacts& index) {
    const bool is_managed = index.name.starts_with(".ds-") || index.settings.contains("lifecycle.name");
    return when(!is_managed && exam.age_ms(index) >= 30 * kDayMs && exam.is_unused(index, &IndexFacts::queries) &&
                    exam.is_unused(index, &IndexFacts::writes),
                index.primary_bytes);
  };
  exam.judge_indices(rule, size, close_indices);
}

void over_budget(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 1,
                  .figure = "budget_used",
                  .show = as_percent,
                  .cause = "At its size the cluster costs {0} a month, {1} of the tenant's budget.",
                  .remedy = "Make the cluster smaller, or raise the budget."};
  const Input& input = exam.input;
  if (input.tenant == nullptr || !input.tenant->has_budget()) return;
  const model::Budget& budget = input.tenant->budget();
  const auto cost = input.monthly_cost ? input.monthly_cost(exam.cluster) : std::nullopt;
  if (!cost || budget.currency() != input.currency) {
    exam.cannot_judge();
    return;
  }
  const double limit = static_cast<double>(budget.monthly_minor()) / std::pow(10, budget.minor_digits());
  exam.judge_cluster(rule, ratio(*cost, limit), {}, fmt::format("{:.2f} {}", *cost, input.currency));
}

}  // namespace

std::vector<Check> cost_checks() {
  return {
      /// From: 80% unused at the week's peak, from 2 cores. Repair: half the CPU.
      {"cpu_oversized", "Reserved CPU is unused", kSettled, cpu_oversized},
      /// From: 80% unused all week, from 20 GiB. Repair: half the disk.
      {"volumes_oversized", "Volumes are mostly empty", kAllNodes | kSettled, volumes_oversized},
      /// From: no search and no write for a week. Repair: suspend.
      {"cluster_idle", "Nobody uses the cluster", kSettled, cluster_idle},
      /// From: 30 days old, 1 GiB, no search or write for a week. Repair: close them.
      {"idle_indices", "Old indices are not used", kNodes | kStats | kShards | kRates, idle_indices},
      /// From: its monthly cost reaches the tenant's budget.
      {"over_budget", "The cluster alone uses up the budget", 0, over_budget},
  };
}

}  // namespace esaas::advice
