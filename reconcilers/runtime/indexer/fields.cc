#include "reconcilers/runtime/indexer/fields.h"

#include <fmt/format.h>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <utility>

#include "core/base/json_reading.h"

namespace esaas::indexer {
namespace {

namespace json = boost::json;

struct MemberPlace {
  std::size_t name = 0;   ///< of its opening quote
  std::size_t value = 0;  ///< after the colon
  std::size_t end = 0;
};

/// Of a member of the outermost object. Precondition: the text is valid JSON.
std::optional<MemberPlace> place_of_member(std::string_view text, std::string_view name) {
  MemberPlace place;
  int depth = 0;
  bool awaits_name = true;
  bool is_it = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '"') {
      const std::size_t begin = at++;
      while (text[at] != '"') at += text[at] == '\\' ? 2U : 1U;
      if (!std::exchange(awaits_name, false)) continue;
      place.name = begin;
      is_it = text.substr(begin + 1, at - begin - 1) == name;
    } else if (depth == 1 && c == ':') {
      place.value = at + 1;
    } else if (depth == 1 && (c == ',' || c == '}')) {
      place.end = at;
      if (is_it) return place;
      awaits_name = true;
    } else if (c == '{' || c == '[') {
      ++depth;
    } else if (c == '}' || c == ']') {
      --depth;
    }
  }
  return std::nullopt;
}

/// Also one in quotes.
std::optional<double> number_in(const json::value& value) {
  json::error_code error;
  if (value.is_number()) return value.to_number<double>(error);
  const std::string_view text = string_at(value);
  double number = 0;
  const auto [end, failure] = std::from_chars(text.data(), text.data() + text.size(), number);
  return failure == std::errc() && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

std::optional<Time> time_in(const json::value& value) {
  const auto number = number_in(value);
  return number ? time_of_epoch(*number) : leading_time(string_at(value));
}

/// Fluent Bit writes a number, and Vector calls the member `timestamp`.
void set_time(std::string& source, const json::object& parsed, Fields fields, Time moment) {
  const json::value* given = parsed.if_contains(kTimestamp);
  if (given == nullptr) {
    if (fields != Fields::kRaw) moment = time_in(json_at(parsed, {"timestamp"})).value_or(moment);
    return add_member(source, kTimestamp, timestamp_of(moment));
  }
  if (fields == Fields::kRaw) return;
  const auto number = number_in(*given);
  // These stand for a time that is not known.
  const bool is_blank = given->is_null() || *given == "" || number == 0.0;
  const auto time = is_blank ? moment : number ? time_of_epoch(*number) : std::nullopt;
  if (const auto place = time ? place_of_member(source, kTimestamp) : std::nullopt)
    source.replace(place->value, place->end - place->value, '"' + timestamp_of(*time) + '"');
}

/// A dot in a name means an object, so the usual labels `app` and `app.kubernetes.io/name` would conflict. Filebeat
/// replaces the dots in the same way.
void replace_dots_in_labels(std::string& source, const json::object& parsed) {
  if (object_at(parsed, {"kubernetes"}).empty()) return;
  json::object kubernetes = object_at(parsed, {"kubernetes"});
  for (auto& [name, member] : kubernetes) {
    if (!member.is_object() || (!name.ends_with("labels") && !name.ends_with("annotations"))) continue;
    json::object labels;
    for (auto& [key, value] : member.get_object()) {
      std::string label(key);
      std::ranges::replace(label, '.', '_');
      labels[label] = std::move(value);
    }
    member = std::move(labels);
  }
  if (const auto place = place_of_member(source, "kubernetes"))
    source.replace(place->value, place->end - place->value, json::serialize(kubernetes));
}

/// One shipper's text is another's object, and an index takes only one of the two.
void shape_as_ecs(std::string& source, const json::object& parsed) {
  constexpr auto kObjects = std::to_array<std::pair<std::string_view, std::string_view>>(
      {{"host", "name"}, {"service", "name"}, {"file", "path"}, {"error", "message"}, {"log", "original"}});
  for (const auto& [name, inner] : kObjects) {
    const auto place = json_at(parsed, {name}).is_string() ? place_of_member(source, name) : std::nullopt;
    if (!place) continue;
    if (name == "log" && !parsed.contains("message")) {
      source.replace(place->name + 1, name.size(), "message");
    } else {
      source.insert(place->end, "}").insert(place->value, fmt::format(R"({{"{}":)", inner));
    }
  }
}

}  // namespace

std::string timestamp_of(Time moment) { return to_rfc3339(moment).substr(0, 23) + "Z"; }

std::optional<Time> time_of_epoch(double number) {
  for (const double per_second : {1e0, 1e3, 1e6, 1e9}) {
    if (number >= 1e9 * per_second && number < 1e10 * per_second)
      return Time(std::chrono::milliseconds{std::llround(number * 1e3 / per_second)});
  }
  return std::nullopt;
}

std::optional<Time> leading_time(std::string_view text) {
  constexpr std::size_t kWholeSeconds = std::string_view("2026-01-15T09:00:00").size();
  constexpr std::size_t kMilliseconds = kWholeSeconds + 4;
  if (text.size() <= kWholeSeconds || text[10] != 'T') return std::nullopt;
  text = text.substr(0, text.find(' '));
  const std::size_t zone = text.find_first_of("Z+-", kWholeSeconds);
  if (zone == std::string_view::npos) return std::nullopt;
  const auto time = parse_rfc3339(std::string(text.substr(0, std::min(zone, kMilliseconds))).append(text.substr(zone)));
  return time ? std::optional(*time) : std::nullopt;
}

void complete_fields(std::string& source, const json::object& parsed, Fields fields, Time moment) {
  if (fields == Fields::kEcs) {
    shape_as_ecs(source, parsed);
    replace_dots_in_labels(source, parsed);
  }
  set_time(source, parsed, fields, moment);
}

void add_member(std::string& source, std::string_view name, std::string_view plain_text) {
  const bool is_empty = source[source.find_first_not_of(" \t", 1)] == '}';
  source.insert(1, fmt::format(R"("{}":"{}"{})", name, plain_text, is_empty ? "" : ","));
}

}  // namespace esaas::indexer
