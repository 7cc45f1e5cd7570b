// Shards: their sizes and their number.

#include "core/model/capabilities.h"
#include "reconcilers/fleet/advice/repairs.h"

namespace esaas::advice {
namespace {

void primaries_unassigned(Exam& exam) {
  const Rule rule{.severity = kCritical,
                  .from = 1,
                  .figure = "unassigned",
                  .trait = "unassigned",
                  .cause = "Index {0} lacks {1} of its primary shards (reason {2}).",
                  .remedy = "Bring back their nodes, correct the allocation filters, or restore a snapshot.",
                  .includes_all = true};
  exam.judge_indices(rule, [](const IndexFacts& index) {
    return when(index.unassigned_ms >= 15 * kMinuteMs, index.primaries_unassigned);
  });
}

void shard_too_large(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 65 * kGib,
                  .figure = "largest_shard",
                  .show = as_bytes,
                  .cause = "Index {0} has a shard of {1}, which is slow to move and to recover.",
                  .remedy = "Split or reindex it into shards of 10 to 50 GiB, and roll over sooner."};
  exam.judge_indices(rule, [](const IndexFacts& index) { return index.shard_bytes_max; });
}

void shard_document_limit(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 0.5,
                  .critical_from = 0.9,
                  .figure = "limit_used",
                  .show = as_percent,
                  .cause = "A shard of index {0} has {1} of the 2.1 billion documents that it can hold.",
                  .remedy = "Split or reindex it into more shards."};
  exam.judge_indices(rule, [](const IndexFacts& index) { return index.shard_documents_max / 2'147'483'519; });
}

void shards_too_small(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = exam.seen.indices.size() < 100 ? 6.0 : 2.0,
                  .figure = "primaries",
                  .cause = "Index {0} has {1} primary shards, all below 1 GiB.",
                  .remedy = "Shrink or reindex it, and lower number_of_shards in its template."};
  exam.judge_indices(rule, [&](const IndexFacts& index) {
    return when(exam.age_ms(index) >= 7 * kDayMs && index.primary_bytes > 0 && index.shard_bytes_max < kGib,
                index.shards);
  });
}

void shards_skewed(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 3,
                  .figure = "factor",
                  .show = as_factor,
                  .cause = "The largest shard of index {0} is {1} times the size of its others.",
                  .remedy = "Only a reindex with a routing key of more values helps."};
  exam.judge_indices(rule, [](const IndexFacts& index) {
    return when(index.shard_bytes_max >= 5 * kGib && index.primaries_unassigned == 0,
                ratio(index.shard_bytes_max * (index.shards - 1), index.primary_bytes - index.shard_bytes_max));
  });
}

void shard_limit_near(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 0.8,
                  .critical_from = 1,
                  .figure = "limit_used",
                  .show = as_percent,
                  .cause =
                      "The {0} open shards are {1} of what cluster.max_shards_per_node allows. At the limit no index "
                      "can be created.",
                  .remedy = "Delete or close indices, or add data nodes."};
  if (!can::kLimitShardsPerNode.contains(exam.cluster.spec().version())) return;
  double shards = 0;
  for (const IndexFacts& index : exam.seen.indices) shards += index.traits.contains("closed") ? 0 : copies_of(index);
  const double nodes = ratio(shards, number_in(exam.setting("cluster.max_shards_per_node"), 1000));
  const auto data = std::ranges::find_if(exam.groups, [](const Group& group) { return state::holds_data(group.spec); });
  if (data == exam.groups.end()) return;
  exam.judge_cluster(rule, nodes / exam.data_nodes, scale_to(*data, data->spec.count() + nodes / 0.7 - exam.data_nodes),
                     as_count(shards));
}

void empty_indices(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 30 * kDayMs,
                  .figure = "age",
                  .show = as_time,
                  .cause = "Index {0} is {1} old and has no documents, but its shards cost heap.",
                  .remedy = "Close or delete it unless an application or a write alias needs it."};
  const auto age = [&](const IndexFacts& index) {
    return when(index.documents == 0 && index.primary_bytes > 0 && index.primaries_unassigned == 0, exam.age_ms(index));
  };
  exam.judge_indices(rule, age, close_indices);
}

void many_segments(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 60,
                  .figure = "segments_per_shard",
                  .cause = "Index {0} gets no writes and has {1} segments per shard, each of which a search visits.",
                  .remedy = "Force-merge it if it will not be written again."};
  exam.judge_indices(rule, [&](const IndexFacts& index) {
    return when(exam.grown(index, &IndexFacts::writes) == 0, ratio(index.segments, copies_of(index)));
  });
}

}  // namespace

std::vector<Check> shard_checks() {
  return {
      /// From: for 15 minutes.
      {"primaries_unassigned", "Primary shards are unassigned", kShards | kSettled, primaries_unassigned},
      /// From: 65 GiB, which leaves room for a rollover at 50.
      {"shard_too_large", "Shards are too large", kShards, shard_too_large},
      /// From: 50% of Lucene's limit; critical from 90%.
      {"shard_document_limit", "A shard nears the document limit", kShards, shard_document_limit},
      /// From: over 5 primaries, or over 1 among 100 indices; all below 1 GiB after a week.
      {"shards_too_small", "Small indices have many shards", kShards, shards_too_small},
      /// From: 3 times the others' mean, from 5 GiB.
      {"shards_skewed", "One shard is much larger than the others", kShards, shards_skewed},
      /// From: 80% of `cluster.max_shards_per_node`; critical at 100%. Repair: more nodes.
      {"shard_limit_near", "The cluster nears its shard limit", kIndices | kSettings, shard_limit_near},
      /// From: no document after 30 days. Repair: close them.
      {"empty_indices", "Old indices are empty", kShards | kStats, empty_indices},
      /// From: 60 per shard, no writes.
      {"many_segments", "Finished indices have many segments", kStats | kRates, many_segments},
  };
}

}  // namespace esaas::advice
