#include "reconcilers/runtime/copy/compare.h"

#include "reconcilers/runtime/copy/differences.h"
#include "reconcilers/runtime/copy/receipts.h"

namespace esaas::copy {
namespace {

constexpr std::int64_t kUnknownWrites = INT64_MAX;

/// An upper bound of the writes to the searched indices that the last pass did not copy.
Result<std::int64_t> pending_writes(const Side& from, const Side& to, const Pairs& pairs, const Search& search) {
  auto found = read_index(to, kReceipts);
  auto searched = read_activity(from, search.indices);
  if (failed_with(found, ErrorCode::kNotFound) || failed_with(searched, ErrorCode::kNotFound) ||
      failed_with(searched, ErrorCode::kInvalidArgument))
    return 0;
  ESAAS_TRY(const Index receipts, std::move(found));
  if (!searched) return std::unexpected(searched.error());
  std::int64_t pending = 0;
  for (const auto& [name, activity] : *searched) {
    const auto pair = pairs.find(name);
    // A stream may have rolled over since the pass.
    if (pair == pairs.end() && is_system_name(name) && (!name.starts_with(".ds-") || is_housekeeping(name))) continue;
    ESAAS_TRY(const Checkpoint copied,
              read_checkpoint({to, kReceipts, receipts.sole_type()}, pair == pairs.end() ? name : pair->second));
    if (copied.operations < 0 || copied.operations > activity.operations()) return kUnknownWrites;
    pending += activity.operations() - copied.operations + activity.in_flight;
  }
  return pending;
}

struct Searched {
  unsigned status = 0;
  Json json;
};

Result<Searched> run_search(const Side& side, const Search& search, const std::string& body) {
  ESAAS_TRY(const auto answer, side.request(search.method, search.path, body));
  if (answer.status == 429 || answer.status > 501) {
    return fail(ErrorCode::kUnavailable, "a cluster answered " + std::to_string(answer.status) + " to " + search.title);
  }
  if (answer.status != 200) return Searched{answer.status, {}};
  ESAAS_TRY(auto parsed, parse_keeping_sources(answer.body));
  return Searched{answer.status, std::move(parsed.json)};
}

void name_as_on_target(Json& answer, const Pairs& pairs) {
  if (array_at(answer, {"hits", "hits"}).empty()) return;
  for (Json& hit : answer.at("hits").at("hits").as_array()) {
    const auto pair = pairs.find(text_at(hit, {"_index"}));
    if (pair != pairs.end()) hit.at("_index") = pair->second;
  }
}

Result<std::string> compare_one(const Side& from, const Side& to, const Pairs& pairs, const Search& search,
                                const std::string& body) {
  ESAAS_TRY(auto source, run_search(from, search, body));
  name_as_on_target(source.json, pairs);
  // Read after the search, so that it covers every write that the search saw.
  ESAAS_TRY(const auto pending, pending_writes(from, to, pairs, search));
  ESAAS_TRY(const auto target, run_search(to, search, body));
  if (source.status != target.status) {
    if (pending == kUnknownWrites && target.status == 404) return "";
    return "the source answers " + std::to_string(source.status) + " and the target " + std::to_string(target.status);
  }
  const bool is_whole = check_whole(source.json, {}).has_value();
  if (is_whole != check_whole(target.json, {}).has_value())
    return is_whole ? "shards of the target fail" : "shards of the source fail";
  return difference(search, source.json, target.json, pending);
}

}  // namespace

Result<std::vector<std::string>> compare_answers(const Side& from, const Side& to, const Pairs& pairs,
                                                 const std::vector<Query>& queries) {
  std::vector<Search> searches;
  for (const Query& query : queries) {
    ESAAS_TRY(searches.emplace_back(), plan_search(query));
  }
  std::vector<std::string> sentences;
  for (std::size_t i = 0; i < queries.size(); ++i) {
    ESAAS_TRY(const auto found, compare_one(from, to, pairs, searches[i], queries[i].body));
    if (!found.empty()) sentences.push_back(searches[i].title + ": " + found + ".");
  }
  return sentences;
}

}  // namespace esaas::copy
