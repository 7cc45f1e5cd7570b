#pragma once
// The secret of a secured cluster, stored under an id of state::authorities_of as a JSON object with these members.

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

/// The certificates that `keys` trusts, in PEM, the signing one first. One that is not made yet is left out.
Result<std::string> trusted_authorities(const SecretStore& secrets, std::string_view keys);

}  // namespace esaas::store
