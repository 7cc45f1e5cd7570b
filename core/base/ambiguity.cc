#include "core/base/ambiguity.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "core/base/units.h"
#include "core/base/zone_abbreviations.h"

namespace esaas {
namespace {

constexpr auto kMomentNames = std::to_array<std::string_view>({"at", "from", "to", "since", "until", "typed_age"});
constexpr auto kNamedByUsers = std::to_array<std::string_view>(
    {"labels", "settings", "persistent", "transient", "parameters", "body", "content", "routing"});
/// Their keys are names too, but of things with members of ours: a group may be called "settings".
constexpr auto kKeyedByName = std::to_array<std::string_view>({"autoscaling", "lifecycle", "node_groups"});

void collect_ambiguities(const boost::json::value& value, std::string_view name, const std::string& path,
                         std::vector<Ambiguity>& found) {
  if (const auto* text = value.if_string()) {
    if (auto one = ambiguity_of(name, *text)) found.emplace_back(std::move(*one)).field = path;
  } else if (const auto* list = value.if_array()) {
    for (std::size_t i = 0; i < list->size(); ++i)
      collect_ambiguities((*list)[i], {}, fmt::format("{}[{}]", path, i), found);
  } else if (const auto* object = value.if_object()) {
    for (const auto& member : *object) {
      const std::string_view key = member.key();
      if (std::ranges::count(kNamedByUsers, key) > 0 && std::ranges::count(kKeyedByName, name) == 0) continue;
      // A path is copied for each member below it, so a huge key is cut.
      collect_ambiguities(member.value(), key, fmt::format("{}{}{:.100}", path, path.empty() ? "" : ".", key), found);
    }
  }
}

}  // namespace

std::string Ambiguity::refusal() const {
  return fmt::format("\"{}\" is ambiguous: write one of {}", text, fmt::join(choices, ", "));
}

std::string Ambiguity::warning() const {
  return fmt::format("\"{}\" is ambiguous and was read as {}: write one of {}", text, choices.front(),
                     fmt::join(choices, ", "));
}

std::optional<Ambiguity> ambiguous_age(std::string_view text) {
  if (!text.ends_with('M')) return std::nullopt;
  const auto seconds = parse_in(Unit::kSeconds, text);
  if (!seconds || *seconds == 0) return std::nullopt;
  const double number = static_cast<double>(*seconds) / 60;
  return Ambiguity{fmt::format("{}M", number),
                   {fmt::format("{}m (minutes)", number), fmt::format("{}d (months)", number * 30)}};
}

std::optional<Ambiguity> ambiguity_of(std::string_view name, std::string_view text) {
  if (unit_of(name) == Unit::kSeconds || std::ranges::count(kMomentNames, name) > 0) return ambiguous_age(text);
  if (name != "time_zone") return std::nullopt;
  auto zones = zones_abbreviated(text);
  if (zones.empty()) return std::nullopt;
  return Ambiguity{std::string(text), std::move(zones)};
}

std::vector<Ambiguity> ambiguities_in(const boost::json::value& body) {
  std::vector<Ambiguity> found;
  collect_ambiguities(body, {}, {}, found);
  return found;
}

}  // namespace esaas
