#pragma once
// What a command reads from a file: JSON, or YAML. What is wrong with it is told with the file's name.

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include <string>
#include <string_view>

#include "core/base/result.h"

namespace esaas::api::cli {

struct DataFile {
  std::string path;
  std::string text;  ///< for the lines of mistakes
  boost::json::value value;
};

/// As UTF-8, also if it was saved as UTF-16 or UTF-32. Other encodings cannot be told apart, and are refused.
Result<std::string> read_text_file(const std::string& path, std::string_view field);

/// A file is JSON when it begins with { or [, else YAML. kInvalidArgument, naming `field`: it cannot be read, is too
/// large, or is neither.
Result<DataFile> open_data_file(const std::string& path, std::string_view field = "file");
/// The same of a file that has to hold an object.
Result<DataFile> open_data_object(const std::string& path, std::string_view field = "file");

/// Prepares the declared content of the file at `path`: reads each file that an item names by `from`, and drops what
/// `content show` adds. `items` may be null, a list, or keyed by KIND/NAME.
Result<void> read_content_items(boost::json::value* items, const std::string& path);

/// Only their values.
Result<boost::json::value> read_data_file(const std::string& path, std::string_view field = "file");
Result<boost::json::object> read_data_object(const std::string& path, std::string_view field = "file");

}  // namespace esaas::api::cli
