#pragma once
// Settings as people write them, for a body. Pure.

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include <string>
#include <vector>

#include "core/base/result.h"

namespace esaas::api::cli {

/// [{"key":..., "value":...}, {"key":..., "unset":true}]. kInvalidArgument for a text without "=" or without a key.
Result<boost::json::array> settings_of(const std::vector<std::string>& texts);

/// The same from a file as Elasticsearch has them: {"a.b": 1, "c": {"d": "x"}}; null takes one away. An array is
/// returned as it is: it is a body's already.
Result<boost::json::array> settings_of(const boost::json::value& file);

/// Labels and settings that a file has as {name: value} become the lists of a body.
void make_lists(boost::json::object& cluster);

/// "ATTRIBUTE OPERATOR [VALUE]"; the value is all the rest, spaces too. The server knows the operators.
Result<boost::json::array> constraints_of(const std::vector<std::string>& texts);

}  // namespace esaas::api::cli
