#pragma once
// A declared query, whose recent matches are counted. Pure.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/model/content.h"

namespace esaas::model {

struct SavedQuery {
  std::string name;
  std::string indices;
  std::string query;  ///< in Lucene's syntax
  std::string time_field;
  std::int64_t within_s = 0;
  std::optional<std::int64_t> limit;  ///< more matches are a condition
};

/// With defaults for what the body lacks.
SavedQuery saved_query_of(const ContentItem& item);
std::vector<SavedQuery> saved_queries_in(const ContentItems& items);

}  // namespace esaas::model
