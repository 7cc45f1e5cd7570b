#pragma once
// What routes need to show conditions (reconcilers/fleet/reports/conditions.h).

#include <boost/json/object.hpp>

#include "api/routes/call.h"
#include "reconcilers/fleet/reports/conditions.h"

namespace esaas::api {

/// With no more than the caller may know. An empty tenant is all that the caller sees.
std::shared_ptr<const reports::Situation> situation_of(const Call& call, std::string tenant = {});
std::shared_ptr<const reports::Situation> situation_of(const Call& call, std::shared_ptr<const state::Cluster> cluster);

/// Sets `is_frozen` and `is_planned` in a line of a list.
void add_marks(const reports::PlannedWork& planned, const state::Cluster& cluster, Time now, boost::json::object& line);

boost::json::object present(const reports::Condition& condition);

}  // namespace esaas::api
