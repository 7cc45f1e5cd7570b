#pragma once
// Looking up a setting among those that a cluster reports. Pure.

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reconcilers/plan/observation.h"

namespace esaas::reconcile {

/// Null: it is not set.
inline const std::string* value_in(const std::vector<model::Setting>& settings, std::string_view key) {
  const auto found = std::ranges::find(settings, key, &model::Setting::key);
  return found == settings.end() ? nullptr : &found->value();
}

/// Null also when the settings were not asked for.
inline const std::string* value_in(const std::optional<std::vector<model::Setting>>& settings, std::string_view key) {
  return settings ? value_in(*settings, key) : nullptr;
}

/// A transient setting wins over a persistent one.
inline const std::string* value_in_force(const Observation& seen, std::string_view key) {
  const std::string* value = value_in(seen.transient_settings, key);
  return value != nullptr ? value : value_in(seen.persistent_settings, key);
}

/// Nothing: it is not set, is not known, or is no count ("-1").
inline std::optional<std::uint64_t> count_in_force(const Observation& seen, std::string_view key) {
  const std::string* text = value_in_force(seen, key);
  if (text == nullptr) return std::nullopt;
  std::uint64_t count = 0;
  const auto end = std::from_chars(text->data(), text->data() + text->size(), count);
  return end.ec == std::errc{} && end.ptr == text->data() + text->size() ? std::optional(count) : std::nullopt;
}

}  // namespace esaas::reconcile
