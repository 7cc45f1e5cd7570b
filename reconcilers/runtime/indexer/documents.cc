#include "reconcilers/runtime/indexer/documents.h"

#include <fmt/format.h>
#include <boost/json/monotonic_resource.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>

#include "core/base/hash.h"
#include "core/base/text.h"
#include "reconcilers/companions/built_in.h"

namespace esaas::indexer {
namespace {

namespace json = boost::json;

constexpr std::string_view kTimestamp = "@timestamp";
constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
constexpr std::size_t kNestingMax = 200;

/// Milliseconds, which every engine's default date format takes.
std::string timestamp_of(Time moment) { return to_rfc3339(moment).substr(0, 23) + "Z"; }

/// Offsets begin anew in a topic that was recreated, and two Kafka clusters may have topics of one name. The digest
/// keeps such messages from counting as repeats.
std::string id_of(const kafka::Record& record) {
  const Hash digest = blake2b_256(std::to_string(to_us(record.at)) + " " + record.value);
  return fmt::format("{}-{}-{}-{}", record.topic, record.partition, record.offset,
                     to_hex(to_bytes(digest).substr(0, 6)));
}

std::string index_of(const Destination& destination, Time moment) {
  if (destination.dated == Dated::kNo) return destination.index;
  std::string date = to_rfc3339(moment).substr(0, destination.dated == Dated::kDaily ? 10 : 7);
  std::ranges::replace(date, '-', '.');
  return destination.index + "-" + date;
}

std::string wrapped(std::string_view text, Time moment) {
  json::object object{{kTimestamp, timestamp_of(moment)}, {"message", to_valid_utf8(text)}};
  if (!is_valid_utf8(text)) object["message_hex"] = to_hex(text);
  return json::serialize(object);
}

/// An object keeps its bytes: parsing and writing it again would round its numbers.
std::string source_of(std::string_view text, Time moment) {
  if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  const std::size_t brace = text.find_first_not_of(" \t\r\n");
  if (brace == std::string_view::npos || text[brace] != '{') return wrapped(text, moment);
  json::monotonic_resource memory;
  json::parse_options options;
  options.max_depth = kNestingMax;
  json::error_code error;
  const json::value value = json::parse(text, error, &memory, options);
  if (error) return wrapped(text, moment);
  std::string source(text.substr(brace));
  // In valid JSON these stand only between tokens.
  std::ranges::replace_if(source, [](char c) { return c == '\n' || c == '\r'; }, ' ');
  if (const json::object& object = value.get_object(); !object.contains(kTimestamp))
    source.insert(1, fmt::format(R"("{}":"{}"{})", kTimestamp, timestamp_of(moment), object.empty() ? "" : ","));
  return source;
}

}  // namespace

std::string Destination::rejected() const { return companion::kRejectedPrefix + index; }

Document document_of(const kafka::Record& record, const Destination& destination, Time now) {
  const Time moment = record.at == Time{} ? now : record.at;
  return {.index = index_of(destination, moment),
          .id = id_of(record),
          .source = source_of(record.value, moment),
          .at = moment,
          .may_exist = record.may_be_repeated};
}

Document rejection_of(const Document& refused, const Destination& destination, std::int64_t status,
                      std::string_view type, std::string_view reason) {
  const json::object source{{kTimestamp, timestamp_of(refused.at)},
                            {"index", refused.index},
                            {"status", status},
                            {"error_type", type},
                            {"reason", reason},
                            {"document", refused.source}};
  return {.index = destination.rejected(),
          .id = refused.id,
          .source = json::serialize(source),
          .at = refused.at,
          .is_rejection = true};
}

}  // namespace esaas::indexer
