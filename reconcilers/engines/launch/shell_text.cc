#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::es {

std::string shell_word(std::string_view value) {
  std::string text = "'";
  for (const char c : value) {
    if (c == '\'') {
      text += "'\\''";
    } else {
      text += c;
    }
  }
  return text + '\'';
}

std::string write_file(std::string_view path, std::string_view content) {
  return "printf '%s\\n' " + shell_word(content) + " > " + std::string(path) + " && ";
}

std::string replaced(std::string text, std::string_view what, std::string_view by) {
  for (auto at = text.find(what); at != std::string::npos; at = text.find(what, at + by.size())) {
    text.replace(at, what.size(), by);
  }
  return text;
}

}  // namespace esaas::es
