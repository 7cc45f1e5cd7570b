#pragma once
// Reads JSON of any shape by pointer ("/a/b") without throwing: what is missing or of another type is empty.

#include <boost/json/value.hpp>

#include "reconcilers/advice/amounts.h"

namespace esaas::advice {

using Json = boost::json::value;

inline const Json& value_at(const Json& from, std::string_view pointer) {
  static const Json kNull;
  boost::json::error_code error;
  const Json* found = from.find_pointer(pointer, error);
  return found == nullptr ? kNull : *found;
}

inline const boost::json::object& members_at(const Json& from, std::string_view pointer = "") {
  static const boost::json::object kEmpty;
  const auto* found = value_at(from, pointer).if_object();
  return found == nullptr ? kEmpty : *found;
}

inline const boost::json::array& items_at(const Json& from, std::string_view pointer = "") {
  static const boost::json::array kEmpty;
  const auto* found = value_at(from, pointer).if_array();
  return found == nullptr ? kEmpty : *found;
}

inline std::string text_at(const Json& from, std::string_view pointer = "") {
  const auto* found = value_at(from, pointer).if_string();
  return found == nullptr ? std::string() : std::string(*found);
}

/// Also of a number in quotes. Engines say -1 for "unknown", which becomes 0.
inline double number_at(const Json& from, std::string_view pointer = "") {
  const Json& found = value_at(from, pointer);
  return found.is_number() ? bounded(found.to_number<double>()) : number_in(text_at(found));
}

}  // namespace esaas::advice
