#include "reconcilers/runtime/indexer/faults.h"

#include <algorithm>
#include <array>

#include "core/base/json_reading.h"

namespace esaas::indexer {
namespace {

namespace json = boost::json;

/// Only the beginning of a reason is the engine's own. The rest may quote the document, which may contain any words.
bool is_of_setup(std::string_view type, std::string_view reason) {
  constexpr auto kBeginnings = std::to_array<std::string_view>(
      {"no write index is defined", "Alias [", "alias [", "pipeline with id [",
       "Validation Failed: ", "Pipeline processor configured for non-existent pipeline"});
  return (type == "illegal_argument_exception" || type == "illegal_state_exception") &&
         std::ranges::any_of(kBeginnings, [&](std::string_view words) { return reason.starts_with(words); });
}

/// Pipelines run before a shard is chosen, and use neither disks nor other nodes.
bool is_of_machinery(const json::value& error) {
  constexpr auto kPartsOfTypes = std::to_array<std::string_view>(
      {"node", "transport", "connect", "master", "cluster", "shard", "primary", "engine", "translog", "closed",
       "timeout", "i_o_", "file", "corrupt", "memory", "rejected", "circuit", "security", "cancelled"});
  const std::string_view type = string_at(error, {"type"});
  if (!json_at(error, {"shard"}).is_null()) return true;
  if (std::ranges::any_of(kPartsOfTypes, [&](std::string_view part) { return type.contains(part); })) return true;
  const json::value& cause = json_at(error, {"caused_by"});
  return cause.is_object() && is_of_machinery(cause);
}

}  // namespace

Fault fault_of(const json::value& item, std::string_view index) {
  constexpr auto kOfTheIndex = std::to_array<std::string_view>(
      {"index_closed_exception", "validation_exception", "cluster_block_exception", "invalid_alias_name_exception"});
  // The last is the dissect processor's.
  constexpr auto kOfProcessors =
      std::to_array<std::string_view>({"script_exception", "fail_processor_exception", "find_match"});
  const std::int64_t status = number_at(item, {"status"});
  const json::value& error = json_at(item, {"error"});
  const std::string_view type = string_at(error, {"type"});
  // The indices behind an alias or a data stream have its name in theirs.
  const json::value& target = json_at(item, {"_index"});
  const bool is_rerouted = target.is_string() && !string_at(target).contains(index);
  if (status == 403 && type == "security_exception" && is_rerouted) return Fault::kUnclear;
  if (status != 400 && status != 500) return Fault::kOfCluster;
  if (is_of_setup(type, string_at(error, {"reason"})) || std::ranges::count(kOfTheIndex, type) != 0)
    return Fault::kOfCluster;
  if (type == "invalid_index_name_exception") {
    const json::value& named = json_at(error, {"index"});
    return named.is_string() && string_at(named) != index ? Fault::kOfDocument : Fault::kOfCluster;
  }
  // OpenSearch sends no such header.
  const bool names_processor = !json_at(error, {"header", "processor_type"}).is_null();
  if (status == 400 || names_processor || std::ranges::count(kOfProcessors, type) != 0) return Fault::kOfDocument;
  return type.empty() || is_of_machinery(error) ? Fault::kOfCluster : Fault::kUnclear;
}

}  // namespace esaas::indexer
