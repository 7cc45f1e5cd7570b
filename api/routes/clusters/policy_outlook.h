#pragma once
// The consequences of new policies for a cluster: each value before and after, and the snapshots that would go.

#include <string>
#include <vector>

#include "api/routes/call.h"

namespace esaas::api {

boost::asio::awaitable<std::vector<std::string>> look_at_policies(const Call& call, const state::Cluster& cluster,
                                                                  const model::SetPolicies& request);

}  // namespace esaas::api
