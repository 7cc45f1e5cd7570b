#pragma once
// How an application connects to a cluster: its lasting URLs, whom to trust, and code to paste.

#include <boost/json/object.hpp>

#include "api/routes/call.h"
#include "core/state/state.pb.h"

namespace esaas::api {

/// The schema `connection`; empty while the cluster has no proxy and no address. `serving` is the cluster whose nodes
/// answer. It reads the secret store.
Result<boost::json::object> connection_of(const Foundation& foundation, const state::Cluster& cluster,
                                          const state::Cluster& serving);

}  // namespace esaas::api
