#pragma once
// Reads members of JSON from other programs, whatever its shape. Pure.

#include <boost/json/value.hpp>

#include <span>
#include <string>
#include <string_view>

namespace esaas::api {

inline const boost::json::value& value_at(const boost::json::value& value, std::string_view pointer) {
  static const boost::json::value kNull;
  boost::json::error_code failed;
  const boost::json::value* found = value.find_pointer(pointer, failed);
  return found == nullptr ? kNull : *found;
}

/// Each is empty if the member is missing or of another type.
inline std::string string_at(const boost::json::value& value, std::string_view pointer) {
  const auto* text = value_at(value, pointer).if_string();
  return text == nullptr ? std::string() : std::string(text->begin(), text->end());
}

inline std::span<const boost::json::value> items_at(const boost::json::value& value, std::string_view pointer) {
  const auto* items = value_at(value, pointer).if_array();
  if (items == nullptr) return {};
  return {items->data(), items->size()};
}

}  // namespace esaas::api
