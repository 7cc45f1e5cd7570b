#pragma once
// The requests that count the recent matches of saved queries, and their answers. Pure.

#include <span>
#include <string>
#include <vector>

#include "core/model/saved_query.h"
#include "core/signals/log_readings.h"

namespace esaas::monitor {

/// As for es::Client::read: the first names the cluster.
std::vector<std::string> count_paths(std::span<const model::SavedQuery> queries);

/// A count from a part of the shards is none.
decltype(signals::LogReadings::matches) counts_in(std::span<const model::SavedQuery> queries,
                                                  std::span<const std::string> bodies);

}  // namespace esaas::monitor
