#pragma once
// What --help, the shell and `man` are told of the commands, from the commands themselves. Pure.

#include <CLI/CLI.hpp>

#include <array>
#include <string>
#include <string_view>

namespace esaas::api::cli {

/// Arguments and options of these names are completed with what the server has.
inline constexpr std::array<std::string_view, 9> kNamedKinds{"cluster", "operation", "subject",    "tenant",  "node",
                                                             "agent",   "version",   "repository", "snapshot"};

/// What --help prints. --help-all adds the released spellings.
std::string help_page(const CLI::App* app, const std::string& words, CLI::AppFormatMode mode);

/// A script for bash that completes commands and options; zsh takes the same with a line before it.
std::string completion_for_bash(const CLI::App& app);
std::string completion_for_zsh(const CLI::App& app);

/// esaas(1), for groff.
std::string man_page(const CLI::App& app, std::string_view version);

}  // namespace esaas::api::cli
