#pragma once
// How commands are spelt. Each is registered under the name that it was released with; the tables of spellings.cc give
// it its place in the grammar, and keep the released name working.

#include <CLI/CLI.hpp>

#include <string>
#include <vector>

namespace esaas::api::cli {

/// Moves the registered commands to their places, and groups them by job.
void arrange_commands(CLI::App& app);

/// Parses the words after the program's name, in any spelling. Throws CLI::ParseError.
void parse_words(CLI::App& app, const std::vector<std::string>& words);

/// A line for each released spelling, with today's.
std::string released_spellings();

}  // namespace esaas::api::cli
