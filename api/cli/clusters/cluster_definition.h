#pragma once
// A cluster as a file has it: the body of its creation, and beside that the sections proxies, kibana, companions and
// autoscaling. Pure.

#include <boost/json/object.hpp>

#include <array>
#include <string_view>
#include <vector>

#include "api/cli/clusters/desired_changes.h"
#include "core/base/result.h"

namespace esaas::api::cli {

inline constexpr std::array<std::string_view, 6> kSections{"proxies",     "kibana",  "companions",
                                                           "autoscaling", "content", "lifecycle"};

/// Of what GET answers of a cluster. It has no secrets, and so not who may use the proxies.
boost::json::object definition_of(const boost::json::object& cluster);

/// From the sections of the definition `now` to those that `wanted` has. What a section leaves out stays as it is, but
/// `companions` and `autoscaling` are whole lists.
Result<std::vector<DesiredChange>> section_changes(const boost::json::object& wanted, const boost::json::object& now);

}  // namespace esaas::api::cli
