// Mappings. No request changes one, so these checks offer no repair.

#include "reconcilers/fleet/advice/exam.h"

namespace esaas::advice {
namespace {

/// 2.x has no limits, and is measured against the defaults that it meets after an upgrade.
double mapping_limit(const IndexFacts& index, std::string_view key, double otherwise) {
  return number_in(lookup(index.settings, key), otherwise);
}

void field_limit_near(Exam& exam) {
  const Rule rule{
      .severity = kWarning,
      .from = 0.9,
      .figure = "limit_used",
      .show = as_percent,
      .cause = "Index {0} has {1} of the fields that index.mapping.total_fields.limit allows from Elasticsearch 5 on.",
      .remedy = "Turn dynamic mapping off or raise the limit. Only a reindex removes fields."};
  exam.judge_indices(rule, [](const IndexFacts& index) {
    return ratio(index.fields, mapping_limit(index, "mapping.total_fields.limit", 1000));
  });
}

void fields_growing(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 100,
                  .figure = "new_fields",
                  .cause = "Index {0} gained {1} fields between two inspections. Documents may use values as keys.",
                  .remedy = "Set dynamic to false on the growing object. Only a reindex removes fields."};
  exam.judge_indices(rule, [&](const IndexFacts& index) {
    return when(exam.age_ms(index) >= 2 * kDayMs, exam.grown(index, &IndexFacts::fields));
  });
}

void nested_limit_near(Exam& exam) {
  const Rule rule{
      .severity = kInfo,
      .from = 0.8,
      .figure = "limit_used",
      .show = as_percent,
      .cause = "Index {0} has {1} of the nested fields that are allowed. Each nested object is a document of its own.",
      .remedy = "Reindex with plain objects where queries need no nesting."};
  exam.judge_indices(rule, [](const IndexFacts& index) {
    return ratio(index.nested, mapping_limit(index, "mapping.nested_fields.limit", 50));
  });
}

void mapping_deep(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 0.8,
                  .figure = "limit_used",
                  .show = as_percent,
                  .cause = "Objects in index {0} reach {1} of the allowed depth.",
                  .remedy = "Flatten the documents and reindex."};
  exam.judge_indices(rule, [](const IndexFacts& index) {
    return ratio(index.depth, mapping_limit(index, "mapping.depth.limit", 20));
  });
}

void text_fielddata(Exam& exam) {
  const Rule rule{
      .severity = kInfo,
      .trait = "fielddata",
      .cause = "Field {2} of index {0} has fielddata on: one aggregation loads all its terms into the heap.",
      .remedy = "Add a keyword sub-field, reindex, and aggregate on that."};
  exam.judge_indices(rule, [](const IndexFacts& index) { return index.traits.contains("fielddata"); });
}

void source_disabled(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .cause = "Index {0} does not store _source, so it cannot be reindexed or copied to a newer engine.",
                  .remedy = "Load the original data into a new index that keeps _source."};
  exam.judge_indices(rule, [](const IndexFacts& index) { return index.traits.contains("no_source"); });
}

}  // namespace

std::vector<Check> mapping_checks() {
  return {
      /// From: 90% of the limit (1,000).
      {"field_limit_near", "A mapping nears its field limit", kMappings, field_limit_near},
      /// From: 100 new fields in an index older than 2 days.
      {"fields_growing", "A mapping keeps growing", kMappings | kRates, fields_growing},
      /// From: 80% of the limit (50).
      {"nested_limit_near", "A mapping has many nested fields", kMappings, nested_limit_near},
      /// From: 80% of the limit (20).
      {"mapping_deep", "A mapping is very deep", kMappings, mapping_deep},
      /// From: `fielddata: true`.
      {"text_fielddata", "Text fields load into the heap", kMappings, text_fielddata},
      /// From: `_source` is disabled.
      {"source_disabled", "Indices keep no source", kMappings, source_disabled},
  };
}

}  // namespace esaas::advice
