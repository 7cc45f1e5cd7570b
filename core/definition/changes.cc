#include "core/definition/changes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <vector>

#include "core/base/json_reading.h"
#include "core/base/units.h"
#include "core/definition/forms.h"

namespace esaas::definition {
namespace {

namespace json = boost::json;

/// A declared file is one value.
constexpr std::size_t kTextShownMax = 200;

/// In the largest unit that loses nothing.
std::string exact_duration(std::int64_t seconds) {
  for (const auto& [length, unit] : {std::pair{86'400, 'd'}, {3'600, 'h'}, {60, 'm'}}) {
    if (seconds != 0 && seconds % length == 0) return fmt::format("{}{}", seconds / length, unit);
  }
  return fmt::format("{}s", seconds);
}

bool says_nothing(const json::value& value) {
  return value.is_null() || value == json::value("") || value == json::value(json::array());
}

std::string value_in_words(std::string_view name, const json::value& value) {
  if (says_nothing(value)) return "none";
  if (value.is_double()) return fmt::format("{}", value.get_double());
  if (value.is_number() && unit_of(name) == Unit::kSeconds && !name.ends_with("_per_s"))
    return exact_duration(number_at(value, {}));
  if (const std::string_view text = string_at(value); text.size() > kTextShownMax || text.contains('\n'))
    return "a text of " + bytes_text(text.size());
  if (value.is_primitive()) return text_at(value);
  std::vector<std::string> parts;
  for (const json::value& item : array_at(value)) parts.push_back(value_in_words(name, item));
  for (const auto& [key, member] : object_at(value)) {
    if (!says_nothing(member)) parts.push_back(std::string(key) + "=" + value_in_words(key, member));
  }
  return value.is_array() ? fmt::format("[{}]", fmt::join(parts, ", ")) : fmt::format("{}", fmt::join(parts, " "));
}

}  // namespace

std::string changes_between(const json::object& before, const json::object& after) {
  const json::object old_values = flattened(before);
  json::object new_values = flattened(after);
  for (const auto& member : old_values) new_values.emplace(member.key(), nullptr);
  std::vector<std::string> changes;
  for (const auto& [name, value] : new_values) {
    const json::value& old = json_at(old_values, {name});
    if (old == value || (says_nothing(old) && says_nothing(value))) continue;
    changes.push_back(fmt::format("{} from {} to {}", std::string_view(name), value_in_words(name, old),
                                  value_in_words(name, value)));
  }
  return fmt::format("{}", fmt::join(changes, "; "));
}

std::string content_changes(const json::object& before, const json::object& after) {
  std::vector<std::string> changes;
  for (const auto& [key, body] : after) {
    if (json_at(before, {key}) == body) continue;
    const std::string values = changes_between(object_at(before, {key}), object_at(body));
    changes.push_back(std::string(key) + (!before.contains(key) ? " is added"
                                          : values.empty()      ? " is changed"
                                                                : " has " + values));
  }
  for (const auto& member : before) {
    if (!after.contains(member.key())) changes.push_back(std::string(member.key()) + " is removed");
  }
  return fmt::format("{}", fmt::join(changes, "; "));
}

std::string windows_in_words(const json::object& windows) {
  std::vector<std::string> parts;
  for (const json::value& window : array_at(windows, {"items"})) {
    std::vector<std::string> days;
    for (const json::value& day : array_at(window, {"days"})) days.push_back(text_at(day));
    if (days.empty() || days.size() == 7) days = {"daily"};
    parts.push_back(
        fmt::format("{} {}-{}", fmt::join(days, ","), text_at(window, {"from"}), text_at(window, {"until"})));
  }
  const std::string zone = text_at(windows, {"time_zone"});
  return parts.empty() ? "always" : fmt::format("{} ({})", fmt::join(parts, "; "), zone.empty() ? "UTC" : zone);
}

}  // namespace esaas::definition
