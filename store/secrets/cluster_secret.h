#pragma once
// The secret of a secured cluster, stored under state::keys_id as a JSON object with these members.

#include <string>

#include "core/base/result.h"
#include "store/secrets/secret_store.h"

namespace esaas::store {

struct ClusterSecret {
  std::string authority;  ///< the certificate, in PEM
  std::string authority_key;
  std::string password;  ///< of the controller
};

Result<void> put_cluster_secret(SecretStore& secrets, const std::string& id, const ClusterSecret& secret);
/// Errors: kNotFound before the first launch, kDataLoss.
Result<ClusterSecret> get_cluster_secret(const SecretStore& secrets, const std::string& id);

}  // namespace esaas::store
