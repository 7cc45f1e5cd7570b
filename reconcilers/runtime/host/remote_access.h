#pragma once
// How a cluster outside ESaaS is reached. Its files are read for each job, so a new password needs no restart. Blocks;
// thread-safe.

#include <string>

#include "core/model/remote_cluster.h"
#include "reconcilers/runtime/clients/elasticsearch.h"
#include "reconcilers/runtime/copy/copier.h"
#include "store/secrets/cluster_secret.h"

namespace esaas::loop {

/// The target has no name, so whichever cluster answers is taken for it.
Result<es::Target> read_access(const model::RemoteCluster& remote);
/// For a take-over. kInvalidArgument: a file cannot be read, or the key is not the authority's.
Result<store::ClusterSecret> read_owners_keys(const model::RemoteCluster& remote);
/// Of its oldest node. kInvalidArgument if that is no engine that can be copied.
Result<std::string> read_version(const copy::Side& side, const std::string& url);

}  // namespace esaas::loop
