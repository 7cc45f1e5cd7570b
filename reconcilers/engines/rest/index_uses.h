#pragma once
// The questions whose answers make a reconcile::IndexUse, and what those mean. Pure. Errors: kDataLoss.

#include <map>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "reconcilers/plan/observation.h"

namespace esaas::es {

using IndexUses = std::map<std::string, reconcile::IndexUse, std::less<>>;

inline constexpr std::string_view kWriteAliasesPath = "/_alias?filter_path=*.aliases.*.is_write_index";
inline constexpr std::string_view kEngineTimePath = "/_nodes/_local/stats/os?filter_path=nodes.*.timestamp";
/// A cluster without this index has never had index state management.
inline constexpr std::string_view kStateManagementIndex = ".opendistro-ism-config";

std::string index_stats_path(std::string_view version);
std::string managed_indices_path(std::string_view version);

Result<IndexUses> parse_index_stats(std::string_view body);
Result<void> add_write_aliases(std::string_view body, IndexUses& uses);
/// Also an error when the answer lists only a part of them.
Result<void> add_managed_indices(std::string_view body, IndexUses& uses);
Result<Time> parse_engine_time(std::string_view body);

}  // namespace esaas::es
