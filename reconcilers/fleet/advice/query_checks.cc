// Slow and rejected searches and writes.

#include "reconcilers/fleet/advice/repairs.h"

namespace esaas::advice {
namespace {

using namespace std::chrono_literals;

/// Between the two inspections. Fewer than 100 requests say too little.
double mean_ms(const Exam& exam, const IndexFacts& index, double IndexFacts::* time, double IndexFacts::* count) {
  const double requests = exam.grown(index, count);
  return when(requests >= 100, ratio(exam.grown(index, time), requests));
}

void slow_queries(Exam& exam) {
  const Rule rule{
      .severity = kWarning,
      .from = 500,
      .figure = "mean",
      .show = as_time,
      .cause = "A query on a shard of index {0} takes {1} on average.",
      .remedy =
          "Find the queries with index.search.slowlog. Look for scripts, leading wildcards and large aggregations."};
  exam.judge_indices(
      rule, [&](const IndexFacts& index) { return mean_ms(exam, index, &IndexFacts::query_ms, &IndexFacts::queries); });
}

void slow_fetches(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 200,
                  .figure = "mean",
                  .show = as_time,
                  .cause = "Fetching the hits from a shard of index {0} takes {1} on average.",
                  .remedy = "Ask for fewer hits, and highlight fewer fields."};
  exam.judge_indices(
      rule, [&](const IndexFacts& index) { return mean_ms(exam, index, &IndexFacts::fetch_ms, &IndexFacts::fetches); });
}

void slow_indexing(Exam& exam) {
  const Rule rule{
      .severity = kWarning,
      .from = 50,
      .figure = "mean",
      .show = as_time,
      .cause = "Indexing one document into {0} takes {1} on average.",
      .remedy = "Find the documents with index.indexing.slowlog. Look for n-grams and many nested objects."};
  exam.judge_indices(
      rule, [&](const IndexFacts& index) { return mean_ms(exam, index, &IndexFacts::write_ms, &IndexFacts::writes); });
}

void latency_regressed(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 3,
                  .figure = "factor",
                  .show = as_factor,
                  .cause = "Queries took {0} in the last hour, {1} times as long as at this time yesterday.",
                  .remedy = "Look for new queries, and for changes in `esaas audit`."};
  const double now = exam.quantile(nullptr, Signal::kSearchLatency, 0.5, 1h);
  const double before = exam.quantile(nullptr, Signal::kSearchLatency, 0.5, 1h, 24h);
  exam.judge_cluster(rule, when(now >= 0.05, ratio(now, before)), {}, as_time(1000 * now));
}

void searches_rejected(Exam& exam) {
  const Rule rule{
      .severity = kWarning,
      .from = 10,
      .figure = "rejected",
      .cause = "Node {0} rejected {1} searches between two inspections, so clients got errors or partial results.",
      .remedy = "Search fewer shards at once, or add nodes."};
  exam.judge_nodes(
      rule, [&](const NodeFacts& node, const Group&) { return exam.grown(node, &NodeFacts::searches_rejected); },
      more_nodes);
}

void writes_rejected(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 10,
                  .figure = "rejected",
                  .cause = "Node {0} rejected {1} writes between two inspections. They are lost unless clients retry.",
                  .remedy = "Send fewer bulk requests at once, or add nodes."};
  exam.judge_nodes(
      rule, [&](const NodeFacts& node, const Group&) { return exam.grown(node, &NodeFacts::writes_rejected); },
      more_nodes);
}

void indexing_throttled(Exam& exam) {
  const Rule rule{
      .severity = kWarning,
      .from = 0.05,
      .figure = "time_throttled",
      .show = as_percent,
      .cause = "The shards of index {0} were throttled for {1} of the time, because merges or flushes fell behind.",
      .remedy = "Use faster disks, or spread the index over more nodes."};
  const auto share = [&](const IndexFacts& index) {
    return ratio(exam.grown(index, &IndexFacts::throttle_ms), exam.span_ms() * copies_of(index));
  };
  exam.judge_indices(rule, share, [&](const Indices& indices) {
    const Group* group = only_data_group(exam);
    const bool can_spread = group != nullptr && copies_of(*indices.front()) > exam.data_nodes;
    return can_spread ? more_nodes(*group) : Repair{};
  });
}

void refresh_costly(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 0.1,
                  .figure = "time_refreshing",
                  .show = as_percent,
                  .cause = "The shards of index {0} spend {1} of the time refreshing.",
                  .remedy = "Refresh every 30 seconds, if new documents may take that long to be found."};
  const auto share = [&](const IndexFacts& index) {
    const std::string_view interval = lookup(index.settings, "refresh_interval");
    return when(interval.empty() || milliseconds_in(interval) < 30'000,
                ratio(exam.grown(index, &IndexFacts::refresh_ms), exam.span_ms() * copies_of(index)));
  };
  exam.judge_indices(rule, share, [](const Indices& indices) { return set_refresh(indices, "30s"); });
}

void refresh_too_often(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 2,
                  .figure = "refreshes_per_second",
                  .cause = "Index {0} refreshes {1} times a second, which makes tiny segments and empties caches.",
                  .remedy = "Refresh once a second."};
  exam.judge_indices(
      rule,
      [](const IndexFacts& index) { return ratio(1000, milliseconds_in(lookup(index.settings, "refresh_interval"))); },
      [](const Indices& indices) { return set_refresh(indices, "1s"); });
}

void deep_paging(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 100'000,
                  .figure = "max_result_window",
                  .cause = "One search of index {0} may hold {1} hits per shard in the heap.",
                  .remedy = "Page with search_after or a scroll, and set index.max_result_window back to 10000."};
  exam.judge_indices(rule,
                     [](const IndexFacts& index) { return number_in(lookup(index.settings, "max_result_window")); });
}

void open_scrolls(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = std::max(1.0, 0.8 * number_in(exam.setting("search.max_open_scroll_context"), 500)),
                  .figure = "scrolls",
                  .cause = "Node {0} has {1} open scrolls, which keep merged segments on disk.",
                  .remedy = "Make clients clear their scrolls and use shorter timeouts. If all are needed, add nodes."};
  const auto used = [](const NodeFacts& node, const Group&) { return node.scrolls; };
  exam.judge_nodes(rule, used, more_nodes);
}

}  // namespace

std::vector<Check> query_checks() {
  return {
      /// From: a mean of 500 ms per shard.
      {"slow_queries", "Queries are slow", kStats | kRates, slow_queries},
      /// From: a mean of 200 ms per shard.
      {"slow_fetches", "Fetching hits is slow", kStats | kRates, slow_fetches},
      /// From: a mean of 50 ms per document.
      {"slow_indexing", "Indexing is slow", kStats | kRates, slow_indexing},
      /// From: 3 times the same hour yesterday, from 50 ms.
      {"latency_regressed", "Searches are slower than yesterday", kSettled, latency_regressed},
      /// From: 10 rejections on a node. Repair: more nodes.
      {"searches_rejected", "Searches are rejected", kNodes | kRates | kSettled, searches_rejected},
      /// From: 10 rejections on a node. Repair: more nodes.
      {"writes_rejected", "Writes are rejected", kNodes | kRates | kSettled, writes_rejected},
      /// From: 5% of the time. Repair: more nodes, if the index can spread.
      {"indexing_throttled", "Merges hold up indexing", kStats | kRates, indexing_throttled},
      /// From: 10% of the time, at an interval below 30s. Repair: refresh every 30s.
      {"refresh_costly", "Refreshes take much time", kStats | kRates, refresh_costly},
      /// From: an interval of 500ms or less. Repair: refresh every second.
      {"refresh_too_often", "Indices refresh several times a second", kIndices, refresh_too_often},
      /// From: `max_result_window` of 100,000.
      {"deep_paging", "Very deep pages are allowed", kIndices, deep_paging},
      /// From: 80% of `search.max_open_scroll_context` (500). Repair: more nodes.
      {"open_scrolls", "Many scrolls are open", kNodes | kSettings, open_scrolls},
  };
}

}  // namespace esaas::advice
