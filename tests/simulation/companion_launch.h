#pragma once
// What a companion of the simulation's catalogue (features/companions.h) reads from its environment. Pure.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace esaas::simulation {

inline constexpr char kCompanionCommand[] = "exec companion";
/// Values of its parameter `mode`. With any other it runs, and is never healthy.
inline constexpr char kCompanionWorks[] = "works";
inline constexpr char kCompanionCrashes[] = "crashes";

struct CompanionLaunch {
  std::string cluster;
  std::string node;
  std::string host;
  std::uint32_t port = 0;
  std::string mode;
  std::vector<std::string> addresses;  ///< of data nodes
  std::string authority;               ///< that it trusts; empty: it speaks plain HTTP
  bool consumes_kafka = false;
  std::string siblings;  ///< HOST:PORT of each, with commas
};

/// kInvalidArgument: it lacks an address, or a secret that a secured cluster needs.
Result<CompanionLaunch> parse_companion_launch(std::map<std::string, std::string> environment);

}  // namespace esaas::simulation
