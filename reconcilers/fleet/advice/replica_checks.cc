// Replicas: too few to be safe, or more than are of use.

#include "reconcilers/fleet/advice/repairs.h"

namespace esaas::advice {
namespace {

double replicas_wanted(const Exam& exam) { return std::max(1U, exam.policies.replicas_min()); }

void no_replicas(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 1,
                  .figure = "documents",
                  .cause = "Index {0} has no replica: losing one volume loses some of its {1} documents.",
                  .remedy = "Add a replica. It takes as much disk as the primaries."};
  if (exam.data_nodes < 2) return;
  // A first load often runs without replicas.
  exam.judge_indices(
      rule,
      [&](const IndexFacts& index) {
        return when(index.replicas == 0 && !expands_replicas(index) && exam.age_ms(index) >= kDayMs, index.documents);
      },
      [](const Indices& indices) { return set_replicas(indices, 1); });
}

void replicas_exceed_nodes(Exam& exam) {
  const Rule rule{
      .severity = exam.data_nodes > 1 ? kWarning : kInfo,
      .from = exam.data_nodes,
      .figure = "replicas",
      .cause = "Index {0} stays yellow: its number of replicas is {1}, and each copy needs a data node of its own.",
      .remedy = "Lower the number of replicas, or add data nodes."};
  const auto repair = [&](const Indices& indices) -> Repair {
    if (exam.data_nodes > replicas_wanted(exam)) return set_replicas(indices, exam.data_nodes - 1);
    for (const Group& group : exam.groups) {
      if (state::holds_data(group.spec))
        return scale_to(group, group.spec.count() + replicas_wanted(exam) + 1 - exam.data_nodes);
    }
    return std::nullopt;
  };
  exam.judge_indices(
      rule, [](const IndexFacts& index) { return when(!expands_replicas(index), index.replicas); }, repair);
}

void replicas_unassigned(Exam& exam) {
  const Rule rule{
      .severity = kWarning,
      .from = 1,
      .figure = "unassigned",
      .trait = "unassigned",
      .cause = "Index {0} has lacked replica shards for over an hour, now {1} (reason {2}).",
      .remedy =
          "Check nodes, watermarks and filters. After ALLOCATION_FAILED, POST _cluster/reroute?retry_failed=true.",
      .includes_all = true};
  exam.judge_indices(rule, [&](const IndexFacts& index) {
    return when(
        index.unassigned_ms >= 60 * kMinuteMs && index.replicas < exam.data_nodes && index.primaries_unassigned == 0,
        index.replicas_unassigned);
  });
}

void unused_replicas(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 100 * kMib,
                  .figure = "spare",
                  .show = as_bytes,
                  .cause = "Index {0} was not searched for a week, and its extra replicas take {1}.",
                  .remedy = "Keep only the replicas that safety needs."};
  const double wanted = replicas_wanted(exam);
  exam.judge_indices(
      rule,
      [&](const IndexFacts& index) {
        return when(
            exam.is_unused(index, &IndexFacts::queries) && !expands_replicas(index) && index.replicas < exam.data_nodes,
            (index.replicas - wanted) * index.primary_bytes);
      },
      [&](const Indices& indices) { return set_replicas(indices, wanted); });
}

void no_allocation_delay(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .cause = "Index {0} copies whole shards as soon as a node leaves, even if it returns in seconds.",
                  .remedy = "Set index.unassigned.node_left.delayed_timeout to a minute or more."};
  exam.judge_indices(rule, [](const IndexFacts& index) {
    return milliseconds_in(lookup(index.settings, "unassigned.node_left.delayed_timeout")) == 0;
  });
}

void async_translog(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .cause = "Index {0} acknowledges writes before they are on disk.",
                  .remedy = "Set index.translog.durability to request, unless the writes can be replayed."};
  exam.judge_indices(rule, [](const IndexFacts& index) {
    return lookup(index.settings, "translog.durability") == "async" ||
           lookup(index.settings, "translog.durability") == "ASYNC";
  });
}

void recovery_throttled(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 100 * 1024,
                  .figure = "time_per_gib",
                  .show = as_time,
                  .cause = "With indices.recovery.max_bytes_per_sec at {0}, rebuilding one GiB takes {1}.",
                  .remedy = "Go back to the default of 40mb."};
  const std::string key = "indices.recovery.max_bytes_per_sec";
  exam.judge_cluster(rule, ratio(1000 * kGib, bytes_in(exam.setting(key))), put_setting(exam, key, "40mb"),
                     exam.setting(key));
}

}  // namespace

std::vector<Check> replica_checks() {
  return {
      /// From: with documents, after a day, from 2 data nodes. Repair: 1 replica.
      {"no_replicas", "Indices have no replica", kStats | kSettled, no_replicas},
      /// From: as many replicas as data nodes; info on one node. Repair: fewer replicas or more nodes.
      {"replicas_exceed_nodes", "More copies than data nodes", kIndices | kSettled, replicas_exceed_nodes},
      /// From: for an hour, despite enough nodes.
      {"replicas_unassigned", "Replicas stay unassigned", kShards | kSettled, replicas_unassigned},
      /// From: more than 1 or `replicas_min`, 100 MiB, no search for a week. Repair: fewer replicas.
      {"unused_replicas", "Extra replicas serve no searches", kNodes | kStats | kShards | kRates, unused_replicas},
      /// From: `delayed_timeout` is 0.
      {"no_allocation_delay", "Replicas are rebuilt at once", kIndices, no_allocation_delay},
      /// From: `translog.durability` is async.
      {"async_translog", "Acknowledged writes can be lost", kIndices, async_translog},
      /// From: 10 MiB/s or less. Repair: 40mb.
      {"recovery_throttled", "Recoveries are throttled hard", kSettings, recovery_throttled},
  };
}

}  // namespace esaas::advice
