#include "reconcilers/runtime/indexer/otlp.h"

#include <google/protobuf/stubs/logging.h>
#include <google/protobuf/util/json_util.h>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <array>
#include <charconv>

#include "core/base/hash.h"
#include "core/base/json_reading.h"
#include "reconcilers/runtime/indexer/fields.h"
#include "reconcilers/runtime/indexer/otlp_logs.pb.h"

namespace esaas::indexer {
namespace {

namespace json = boost::json;

/// The JSON encoding writes 64 bits as text.
std::int64_t otlp_integer(const json::value& value) {
  const std::string text = text_at(value);
  std::int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

class OtlpReader {
 public:
  explicit OtlpReader(bool allows_dots) : allows_dots_(allows_dots) {}

  [[nodiscard]] json::object attributes(const json::array& list) const {
    json::object members;
    for (const json::value& one : list) {
      std::string key = text_at(one, {"key"});
      if (!allows_dots_) std::ranges::replace(key, '.', '_');
      members[key] = plain(json_at(one, {"value"}));
    }
    return members;
  }

  [[nodiscard]] json::value plain(const json::value& value) const {
    if (object_at(value).empty()) return nullptr;
    const auto& [kind, inner] = *object_at(value).begin();
    if (kind == "intValue") return otlp_integer(inner);
    if (kind == "kvlistValue") return attributes(array_at(inner, {"values"}));
    if (kind != "arrayValue") return inner;
    json::array items;
    for (const json::value& item : array_at(inner, {"values"})) items.push_back(plain(item));
    return items;
  }

  /// What all records of a resource share.
  [[nodiscard]] json::object shared(const json::value& resource) const {
    json::object source;
    json::object members = attributes(array_at(resource, {"attributes"}));
    for (const std::string part : {"service", "host"}) {
      if (const std::string name = text_at(members, {part + (allows_dots_ ? ".name" : "_name")}); !name.empty())
        source[part] = json::object{{"name", name}};
    }
    if (!members.empty()) source["resource"] = std::move(members);
    return source;
  }

  void add_entry(const json::value& entry, std::string_view scope, Time moment, json::object& source) const {
    for (const char* name : {"observedTimeUnixNano", "timeUnixNano"})
      moment = time_of_epoch(static_cast<double>(otlp_integer(json_at(entry, {name})) / 1'000'000)).value_or(moment);
    source[kTimestamp] = timestamp_of(moment);
    json::value body = plain(json_at(entry, {"body"}));
    if (!body.is_null())
      source[body.is_object() ? "body" : "message"] = body.is_object() ? body : json::value(text_at(body));
    json::object log;
    if (const std::string level = level_of(entry); !level.empty()) log["level"] = level;
    if (!scope.empty()) log["logger"] = scope;
    if (!log.empty()) source["log"] = std::move(log);
    for (const auto& [field, member, key] : {std::array{"trace", "id", "traceId"}, std::array{"span", "id", "spanId"},
                                             std::array{"event", "name", "eventName"}}) {
      if (const std::string text = text_at(entry, {key}); !text.empty()) source[field] = json::object{{member, text}};
    }
    if (json::object members = attributes(array_at(entry, {"attributes"})); !members.empty())
      source["attributes"] = std::move(members);
  }

 private:
  static std::string level_of(const json::value& entry) {
    constexpr std::array kLevels{"TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL"};
    const std::string text = text_at(entry, {"severityText"});
    const std::int64_t number = number_at(entry, {"severityNumber"});
    return text.empty() && number >= 1 && number <= 24 ? kLevels[static_cast<std::size_t>(number - 1) / 4] : text;
  }

  bool allows_dots_;
};

}  // namespace

std::optional<std::string> otlp_as_json(std::string_view bytes) {
  if (!bytes.starts_with('\n')) return std::nullopt;  // the tag of the first field
  const google::protobuf::LogSilencer silence;        // text may begin so too
  otlp::Batch batch;
  if (!batch.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) return std::nullopt;
  bool has_entries = false;
  for (otlp::OfResource& resource : *batch.mutable_resource_logs()) {
    for (otlp::OfScope& scope : *resource.mutable_scope_logs()) {
      for (otlp::Entry& entry : *scope.mutable_log_records()) {
        has_entries = true;
        entry.set_trace_id(to_hex(entry.trace()));
        entry.set_span_id(to_hex(entry.span()));
      }
    }
  }
  std::string text;
  if (!has_entries || !google::protobuf::util::MessageToJsonString(batch, &text).ok()) return std::nullopt;
  return text;
}

std::vector<std::string> sources_of_otlp(const json::object& batch, Time moment, bool allows_dots) {
  const OtlpReader reader(allows_dots);
  std::vector<std::string> sources;
  for (const json::value& resource : array_at(batch, {"resourceLogs"})) {
    const json::object shared = reader.shared(json_at(resource, {"resource"}));
    for (const json::value& scope : array_at(resource, {"scopeLogs"})) {
      for (const json::value& entry : array_at(scope, {"logRecords"})) {
        json::object source = shared;
        reader.add_entry(entry, string_at(scope, {"scope", "name"}), moment, source);
        sources.push_back(json::serialize(source));
      }
    }
  }
  return sources;
}

}  // namespace esaas::indexer
