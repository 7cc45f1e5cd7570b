// Heap: what fills it, and what that does to nodes.

#include "reconcilers/fleet/advice/repairs.h"

namespace esaas::advice {
namespace {

using namespace std::chrono_literals;

void heap_pressure(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 0.85,
                  .critical_from = 0.95,
                  .figure = "heap_used",
                  .show = as_percent,
                  .cause = "The heap of group {0} has hardly fallen below {1} for 30 minutes.",
                  .remedy = "Give the group more memory."};
  for (const Group& group : exam.groups) {
    exam.judge_group(rule, group, exam.quantile(&group, Signal::kHeapRatio, 0.1, 30min), more_memory(group));
  }
}

void long_collections(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 0.05,
                  .critical_from = 0.25,
                  .figure = "time_collecting",
                  .show = as_percent,
                  .cause = "Node {0} spent {1} of the time between two inspections collecting its old generation.",
                  .remedy = "Give the group more memory."};
  exam.judge_nodes(
      rule,
      [&](const NodeFacts& node, const Group&) { return exam.grown(node, &NodeFacts::old_gc_ms) / exam.span_ms(); },
      more_memory);
}

void breakers_tripped(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 5,
                  .figure = "trips",
                  .cause = "Circuit breakers of node {0} tripped {1} times between two inspections.",
                  .remedy = "Send smaller aggregations and bulk requests, or give the group more memory."};
  exam.judge_nodes(
      rule, [&](const NodeFacts& node, const Group&) { return exam.grown(node, &NodeFacts::breaker_trips); },
      more_memory);
}

void fielddata_large(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 0.3,
                  .figure = "fielddata",
                  .show = as_percent,
                  .cause = "Field data takes {1} of the heap of node {0}.",
                  .remedy = "Limit its cache, which restarts the nodes. Sort and aggregate on fields with doc values."};
  const auto limit_cache = [](const Group& group) {
    model::Request request;
    request.mutable_configure()->set_group(group.spec.name());
    model::Setting& setting = *request.mutable_configure()->add_settings();
    setting.set_key("indices.fielddata.cache.size");
    setting.set_value("20%");
    return request;
  };
  exam.judge_nodes(
      rule, [](const NodeFacts& node, const Group&) { return ratio(node.fielddata_bytes, node.heap_bytes); },
      limit_cache);
}

void segment_memory(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 0.3,
                  .figure = "segment_memory",
                  .show = as_percent,
                  .cause = "Open segments take {1} of the heap of node {0}.",
                  .remedy = "Close or force-merge old indices, or give the group more memory."};
  exam.judge_nodes(
      rule, [](const NodeFacts& node, const Group&) { return ratio(node.segment_bytes, node.heap_bytes); },
      more_memory);
}

void shards_per_heap(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 25,
                  .figure = "shards_per_gib",
                  .cause = "Node {0} holds {1} shards per GiB of heap.",
                  .remedy = "Delete or combine small indices, or give the group more memory."};
  // The rule of thumb does not hold for engines that keep segments off the heap.
  exam.judge_nodes(
      rule,
      [](const NodeFacts& node, const Group&) {
        return when(node.shards >= 100 && node.segment_bytes > 0, ratio(node.shards, node.heap_bytes / kGib));
      },
      more_memory);
}

void master_heap_small(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 3000,
                  .figure = "indices_per_gib",
                  .cause = "Master-eligible node {0} keeps the metadata of {1} indices per GiB of heap.",
                  .remedy = "Delete indices, or give the masters more memory."};
  const auto indices = static_cast<double>(exam.seen.indices.size());
  exam.judge_nodes(
      rule,
      [&](const NodeFacts& node, const Group& group) {
        return when(state::is_master_eligible(group.spec), ratio(indices, node.heap_bytes / kGib));
      },
      more_memory);
}

}  // namespace

std::vector<Check> heap_checks() {
  return {
      /// From: 85% for nine tenths of 30 minutes; critical from 95%. Repair: more memory.
      {"heap_pressure", "The heap stays full", kSettled, heap_pressure},
      /// From: 5% of the time; critical from 25%. Repair: more memory.
      {"long_collections", "Garbage collection takes much time", kNodes | kRates | kSettled, long_collections},
      /// From: 5 trips. Repair: more memory.
      {"breakers_tripped", "Circuit breakers refuse requests", kNodes | kRates | kSettled, breakers_tripped},
      /// From: 30% of the heap. Repair: limit the cache to 20%.
      {"fielddata_large", "Field data fills the heap", kNodes | kSettled, fielddata_large},
      /// From: 30% of the heap. Repair: more memory.
      {"segment_memory", "Segments fill the heap", kNodes | kSettled, segment_memory},
      /// From: 25 per GiB, from 100 shards, where segments use the heap. Repair: more memory.
      {"shards_per_heap", "Too many shards for the heap", kAllNodes | kShards | kSettled, shards_per_heap},
      /// From: 3,000 indices per GiB. Repair: more memory.
      {"master_heap_small", "Too many indices for the masters' heap", kNodes | kIndices | kSettled, master_heap_small},
  };
}

}  // namespace esaas::advice
