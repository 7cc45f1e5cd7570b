#pragma once
// Files as people's editors and shells save them. Pure, thread-safe.

#include <cstddef>
#include <string>
#include <string_view>

namespace esaas {

/// The text without a byte order mark, in UTF-8 if it was in UTF-16 or UTF-32. A carriage return alone becomes a line
/// feed, since the parsers of YAML and TOML know only the other two line ends. Other bytes stay as they are.
std::string saved_text(std::string_view bytes);

/// Counted from 1; 0 when all of it is UTF-8.
std::size_t line_that_is_not_utf8(std::string_view text);

}  // namespace esaas
