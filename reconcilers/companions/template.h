#pragma once
// Templates of companions' files: {{name}}, {{#name}}for each item {{.}}{{/name}} and {{^name}}if empty{{/name}}.
// Between double quotes a value is escaped as in JSON, and a list is joined by commas. Elsewhere a list is a JSON
// array, and any other value must be a plain word. Pure.

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace esaas::companion {

struct Value {
  std::vector<std::string> items = {};  ///< none: it is empty, or false
  bool is_list = false;
  bool is_secret = false;  ///< its item names the environment variable that will hold it

  static Value text(std::string text) { return text.empty() ? Value{} : Value{{std::move(text)}}; }
  static Value flag(bool is_set) { return text(is_set ? "true" : ""); }
  [[nodiscard]] std::string joined() const;
};
using Values = std::map<std::string, Value, std::less<>>;

/// Text, and the variable of the secret that follows it. The last piece has none.
struct Piece {
  std::string text = {};
  std::string secret = {};
};

/// kInvalidArgument: an unknown name or an open tag, also in a section that is left out; a value that needs quotes.
Result<std::vector<Piece>> fill_template(std::string_view text, const Values& values);

}  // namespace esaas::companion
