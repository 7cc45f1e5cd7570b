#pragma once
// Gaps: the limits and boundaries between tenants that an agent does not enforce. Pure.

#include <array>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "reconcilers/loop/front.h"

namespace esaas::reports {

inline constexpr std::array<std::string_view, 7> kGapKinds{"cpu",       "memory", "disk",   "sandbox",
                                                           "processes", "files",  "network"};

struct Gaps {
  std::set<std::string_view> kinds = {};
  std::string why_unknown = {};  ///< whether it limits the first four is not known
};

/// Tells whether the agent at an address keeps its firewall's rules current.
using HasFirewall = std::function<bool(const std::string&)>;

/// Of cpu and memory, those that the node's agent limits, and did not yet when its task started.
std::set<std::string_view> limits_that_came_later(const state::Node& node, const loop::Survey& survey);

/// By id, of the agents on which tasks run.
std::map<std::string, Gaps> gaps_by_agent(const loop::Picture& fleet, const loop::Survey& survey,
                                          const HasFirewall& has_firewall);

}  // namespace esaas::reports
