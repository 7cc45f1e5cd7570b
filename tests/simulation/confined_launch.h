#pragma once
// What the shell would make of a command that bubblewrap confines. The model has no namespaces: it runs what is inside.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace esaas::simulation {

struct ConfinedLaunch {
  std::string command;              ///< what runs inside
  std::string snapshots;            ///< the shared folder that it can write; empty: none
  std::uint32_t network_group = 0;  ///< 0: that of its user
};

/// Nothing: the command is not confined.
std::optional<ConfinedLaunch> parse_confined_launch(std::string_view command);

}  // namespace esaas::simulation
