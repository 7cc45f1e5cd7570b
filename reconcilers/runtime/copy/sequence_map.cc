#include "reconcilers/runtime/copy/sequence_map.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <set>
#include <utility>

#include "reconcilers/runtime/copy/refresh.h"
#include "reconcilers/runtime/copy/sheets.h"

namespace esaas::copy {
namespace {

/// Part of the stored format.
constexpr std::int64_t kRangeWidth = 128;
constexpr char kKeys[] = "copy_range_keys";
/// Engines allow 10,000 buckets and 1,024 clauses by default.
constexpr std::int64_t kFanOut = 32;
constexpr std::int64_t kFirstBucketsMax = 256;
constexpr std::size_t kSpansAtOnce = 64;
/// Equal to no count.
constexpr std::int64_t kUncounted = -1;

std::int64_t start_of(std::int64_t sequence) { return sequence - sequence % kRangeWidth; }

std::vector<std::int64_t> starts_of(const Documents& documents) {
  std::set<std::int64_t> starts;
  for (const Document& document : documents) starts.insert(start_of(document.sequence));
  return {starts.begin(), starts.end()};
}

std::span<const std::int64_t> batch_at(std::span<const std::int64_t> all, std::size_t first) {
  return all.subspan(first, std::min(kSpansAtOnce, all.size() - first));
}

Object from_to(const char* field, std::int64_t first, std::int64_t end) {
  return Object{{"range", Object{{field, Object{{"gt", first - 1}, {"lte", end - 1}}}}}};
}

Object histogram(const char* field, std::int64_t width) {
  return Object{{"histogram", Object{{"field", field}, {"interval", width}, {"min_doc_count", 1}}}};
}

/// Aggregations answer with floating-point numbers.
Result<std::int64_t> whole_number(const Json& value) {
  boost::system::error_code error;
  const auto number = value.to_number<double>(error);
  if (error) return fail(ErrorCode::kUnavailable, "a count of sequence numbers is incomplete");
  return std::llround(number);
}

Result<Json> search_whole(const Place& place, const Object& body) {
  ESAAS_TRY(Json answer, ask(place.side, "POST", search_path(place, "/_search"), body));
  ESAAS_CHECK(check_whole(answer, place.index));
  return answer;
}

}  // namespace

/// Intervals of sequence numbers, all of one width, cut off at `end`.
struct SequenceMap::Spans {
  std::span<const std::int64_t> starts;
  std::int64_t width = 0;
  std::int64_t end = INT64_MAX;

  [[nodiscard]] Object query(const char* field) const {
    Array any;
    for (const std::int64_t start : starts) any.push_back(from_to(field, start, std::min(start + width, end)));
    return Object{{"bool", Object{{"should", std::move(any)}}}};
  }
};

SequenceMap::SequenceMap(Place source, Place receipts, std::string index, const std::string& shard)
    : source_(std::move(source)),
      receipts_(std::move(receipts)),
      index_(std::move(index)),
      name_("map:" + digest_of(index_ + "/" + shard) + ":") {}

std::unexpected<Error> SequenceMap::contradiction() const {
  return fail(ErrorCode::kConflict, "index " + source_.index + " changed during the pass", {}, kMapFitsShard);
}

Object SequenceMap::stored(Object condition) const {
  Array all;
  all.push_back(Object{{"term", Object{{kSheetTerms, name_}}}});
  all.push_back(std::move(condition));
  return Object{{"bool", Object{{"must", std::move(all)}}}};
}

Result<SequenceMap::Ranges> SequenceMap::read(std::span<const std::int64_t> starts) const {
  Documents addresses;
  for (const std::int64_t start : starts) addresses.push_back({.id = name_ + std::to_string(start)});
  ESAAS_TRY(const auto found, look_up(receipts_, addresses, true));
  Ranges ranges;
  for (std::size_t i = 0; i < starts.size(); ++i) {
    Keys& keys = ranges[starts[i]];
    if (!found[i]) continue;
    ESAAS_TRY(const Json json, parse_json(found[i]->source));
    std::int64_t sequence = starts[i];
    for (const Json& key : array_at(json, {kKeys})) {
      if (!string_at(key).empty()) keys.emplace(sequence, string_at(key));
      ++sequence;
    }
  }
  return ranges;
}

Result<void> SequenceMap::write(const Ranges& ranges) {
  Documents filled;
  Documents emptied;
  for (const auto& [start, keys] : ranges) {
    Array slots;
    for (const auto& [sequence, key] : keys) {
      slots.resize(static_cast<std::size_t>(sequence - start), Json(""));
      slots.emplace_back(key);
    }
    const Object range{{"copy_index", index_},
                       {kSheetTerms, name_},
                       {kRangeStart, start},
                       {kRangeCount, keys.size()},
                       {kKeys, std::move(slots)}};
    (keys.empty() ? emptied : filled).push_back({.id = name_ + std::to_string(start), .source = serialize(range)});
    has_written_ = true;
  }
  ESAAS_CHECK(write_documents(receipts_, filled));
  return delete_documents(receipts_, emptied);
}

Result<void> SequenceMap::add(const Documents& documents) {
  ESAAS_TRY(Ranges ranges, read(starts_of(documents)));
  std::set<std::int64_t> changed;
  for (const Document& document : documents) {
    const auto [entry, is_new] = ranges[start_of(document.sequence)].emplace(document.sequence, document.key());
    if (is_new) changed.insert(start_of(document.sequence));
    if (!is_new && entry->second != document.key()) return contradiction();
  }
  std::erase_if(ranges, [&](const auto& range) { return !changed.contains(range.first); });
  return write(ranges);
}

Result<void> SequenceMap::remove(const Documents& documents) {
  ESAAS_TRY(Ranges ranges, read(starts_of(documents)));
  for (const Document& document : documents) ranges[start_of(document.sequence)].erase(document.sequence);
  return write(ranges);
}

Result<void> SequenceMap::clear() {
  ESAAS_CHECK(refresh(receipts_));
  return scan(receipts_, {.query = stored(from_to(kRangeStart, 0, INT64_MAX)), .with_source = false},
              [&](const Documents& page) { return delete_documents(receipts_, page); });
}

Result<SequenceMap::Counts> SequenceMap::count_in_map(const Spans& spans, std::int64_t width) const {
  Object sums = histogram(kRangeStart, width);
  sums["aggs"] = Object{{"keys", Object{{"sum", Object{{"field", kRangeCount}}}}}};
  const Object body{{"size", 0}, {"query", stored(spans.query(kRangeStart))}, {"aggs", Object{{"ranges", sums}}}};
  ESAAS_TRY(const Json answer, search_whole(receipts_, body));
  Counts counts;
  for (const Json& bucket : array_at(answer, {"aggregations", "ranges", "buckets"})) {
    ESAAS_TRY(const auto start, whole_number(json_at(bucket, {"key"})));
    ESAAS_TRY(counts[start], whole_number(json_at(bucket, {"keys", "value"})));
  }
  return counts;
}

Result<SequenceMap::Counts> SequenceMap::count_in_shard(const Spans& spans, std::int64_t width) const {
  const Object body{{"size", 0},
                    {"track_total_hits", true},
                    {"query", spans.query("_seq_no")},
                    {"aggs", Object{{"ranges", histogram("_seq_no", width)}}}};
  ESAAS_TRY(const Json answer, search_whole(source_, body));
  Counts counts;
  std::int64_t sum = 0;
  for (const Json& bucket : array_at(answer, {"aggregations", "ranges", "buckets"})) {
    ESAAS_TRY(const auto start, whole_number(json_at(bucket, {"key"})));
    sum += counts[start] = number_at(bucket, {"doc_count"});
  }
  // A document with the field _doc_count counts as several, which could hide a delete.
  if (sum != number_at(answer, {"hits", "total", "value"}, number_at(answer, {"hits", "total"}))) {
    for (auto& [start, count] : counts) count = kUncounted;
  }
  return counts;
}

/// Splits the spans into buckets of `width`, and those whose counts differ again, down to single ranges.
Result<void> SequenceMap::narrow(const Spans& spans, std::int64_t width, const Counts& in_map,
                                 std::vector<std::int64_t>& found) const {
  ESAAS_TRY(Counts surplus, count_in_shard(spans, width));
  for (const auto& [start, count] : in_map) surplus[start] -= count;
  std::vector<std::int64_t> wider;
  for (const auto& [start, count] : surplus) {
    if (count != 0) (width == kRangeWidth ? found : wider).push_back(start);
  }
  for (std::size_t first = 0; first < wider.size(); first += kSpansAtOnce) {
    const Spans part{batch_at(wider, first), width, spans.end};
    ESAAS_TRY(const Counts counts, count_in_map(part, width / kFanOut));
    ESAAS_CHECK(narrow(part, width / kFanOut, counts, found));
  }
  return {};
}

Result<std::vector<std::int64_t>> SequenceMap::changed_ranges(std::int64_t checkpoint) const {
  const std::int64_t end = start_of(std::max<std::int64_t>(0, checkpoint + 1));
  std::vector<std::int64_t> found;
  ESAAS_CHECK(refresh(receipts_));
  // From `end` on a range can still gain documents, so its count proves nothing.
  const Scan open{.query = stored(from_to(kRangeStart, end, INT64_MAX)), .with_source = false};
  ESAAS_CHECK(scan(receipts_, open, [&](const Documents& page) -> Result<void> {
    for (const Document& range : page) {
      if (!range.id.starts_with(name_)) return contradiction();
      std::from_chars(range.id.data() + name_.size(), range.id.data() + range.id.size(), found.emplace_back());
    }
    return {};
  }));
  if (end == 0) return found;
  std::int64_t width = kRangeWidth;
  while (end / width > kFirstBucketsMax) width *= kFanOut;
  const std::int64_t zero = 0;
  const Spans all{std::span(&zero, 1), end, end};
  ESAAS_TRY(const Counts in_map, count_in_map(all, width));
  std::int64_t sum = 0;
  for (const auto& [start, count] : in_map) sum += count;
  // Cheaper than the histogram, and enough for a shard that only takes new documents.
  ESAAS_TRY(const std::uint64_t in_shard, count_documents(source_, from_to("_seq_no", 0, end)));
  if (std::cmp_not_equal(sum, in_shard)) ESAAS_CHECK(narrow(all, width, in_map, found));
  return found;
}

/// The entries of these ranges whose sequence number no document has any more.
Result<Documents> SequenceMap::vanished(std::span<const std::int64_t> starts, std::int64_t checkpoint) const {
  ESAAS_TRY(Ranges ranges, read(starts));
  ESAAS_TRY(const Counts live, count_in_shard({starts, kRangeWidth}, 1));
  for (const auto& [sequence, count] : live) {
    if (ranges[start_of(sequence)].erase(sequence) == 0 && sequence <= checkpoint) return contradiction();
  }
  Documents documents;
  for (const auto& [start, keys] : ranges) {
    for (const auto& [sequence, key] : keys) documents.emplace_back(Document::from_key(key)).sequence = sequence;
  }
  return documents;
}

Result<void> SequenceMap::prune(std::span<const std::int64_t> ranges, std::int64_t checkpoint,
                                const std::function<Result<void>(const Documents&)>& erase) {
  for (std::size_t first = 0; first < ranges.size(); first += kSpansAtOnce) {
    ESAAS_TRY(const Documents suspects, vanished(batch_at(ranges, first), checkpoint));
    ESAAS_TRY(const auto found, look_up(source_, suspects, false));
    std::set<std::string> seen;
    Documents gone;
    Documents renumbered;
    Documents obsolete;
    for (std::size_t i = 0; i < suspects.size(); ++i) {
      // A replica that lags behind has answered, or the document is not searchable yet.
      if (found[i] && found[i]->sequence <= suspects[i].sequence) continue;
      obsolete.push_back(suspects[i]);
      if (!seen.insert(suspects[i].key()).second) continue;
      if (!found[i]) gone.push_back(suspects[i]);
      // No scan may ever see this version, if it is deleted before the next one.
      if (found[i] && found[i]->sequence > checkpoint)
        renumbered.emplace_back(suspects[i]).sequence = found[i]->sequence;
    }
    ESAAS_CHECK(erase(gone));
    ESAAS_CHECK(add(renumbered));
    ESAAS_CHECK(remove(obsolete));
  }
  return {};
}

}  // namespace esaas::copy
