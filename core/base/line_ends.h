#pragma once
// Line ends of files that people save. Pure.

#include <string>

namespace esaas {

/// A carriage return alone becomes a line feed; the parsers of YAML and TOML know only the other two kinds.
inline std::string without_lone_carriage_returns(std::string text) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '\r' && text[at + 1] != '\n') text[at] = '\n';
  }
  return text;
}

}  // namespace esaas
