#pragma once
// A table for a person at a terminal: it fits the width, and has amounts and times as people say them. Pure, but for
// the local time zone.

#include <boost/json/array.hpp>

#include <string>
#include <vector>

#include "api/cli/output.h"
#include "core/base/time.h"

namespace esaas::api::cli {

struct Terminal {
  std::size_t width = 80;
  Time now;
  bool has_colours = false;
};

/// As `cell`, by the end of the path: 1.5GiB for `mem_mib`, 42% for `heap_ratio`, "5m ago" for `started_at`.
std::string human_cell(const boost::json::object& item, std::string_view path, Time now);

/// Where it is too wide, empty columns go first; then sentences are wrapped; then columns go from the right, and a last
/// line names them. No value is ever cut, since names and ids are there to be copied.
std::string terminal_table(const boost::json::array& items, const std::vector<Column>& columns,
                           const Terminal& terminal);

/// The text with each of the server's times as "2016-10-09 14:00:00".
std::string with_local_times(std::string text);

/// Such a time, also without its seconds, as the server takes it. Any other text stays as it is.
std::string from_local_time(const std::string& text);

/// At spaces, into lines of at most `width` columns.
std::vector<std::string> wrapped(std::string_view text, std::size_t width);

}  // namespace esaas::api::cli
