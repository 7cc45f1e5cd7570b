#include "core/base/json_reading.h"

#include <boost/json/serialize.hpp>

namespace esaas {
namespace {

namespace json = boost::json;

const json::value& null_json() {
  static const json::value kNull;
  return kNull;
}

}  // namespace

const json::value& json_at(JsonSource from, JsonPath path) {
  for (const std::string_view name : path) {
    const json::value* member = from.object == nullptr ? nullptr : from.object->if_contains(name);
    if (member == nullptr) return null_json();
    from = *member;
  }
  return from.value == nullptr ? null_json() : *from.value;
}

const json::object& object_at(JsonSource from, JsonPath path) {
  static const json::object kEmpty;
  const json::object* found = path.size() == 0 ? from.object : json_at(from, path).if_object();
  return found == nullptr ? kEmpty : *found;
}

const json::array& array_at(JsonSource from, JsonPath path) {
  static const json::array kEmpty;
  const json::array* found = json_at(from, path).if_array();
  return found == nullptr ? kEmpty : *found;
}

const json::value& item_at(const json::value& list, std::size_t index) {
  const json::value* found = array_at(list).if_contains(index);
  return found == nullptr ? null_json() : *found;
}

std::string_view string_at(JsonSource from, JsonPath path) {
  const json::string* found = json_at(from, path).if_string();
  return found == nullptr ? std::string_view("") : std::string_view(*found);
}

std::string text_at(JsonSource from, JsonPath path) {
  const json::value& found = json_at(from, path);
  return found.is_string() || found.is_null() ? std::string(string_at(found)) : json::serialize(found);
}

std::int64_t number_at(JsonSource from, JsonPath path, std::int64_t otherwise) {
  const json::value& found = json_at(from, path);
  // A value that was built from an unsigned number, and not parsed.
  if (found.is_uint64() && found.get_uint64() <= INT64_MAX) return static_cast<std::int64_t>(found.get_uint64());
  return found.is_int64() ? found.get_int64() : otherwise;
}

bool is_true(JsonSource from, JsonPath path) {
  const json::value& found = json_at(from, path);
  return found.is_bool() ? found.get_bool() : string_at(found) == "true";
}

}  // namespace esaas
