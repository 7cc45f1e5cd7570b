#include "tests/simulation/confined_launch.h"

#include <charconv>

namespace esaas::simulation {
namespace {

/// Takes the word in single quotes with which `text` begins.
std::string take_quoted(std::string_view& text) {
  std::string word;
  while (text.starts_with('\'')) {
    const std::size_t end = text.find('\'', 1);
    word += text.substr(1, end - 1);
    text.remove_prefix(end + 1);
    if (!text.starts_with("\\'")) break;
    word += '\'';
    text.remove_prefix(2);
  }
  return word;
}

/// Empty without the mark.
std::string_view after(std::string_view text, std::string_view mark) {
  const std::size_t at = text.find(mark);
  return at == std::string_view::npos ? "" : text.substr(at + mark.size());
}

}  // namespace

std::optional<ConfinedLaunch> parse_confined_launch(std::string_view command) {
  if (!command.starts_with("task='")) return std::nullopt;
  command = after(command, "task=");
  ConfinedLaunch launch{.command = take_quoted(command), .snapshots = {}};
  if (!after(command, "$in_group bwrap ").contains(R"(/bin/sh -c "$task")")) return std::nullopt;
  std::string_view folder = after(command, " --bind-try ");
  launch.snapshots = take_quoted(folder);
  const std::string_view group = after(command, " --setgid ");
  std::from_chars(group.data(), group.data() + group.size(), launch.network_group);
  return launch;
}

}  // namespace esaas::simulation
