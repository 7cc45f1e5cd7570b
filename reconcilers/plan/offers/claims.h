#pragma once
// Agents that are kept for clusters which have waited for long (placement/waiting.h). A plain value, in memory only.

#include <functional>
#include <map>
#include <string>

#include "core/base/time.h"

namespace esaas::reconcile {

struct Claim {
  std::string cluster;
  Time since;
};
using Claims = std::map<std::string, Claim, std::less<>>;  ///< by agent

}  // namespace esaas::reconcile
