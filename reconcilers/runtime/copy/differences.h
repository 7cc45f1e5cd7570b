#pragma once
// Which recorded queries may run, and how two answers to one differ. Pure.

#include <string>

#include "reconcilers/engines/copy/json.h"
#include "reconcilers/runtime/copy/copier.h"

namespace esaas::copy {

struct Search {
  std::string method;
  std::string path;     ///< to send: without system indices, and without a scroll
  std::string indices;  ///< the first part of `path`
  std::string title;    ///< the path and the shape of the query, without values
  bool skips_hits = false;
  bool has_order = true;         ///< false if hits come in the order of storage
  bool sorts_by_fields = false;  ///< the sort values mean the same on both clusters
};

/// Refuses everything but _search and _count.
Result<Search> plan_search(const Query& query);

/// Empty if there is none. With `pending` writes that the target may lack, only what they cannot explain counts.
std::string difference(const Search& search, const Json& source, const Json& target, std::int64_t pending);

}  // namespace esaas::copy
