#pragma once
// A search of the console, in the terms of any engine, and its answer in terms of none. Pure.

#include <boost/json/object.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/base/time.h"
#include "reconcilers/loop/front.h"

namespace esaas::api {

struct Search {
  std::string indices;
  std::string query;       ///< in Lucene's syntax
  std::string time_field;  ///< empty: no order, range or histogram
  std::optional<Time> from;
  Time to;
  std::uint64_t size = 0;
  std::uint64_t offset = 0;
};

Result<Search> read_search(boost::json::object body, Time now);
enum class Asked : std::uint8_t {
  kAll,
  kWithoutFields,  ///< for documents that are too large to read
  kQueryCheck,     ///< fails if a value does not fit the field that the query names, which otherwise only finds nothing
};
loop::EngineRead request_for(const Search& search, std::string_view version, Asked asked = Asked::kAll);
/// Why the engine refuses a kQueryCheck; empty if it does not.
std::string query_failure(const es::RequestAnswer& answer);
/// kInvalidArgument and kNotFound in the engine's words.
Result<boost::json::object> present(const Search& search, const es::RequestAnswer& answer);

/// A request that somebody has typed, if it can only read.
struct TypedRequest {
  loop::EngineRead read;
  std::string indices;
  std::string endpoint;
};
Result<TypedRequest> read_typed_request(boost::json::object body);

}  // namespace esaas::api
