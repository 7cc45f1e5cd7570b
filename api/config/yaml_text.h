#pragma once
// YAML as the JSON value that it stands for, and back. Pure.

#include <boost/json/value.hpp>

#include <cstddef>
#include <map>
#include <string>

#include "core/base/result.h"

namespace esaas::api::config {

/// Several documents ("---") are an array of those that are not empty. A plain scalar is a number only when the number
/// is written like it: 1.10 and 007 stay text, for versions and settings, but 1.10 is a number in a declared body. The
/// key `<<` merges mappings into its own, below what that has itself. kInvalidArgument with line and column: no YAML, a
/// key twice, or beyond a limit.
Result<boost::json::value> parse_yaml(const std::string& text);

/// What `parse_yaml` reads as the same value.
std::string to_yaml(const boost::json::value& value);

/// By the path of each value, such as "spec.node_groups[0].count", its line.
using Lines = std::map<std::string, std::size_t, std::less<>>;
/// Of YAML, and so of JSON. What cannot be read has none.
Lines lines_of_values(const std::string& text);

}  // namespace esaas::api::config
