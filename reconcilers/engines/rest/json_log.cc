#include "reconcilers/engines/rest/json_log.h"

#include <fmt/format.h>
#include <boost/json/parse.hpp>

#include <algorithm>

#include "core/base/json_reading.h"

namespace esaas::es {
namespace {

namespace json = boost::json;

/// 7.x gives each frame of a stack trace a line of its own, within the entry.
std::size_t length_of_entry(std::string_view text) {
  std::size_t end = text.find('\n');
  if (!text.starts_with('{')) return std::min(end, text.size());
  while (end != std::string_view::npos && text.substr(end + 1).starts_with('"')) end = text.find('\n', end + 1);
  return std::min(end, text.size());
}

/// Empty: it is no entry of an engine. The names are those of 7.x and OpenSearch, and of the ECS layout from 8 on.
std::string plain_entry(std::string_view text) {
  if (!text.starts_with('{')) return {};
  json::error_code error;
  const json::value entry = json::parse(text, error);
  const auto either = [&](std::string_view name, std::string_view other) {
    return string_at(entry, {name}).empty() ? string_at(entry, {other}) : string_at(entry, {name});
  };
  const std::string_view level = either("level", "log.level");
  const std::string_view time = either("timestamp", "@timestamp");
  if (level.empty() || time.empty()) return {};
  std::string plain = fmt::format("[{}][{:5}][{}] [{}] {}", time, level, either("component", "log.logger"),
                                  either("node.name", "elasticsearch.node.name"), string_at(entry, {"message"}));
  for (const json::value& frame : array_at(entry, {"stacktrace"})) plain.append("\n").append(string_at(frame));
  if (const std::string_view trace = string_at(entry, {"error.stack_trace"}); !trace.empty())
    plain.append("\n").append(trace.substr(0, trace.find_last_not_of('\n') + 1));
  return plain;
}

}  // namespace

std::string in_plain_layout(std::string_view text) {
  std::string all;
  while (!text.empty()) {
    const std::size_t length = length_of_entry(text);
    const std::string plain = plain_entry(text.substr(0, length));
    all.append(plain.empty() ? text.substr(0, length) : plain).append(text.substr(length, 1));
    text.remove_prefix(std::min(length + 1, text.size()));
  }
  return all;
}

}  // namespace esaas::es
