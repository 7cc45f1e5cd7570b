#pragma once
// Parsing the answers that the copier gets. Pure.

#include <boost/json.hpp>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/json_reading.h"
#include "core/base/result.h"

namespace esaas::copy {

using Json = boost::json::value;
using Object = boost::json::object;
using Array = boost::json::array;
using Words = std::initializer_list<std::string_view>;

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
