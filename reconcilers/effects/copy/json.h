#pragma once
// JSON reading that never throws: a value that is missing or of another kind reads as empty. Pure.

#include <boost/json.hpp>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace esaas::copy {

using Json = boost::json::value;
using Object = boost::json::object;
using Array = boost::json::array;
using Words = std::initializer_list<std::string_view>;

const Json& at(const Json& value, Words path);
const Object& object_at(const Json& value, Words path = {});
const Array& array_at(const Json& value, Words path = {});
/// Values other than strings and null are serialized, so that true and "true" read the same.
std::string text_at(const Json& value, Words path = {});
std::int64_t number_at(const Json& value, Words path, std::int64_t otherwise = 0);
bool is_true(const Json& value, Words path);
bool is_one_of(std::string_view word, Words words);

Result<Json> parse_json(std::string_view text);

/// An answer in which each _source is replaced by its position in `sources`, because parsing would change its bytes.
struct WithSources {
  Json json;
  std::vector<std::string> sources;
};
Result<WithSources> parse_keeping_sources(std::string_view text);

/// For an answer that cannot be parsed: the id of the first hit whose _source is not one JSON object, or "".
std::string id_of_unreadable_source(std::string_view text);

}  // namespace esaas::copy
