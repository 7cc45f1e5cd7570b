// Hot nodes: load that is too high, or uneven within a group.

#include <cmath>

#include "reconcilers/fleet/advice/repairs.h"

namespace esaas::advice {
namespace {

using namespace std::chrono_literals;

/// Judges each node's share of a counter against the mean of its peers, from a rate of `per_second_min`.
void judge_imbalance(Exam& exam, const Rule& rule, double NodeFacts::* counter, double per_second_min) {
  std::map<const Group*, double> totals;
  for (const Group& group : exam.groups) {
    if (!state::holds_data(group.spec)) continue;
    for (const NodeFacts* node : group.nodes)
      totals[&group] += when(node->uptime_ms >= exam.span_ms(), exam.grown(*node, counter));
    if (std::isnan(totals[&group])) exam.cannot_judge();
  }
  const double least = per_second_min * exam.span_ms() / 1000;
  exam.judge_nodes(rule, [&](const NodeFacts& node, const Group& group) {
    const double own = exam.grown(node, counter);
    const double peers = ratio(totals[&group] - own, group.spec.count() - 1);
    return when(own >= least && peers >= 0, own / std::max(peers, own / 100));
  });
}

void cpu_saturated(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 0.9,
                  .figure = "cpu_used",
                  .show = as_percent,
                  .cause = "Group {0} used at least {1} of its reserved CPU for most of the last hour.",
                  .remedy = "Reserve more CPU, or add nodes."};
  for (const Group& group : exam.groups) {
    const double used = exam.quantile(&group, Signal::kCpuRatio, 0.25, 1h);
    exam.judge_group(rule, group, used, resize_cpu(group, group.spec.resources().cpus_milli() * used / 0.6));
  }
}

void hot_node_cpu(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 2.5,
                  .figure = "factor",
                  .show = as_factor,
                  .cause = "Node {0} used {1} times the CPU of its peers between two inspections.",
                  .remedy = "Read _nodes/hot_threads, and check that clients use all nodes or the proxies."};
  judge_imbalance(exam, rule, &NodeFacts::cpu_ms, 500);
}

void hot_node_writes(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 3,
                  .figure = "factor",
                  .show = as_factor,
                  .cause = "Node {0} indexed {1} times as many documents as its peers.",
                  .remedy = "Give the busiest indices a shard on every node, at their next rollover or by a reindex."};
  judge_imbalance(exam, rule, &NodeFacts::writes, 100);
}

void hot_node_searches(Exam& exam) {
  const Rule rule{
      .severity = kInfo,
      .from = 3,
      .figure = "factor",
      .show = as_factor,
      .cause = "Node {0} ran {1} times as many queries as its peers.",
      .remedy = "Add replicas to the busiest indices, and look for a fixed preference or routing in clients."};
  judge_imbalance(exam, rule, &NodeFacts::queries, 20);
}

void rebalancing_off(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 1,
                  .figure = "settings",
                  .cause = "{0} is none, so no shards move to new or empty nodes.",
                  .remedy = "Turn rebalancing on."};
  const std::string key = "cluster.routing.rebalance.enable";
  if (exam.setting(key) == "none") exam.judge_cluster(rule, 1, put_setting(exam, key, "all"), key);
}

void file_descriptors(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 0.8,
                  .critical_from = 0.95,
                  .figure = "descriptors_used",
                  .show = as_percent,
                  .cause = "Node {0} uses {1} of its file descriptors.",
                  .remedy = "Raise the limit on the agent, or spread shards and connections over more nodes."};
  exam.judge_nodes(
      rule, [](const NodeFacts& node, const Group&) { return ratio(node.files, node.files_max); }, more_nodes);
}

void master_backlog(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = kMinuteMs,
                  .figure = "longest_wait",
                  .show = as_time,
                  .cause = "The oldest of {0} pending cluster tasks has waited for {1}.",
                  .remedy = "Read _cluster/pending_tasks. Frequent new fields or indices are the usual cause."};
  exam.judge_cluster(rule, exam.seen.pending_ms, {}, as_count(exam.seen.pending_tasks));
}

}  // namespace

std::vector<Check> node_checks() {
  return {
      /// From: 90% for three quarters of an hour. Repair: more CPU.
      {"cpu_saturated", "The reserved CPU is used up", kSettled, cpu_saturated},
      /// From: 2.5 times its peers, from half a core.
      {"hot_node_cpu", "One node works much harder than its peers", kNodes | kAllNodes | kRates | kSettled,
       hot_node_cpu},
      /// From: 3 times its peers, from 100 a second.
      {"hot_node_writes", "One node takes most writes", kNodes | kAllNodes | kRates | kSettled, hot_node_writes},
      /// From: 3 times its peers, from 20 a second.
      {"hot_node_searches", "One node takes most searches", kNodes | kAllNodes | kRates | kSettled, hot_node_searches},
      /// From: `rebalance.enable` is none. Repair: turn it on.
      {"rebalancing_off", "Rebalancing is off", kSettings, rebalancing_off},
      /// From: 80%; critical from 95%. Repair: more nodes.
      {"file_descriptors", "A node runs out of file descriptors", kNodes, file_descriptors},
      /// From: a task has waited for a minute.
      {"master_backlog", "The master is behind", kTasks | kSettled, master_backlog},
  };
}

}  // namespace esaas::advice
