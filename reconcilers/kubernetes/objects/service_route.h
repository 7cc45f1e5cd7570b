#pragma once
// Where a Service leads and whom it admits, and the merge patches that undo what somebody has edited of that. Each
// patch is empty while all is right. Ports that they have added stay for as long as ours are right.

#include <boost/json/object.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace esaas::kubernetes {

inline constexpr char kTrafficPolicy[] = "externalTrafficPolicy";
inline constexpr char kSourceRanges[] = "loadBalancerSourceRanges";

// Members of a Service's spec.
/// To the Pod of a place, at the two ports of a node.
boost::json::object route_to(std::string_view name, std::string_view purpose);
/// To the ready proxies of a cluster.
boost::json::object route_to_proxies(std::string_view cluster);
/// Of a balancer that admits these networks or addresses, or all if there are none. Pods see their clients' addresses.
boost::json::object guard_of(const std::vector<std::string>& networks);

/// For the spec of a place's Service.
boost::json::object repair_of_route(const boost::json::value& service);
/// For the spec of a balancer. `wanted` is a result of guard_of.
boost::json::object repair_of_guard(const boost::json::object& present, const boost::json::object& wanted);
/// For the whole Service of a cluster. Labels and annotations that others have added stay.
boost::json::object repair_of_service(const boost::json::object& present, const boost::json::object& manifest);

}  // namespace esaas::kubernetes
