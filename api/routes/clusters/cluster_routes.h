#pragma once
// Clusters, their nodes and holds; create and delete. What else changes them: change_routes.cc.

#include "api/routes/call.h"

namespace esaas::api {

/// The cluster, if it exists and the caller may know of it; else kNotFound.
Result<std::shared_ptr<const state::Cluster>> find_cluster(const Call& call, std::string_view name);
/// The same, as it will be once its open operations have succeeded.
Result<std::shared_ptr<const state::Cluster>> find_cluster_to_be(const Call& call, std::string_view name);

}  // namespace esaas::api
