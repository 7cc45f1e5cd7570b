#pragma once
// What Kubernetes's scheduler requires of a machine. Preferences count for nothing here, and every machine has room.

#include "tests/simulation/kubernetes/model_api_server.h"

namespace esaas::simulation {

/// Empty when the Pod has none.
std::vector<std::string> claims_of(const boost::json::value& pod);
bool has_ended(const boost::json::value& pod);
/// Of a machine or a Pod.
bool is_ready(const boost::json::value& object);
bool matches(const boost::json::value& label_selector, const boost::json::value& object);

bool fits(const ModelApiServer& api, const boost::json::value& pod, const boost::json::value& machine);

}  // namespace esaas::simulation
