#pragma once
// Where the Service of a place leads: to the Pod of its own name and purpose, at the two ports of a node.

#include <boost/json/object.hpp>
#include <string_view>

namespace esaas::kubernetes {

/// Members of a Service's spec.
boost::json::object route_to(std::string_view name, std::string_view purpose);

/// The merge patch for the spec of a Service that somebody has edited; empty while it leads where it should. Ports that
/// they have added stay for as long as ours are right.
boost::json::object repair_of_route(const boost::json::value& service);

}  // namespace esaas::kubernetes
