#pragma once
// Reading JSON of any shape without throwing: what is missing, or of another kind, reads as empty. Pure, thread-safe.
// What is returned by reference or as a view lives as long as the JSON that was read.

#include <boost/json/value.hpp>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

namespace esaas {

/// The names of members, each within the one before.
using JsonPath = std::initializer_list<std::string_view>;

/// A value or an object to read from. Neither is copied.
struct JsonSource {
  JsonSource(const boost::json::value& from) : value(&from), object(from.if_object()) {}
  JsonSource(const boost::json::object& from) : object(&from) {}

  const boost::json::value* value = nullptr;
  const boost::json::object* object;
};

const boost::json::value& json_at(JsonSource from, JsonPath path);
const boost::json::object& object_at(JsonSource from, JsonPath path = {});
const boost::json::array& array_at(JsonSource from, JsonPath path = {});
const boost::json::value& item_at(const boost::json::value& list, std::size_t index);
std::string_view string_at(JsonSource from, JsonPath path = {});
/// Other values than strings and null are serialized, so that true and "true" read the same.
std::string text_at(JsonSource from, JsonPath path = {});
/// Of a whole number that fits.
std::int64_t number_at(JsonSource from, JsonPath path, std::int64_t otherwise = 0);
bool is_true(JsonSource from, JsonPath path);

}  // namespace esaas
