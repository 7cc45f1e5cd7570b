// What a later major version refuses or forgets.

#include "core/model/engine.h"
#include "core/model/upgrade_path.h"
#include "reconcilers/fleet/advice/exam.h"

namespace esaas::advice {
namespace {

bool is_of_older_major(const IndexFacts& index, std::string_view version) {
  std::string creator = model::creator_of(to_count(index.created_version));
  if (creator.ends_with(".x")) creator.replace(creator.size() - 1, 1, "0.0");
  // OpenSearch 1 continues Elasticsearch 7, and its successor opens the indices of both.
  if (model::is_same_major(version, "opensearch 1.0.0"))
    return !model::can_open("opensearch 2.0.0", to_count(index.created_version));
  return model::is_older(creator, version) && !model::is_same_major(creator, version);
}

void old_indices(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .cause = "Index {0} was created by an earlier major version, and blocks the next major upgrade.",
                  .remedy = "Reindex or delete it. `esaas cluster follower create` reindexes a whole cluster.",
                  .includes_all = true};
  exam.judge_indices(rule, [&](const IndexFacts& index) {
    return index.created_version > 0 && is_of_older_major(index, exam.cluster.spec().version());
  });
}

void removed_analysis(Exam& exam) {
  const Rule rule{
      .severity = kInfo,
      .trait = "removed_analysis",
      .cause = "The analysis settings of index {0} use \"{2}\", which current engines refuse in new indices.",
      .remedy =
          "Reindex with ngram, edge_ngram, delimited_payload or html_strip, and without the standard token filter. "
          "Change the templates too."};
  exam.judge_indices(rule, [](const IndexFacts& index) { return index.traits.contains("removed_analysis"); });
}

void several_types(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 2,
                  .figure = "types",
                  .cause = "Index {0} has {1} mapping types. From Elasticsearch 6 on a new index has one.",
                  .remedy = "Reindex into one index for each type, or keep the type in a field."};
  exam.judge_indices(rule, [](const IndexFacts& index) { return index.types; });
}

void removed_mapping(Exam& exam) {
  const Rule rule{
      .severity = kInfo,
      .trait = "removed_mapping",
      .cause = "The mapping of index {0} uses {2}, which later versions of Elasticsearch refuse.",
      .remedy = "Reindex without it: use dated indices, a date field, a join field, copy_to, or boosts in queries."};
  exam.judge_indices(rule, [](const IndexFacts& index) { return index.traits.contains("removed_mapping"); });
}

/// By a check that ran earlier.
bool is_advised_against(const Exam& exam, const std::string& key) {
  return std::ranges::any_of(exam.report.findings, [&](const Finding& one) {
    return one.repair && std::ranges::count(one.repair->settings().transient(), key, &model::Setting::key) > 0;
  });
}

void transient_settings(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 1,
                  .figure = "settings",
                  .cause = "A full restart drops transient settings such as {0} ({1} in all).",
                  .remedy = "Store them as persistent settings too."};
  model::Request request;
  auto& settings = *request.mutable_settings()->mutable_persistent();
  for (const auto& [key, value] : exam.seen.transient) {
    const bool is_ours =
        key == "cluster.routing.allocation.enable" || key == "cluster.routing.allocation.exclude._name";
    if (is_ours || value.empty() || lookup(exam.seen.persistent, key) == value || is_advised_against(exam, key))
      continue;
    model::Setting& setting = *settings.Add();
    setting.set_key(key);
    setting.set_value(value);
  }
  if (!settings.empty()) exam.judge_cluster(rule, settings.size(), request, settings[0].key());
}

}  // namespace

std::vector<Check> upgrade_checks() {
  return {
      /// From: created by an earlier major version.
      {"old_indices", "Indices are too old for the next major version", kIndices | kSettled, old_indices},
      /// From: `nGram`, `edgeNGram`, the `standard` filter and others.
      {"removed_analysis", "Analyzers use removed filters", kIndices, removed_analysis},
      /// From: 2 types.
      {"several_types", "Indices have several mapping types", kMappings, several_types},
      /// From: `_ttl`, `_timestamp`, `_parent`, `_all`, `boost`.
      {"removed_mapping", "Mappings use removed features", kMappings, removed_mapping},
      /// From: a transient routing, index or limit setting. Repair: make them persistent.
      {"transient_settings", "Settings will not survive a full restart", kSettings | kSettled, transient_settings},
  };
}

}  // namespace esaas::advice
