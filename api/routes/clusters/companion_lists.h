#pragma once
// Companions and their kinds as the API shows them. Commands, archives and brokers are not the users' concern. Pure.

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include "api/routes/call.h"

namespace esaas::api {

/// Those that are wanted or still have an instance, with the proxies and Kibana.
boost::json::array companions_of(const state::Cluster& cluster);

/// The kinds, and the Kafka clusters that `tenant` may use; all of them when it is empty.
boost::json::object companion_kinds_of(const Foundation& foundation, const std::string& tenant);

}  // namespace esaas::api
