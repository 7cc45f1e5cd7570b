#pragma once
// Ways through the tree of commands.
//
// A variant is a command that a switch selects, such as `cluster show --nodes`. It has options of its own, so in the
// tree it is an unlisted sibling of `show` with the name "show --nodes".

#include <CLI/CLI.hpp>

#include <string>
#include <vector>

namespace esaas::api::cli {

inline bool is_variant(const CLI::App& command) { return command.get_name().contains(' '); }

/// Those that --help lists.
inline std::vector<const CLI::App*> shown_commands(const CLI::App& app) {
  return app.get_subcommands([](const CLI::App* one) { return !one->get_name().empty() && !one->get_group().empty(); });
}

/// With those of its option groups, and without --help.
inline std::vector<const CLI::Option*> options_of(const CLI::App& app) {
  auto options = app.get_options(
      [&](const CLI::Option* one) { return one != app.get_help_ptr() && one != app.get_help_all_ptr(); });
  for (const CLI::App* group : app.get_subcommands([](const CLI::App* one) { return one->get_name().empty(); })) {
    for (const CLI::Option* option : options_of(*group)) options.push_back(option);
  }
  return options;
}

/// The last command that parsing has reached.
inline const CLI::App& chosen_command(const CLI::App& app) {
  return app.get_subcommands().empty() ? app : chosen_command(*app.get_subcommands().front());
}

/// "esaas cluster show"
inline std::string words_of(const CLI::App& command) {
  return (command.get_parent() == nullptr ? "" : words_of(*command.get_parent()) + " ") + command.get_name();
}

}  // namespace esaas::api::cli
