#include "reconcilers/engines/rest/json_reading.h"

#include <fmt/format.h>
#include <boost/json/parse.hpp>

#include <limits>

namespace esaas::es {

namespace json = boost::json;

std::unexpected<Error> bad(std::string_view what) {
  return fail(ErrorCode::kDataLoss, fmt::format("Elasticsearch's answer cannot be used: {}.", what));
}

Result<json::value> parse_object(std::string_view body) {
  json::error_code error;
  json::parse_options options;
  options.max_depth = 32;
  json::value value = json::parse({body.data(), body.size()}, error, {}, options);
  if (error) return bad("it is not JSON (" + error.message() + ")");
  if (!value.is_object()) return bad("it is not a JSON object");
  return value;
}

Result<std::uint32_t> number_in(const json::object& object, std::string_view key) {
  const std::int64_t number = number_at(object, {key}, -1);
  if (number < 0 || number > std::numeric_limits<std::uint32_t>::max()) {
    return bad(fmt::format("\"{}\" is not a count", key));
  }
  return static_cast<std::uint32_t>(number);
}

std::int64_t large_number_in(const json::object& object, std::string_view key, std::int64_t otherwise) {
  const std::int64_t number = number_at(object, {key}, -1);
  return number < 0 ? otherwise : number;
}

Result<void> check_name(const json::object& answer, std::string_view cluster) {
  const std::string_view name = string_at(answer, {"cluster_name"});
  if (name.empty()) return bad("\"cluster_name\" is missing");
  if (name != cluster) {
    return fail(ErrorCode::kNotFound, fmt::format("Cluster {} answered instead of {}.", name, cluster));
  }
  return {};
}

}  // namespace esaas::es
