#include "reconcilers/runtime/indexer/documents.h"

#include <fmt/format.h>
#include <re2/re2.h>
#include <boost/json/monotonic_resource.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>

#include "core/base/hash.h"
#include "core/base/json_reading.h"
#include "core/base/text.h"
#include "reconcilers/companions/built_in.h"
#include "reconcilers/runtime/indexer/message_text.h"
#include "reconcilers/runtime/indexer/otlp.h"

namespace esaas::indexer {
namespace {

namespace json = boost::json;
using Sources = std::vector<std::string>;

constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
constexpr std::size_t kNestingMax = 200;
/// Lucene takes no term beyond 32,766 bytes.
constexpr std::size_t kTermBytesMax = 8'000;

/// Offsets begin anew in a topic that was recreated, and two Kafka clusters may have topics of one name. The digest
/// keeps such messages from counting as repeats.
std::string id_of(const kafka::Record& record) {
  return fmt::format("{}-{}-{}-{}", record.topic, record.partition, record.offset, kafka::digest_of(record));
}

std::string index_of(const Destination& destination, Time moment) {
  if (destination.dated == Dated::kNo) return destination.index;
  std::string date = to_rfc3339(moment).substr(0, destination.dated == Dated::kDaily ? 10 : 7);
  std::ranges::replace(date, '-', '.');
  return destination.index + "-" + date;
}

/// Logstash's default codec writes the event's time before its text.
std::string wrapped(std::string_view text, const Destination& destination, Time moment) {
  if (destination.fields != Fields::kRaw) moment = leading_time(text).value_or(moment);
  json::object object{{kTimestamp, timestamp_of(moment)}, {"message", to_valid_utf8(text)}};
  if (!is_valid_utf8(text)) object["message_hex"] = to_hex(text);
  return json::serialize(object);
}

/// None: the text is no valid JSON. `original` is kept beside the fields, unless it is empty.
Sources sources_of_object(std::string_view text, std::string_view original, const Destination& destination,
                          Time moment) {
  json::monotonic_resource memory;
  json::parse_options options;
  options.max_depth = kNestingMax;
  json::error_code error;
  const json::value value = json::parse(text, error, &memory, options);
  if (error) return {};
  Sources sources;
  if (destination.fields != Fields::kRaw)
    sources = sources_of_otlp(value.get_object(), moment, !destination.has_strings);
  if (!sources.empty()) return sources;
  std::string& source = sources.emplace_back(text);
  // In valid JSON these stand only between tokens.
  std::ranges::replace_if(source, [](char c) { return c == '\n' || c == '\r'; }, ' ');
  complete_fields(source, value.get_object(), destination.fields, moment);
  if (!original.empty() && !value.get_object().contains("message_hex"))
    add_member(source, "message_hex", to_hex(original));
  return sources;
}

Sources sources_of(std::string_view text, const Destination& destination, Time moment) {
  std::optional<std::string> converted = destination.fields == Fields::kRaw ? std::nullopt : otlp_as_json(text);
  if (!converted && !destination.charset.empty()) converted = decoded(text, destination.charset);
  if (converted) text = *converted;
  if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  Sources sources;
  if (const std::size_t brace = text.find_first_not_of(" \t\r\n");
      brace != std::string_view::npos && text[brace] == '{') {
    sources = sources_of_object(text.substr(brace), {}, destination, moment);
    if (sources.empty())
      sources =
          sources_of_object(mended_json(text.substr(brace)), is_valid_utf8(text) ? "" : text, destination, moment);
  }
  if (sources.empty()) sources.push_back(wrapped(text, destination, moment));
  return sources;
}

Document rejection_of_flawed(Document document, const kafka::Record& record, const Destination& destination) {
  document.source = record.value;
  document.is_cut = true;
  if (record.flaw == kafka::Record::Flaw::kUnreadable) {
    return rejection_of(document, destination, 0, "unreadable",
                        "Its batch cannot be unpacked: it is damaged, or larger than the indexer takes.");
  }
  return rejection_of(document, destination, 0, "too_large",
                      "It exceeds a twelfth of the indexer's memory. Give that more, and rewind it.");
}

}  // namespace

std::string Destination::rejected() const { return companion::kRejectedPrefix + index; }

std::vector<Document> documents_of(const kafka::Record& record, const Destination& destination, Time now) {
  const Time moment = record.at == Time{} ? now : record.at;
  Document first{.index = index_of(destination, moment),
                 .id = id_of(record),
                 .at = moment,
                 .account = record.account,
                 .may_exist = record.may_be_repeated};
  first.is_late = destination.dated != Dated::kNo && first.index < index_of(destination, now);
  if (record.flaw != kafka::Record::Flaw::kNone) return {rejection_of_flawed(std::move(first), record, destination)};
  std::vector<Document> documents;
  for (std::string& source : sources_of(record.value, destination, moment)) {
    Document& document = documents.emplace_back(first);
    if (documents.size() > 1) document.id += "." + std::to_string(documents.size());
    document.source = std::move(source);
  }
  return documents;
}

std::optional<Origin> origin_of(std::string_view id) {
  static const re2::RE2 kId(R"((.+)-(\d+)-(\d+)-[0-9a-f]{12}(?:\.\d+)?)");
  Origin origin;
  if (!re2::RE2::FullMatch({id.data(), id.size()}, kId, &origin.partition.first, &origin.partition.second,
                           &origin.offset))
    return std::nullopt;
  return origin;
}

Document rejection_of(const Document& refused, const Destination& destination, std::int64_t status,
                      std::string_view type, std::string_view reason) {
  json::object source{{kTimestamp, timestamp_of(refused.at)},
                      {"index", refused.index},
                      {"status", status},
                      {"error_type", type},
                      {"reason", abridged(to_valid_utf8(reason), kTermBytesMax)},
                      {"account", refused.account},
                      {"document", to_valid_utf8(refused.source)}};
  if (refused.is_cut) source["is_cut"] = true;
  return {.index = destination.rejected(),
          .id = refused.id,
          .source = json::serialize(source),
          .at = refused.at,
          .account = refused.account,
          .action = Document::Action::kReject,
          .has_record = refused.has_record,
          .rejected_as = std::string(type)};
}

Document shortened(Document rejection) {
  json::error_code error;
  json::object source = object_at(json::parse(rejection.source, error));
  if (const std::string_view text = string_at(source, {"document"}); text.size() > kTermBytesMax) {
    source["document"] = abridged(std::string(text), kTermBytesMax);
    source["is_cut"] = true;
  }
  rejection.source = json::serialize(source);
  rejection.is_cut = true;
  return rejection;
}

std::optional<Document> document_in(const json::value& hit) {
  const json::object& record = object_at(hit, {"_source"});
  if (is_true(record, {"is_cut"}) || string_at(record, {"error_type"}) == "too_large") return std::nullopt;
  Document document{.index = text_at(record, {"index"}),
                    .id = text_at(hit, {"_id"}),
                    .source = text_at(record, {"document"}),
                    .at = leading_time(string_at(record, {kTimestamp})).value_or(Time{}),
                    .account = number_at(record, {"account"}),
                    .may_exist = true,
                    .has_record = true};
  // People may have edited the record, and both go into a bulk request as they are.
  static const re2::RE2 kIndex("[a-z0-9][a-z0-9._-]*");
  if (!re2::RE2::FullMatch(document.index, kIndex) || !document.source.starts_with('{')) return std::nullopt;
  std::ranges::replace_if(document.source, [](char c) { return c == '\n' || c == '\r'; }, ' ');
  return document;
}

}  // namespace esaas::indexer
