#pragma once
// Users of a secured cluster as requests have them. Their passwords go to the secret store, and no further (law 12).

#include <boost/json/object.hpp>

#include <string>

#include "core/base/result.h"
#include "core/state/state.pb.h"
#include "store/secrets/references.h"
#include "store/secrets/secret_store.h"

namespace esaas::api {

/// What the body leaves out stays as it is. Without a `password` the user is complete.
Result<model::ClusterUser> read_user(boost::json::object body, const state::Cluster& cluster, const std::string& name,
                                     std::string& password);

/// Stores the password's hash, and the password of a published user, under its secret id, and adds it to `kept`. Slow,
/// and may wait for the disk.
Result<std::uint32_t> keep_user_password(store::SecretStore* secrets, const model::ClusterUser& user,
                                         const std::string& password, store::SecretReferences& kept);

}  // namespace esaas::api
