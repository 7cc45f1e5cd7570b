#include "reconcilers/plan/requests/index_patterns.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <iterator>

#include "core/model/wildcard.h"
#include "core/state/fleet_state.h"

namespace esaas::reconcile {
namespace {

constexpr std::size_t kBytesSearchedMax = 50'000'000;
/// So many cost about as much as reading the engine's answer, and are not counted against other operations.
constexpr std::size_t kFewPatterns = 8;

std::size_t count_patterns(const NamesOrPatterns& given) {
  return static_cast<std::size_t>(std::ranges::count_if(given, has_wildcard));
}

bool has_many_patterns(const model::Request& request) {
  return std::ranges::any_of(
      std::array{&request.replicas().indices(), &request.index_settings().indices(), &request.open_indices().indices(),
                 &request.close_indices().indices(), &request.restore_snapshot().indices()},
      [](const NamesOrPatterns* given) { return count_patterns(*given) > kFewPatterns; });
}

/// Only earlier ones count, so an operation never fails halfway because another has started.
std::size_t costly_before(const state::FleetState& fleet, const state::Operation& operation) {
  return static_cast<std::size_t>(std::ranges::count_if(fleet.operations, [&](const auto& entry) {
    const state::Operation& other = entry.second;
    return other.tenant() == operation.tenant() && other.status() == model::OPERATION_STATUS_RUNNING &&
           other.started_seq() < operation.started_seq() && has_many_patterns(other.request());
  }));
}

std::optional<std::string> refuse_beyond_share(std::size_t count, const Observation& seen, std::size_t others) {
  if (count <= 1) return std::nullopt;
  std::size_t bytes = 1;
  for (const IndexInfo& index : seen.indices) {
    bytes += index.name.size();
    for (const std::string& alias : index.aliases) bytes += std::max<std::size_t>(alias.size(), 1);
  }
  const std::size_t alone = std::max<std::size_t>(kBytesSearchedMax / bytes, 1);
  const std::size_t allowed = std::max(alone / (1 + others), std::min(alone, kFewPatterns));
  if (count <= allowed) return std::nullopt;
  return fmt::format(
      "The cluster has too many indices and aliases for {} patterns at once: give at most {} in one request{}.", count,
      allowed, count <= alone ? ", or wait for the tenant's other operations with many patterns" : "");
}

}  // namespace

IndexPatterns::IndexPatterns(const NamesOrPatterns& given) {
  if (given.empty()) add(kAllIndices);
  for (const std::string& one : given) add(one);
}

void IndexPatterns::add(std::string_view given) {
  if (given == kAllIndices) given = "*";
  if (!has_wildcard(given)) {
    names_.emplace(given);
    return;
  }
  std::string& pattern = patterns_.emplace_back();
  std::ranges::unique_copy(given, std::back_inserter(pattern), [](char a, char b) { return a == '*' && b == '*'; });
}

bool IndexPatterns::match(std::string_view name) const {
  return names_.contains(name) || std::ranges::any_of(patterns_, [&](const std::string& pattern) {
           return model::matches_wildcard(pattern, name);
         });
}

bool IndexPatterns::select(const IndexInfo& index) const {
  return match(index.name) ||
         std::ranges::any_of(index.aliases, [&](const std::string& alias) { return match(alias); });
}

std::optional<std::string> refuse_costly_patterns(const NamesOrPatterns& given, const Observation& seen) {
  return refuse_beyond_share(count_patterns(given), seen, 0);
}

std::optional<std::string> refuse_costly_patterns(const NamesOrPatterns& given, const View& view,
                                                  const state::Operation& operation) {
  const std::size_t count = count_patterns(given);
  const state::FleetState* fleet = view.input().fleet;
  const std::size_t others = count <= kFewPatterns || fleet == nullptr ? 0 : costly_before(*fleet, operation);
  return refuse_beyond_share(count, *view.fresh(), others);
}

}  // namespace esaas::reconcile
