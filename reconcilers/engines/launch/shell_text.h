#pragma once
// Pieces of the shell commands that start nodes. Pure.

#include <string>
#include <string_view>

namespace esaas::es {

/// Literal for the shell whatever it holds: names and addresses come from outside.
std::string shell_word(std::string_view value);

/// A command that writes the file, ending in " && ".
std::string write_file(std::string_view path, std::string_view content);

std::string replaced(std::string text, std::string_view what, std::string_view by);

}  // namespace esaas::es
