#pragma once
// The queries and aggregations that the copier sends, on the documents of one index. Pure.

#include <optional>
#include <string>
#include <vector>

#include "tests/simulation/copies/contents.h"

namespace esaas::simulation {

using Hit = const std::pair<const std::string, StoredDocument>*;

/// Of one shard or of all. The query is null, or one of range (of _seq_no), ids, term, match, exists and bool.should.
std::vector<Hit> find_hits(const StoredIndex& index, std::optional<std::uint32_t> shard, const copy::Json& query);
/// Each is one of histogram (of _seq_no), filter, min, max and sum.
copy::Object aggregate(const std::vector<Hit>& hits, const copy::Object& aggregations);

}  // namespace esaas::simulation
