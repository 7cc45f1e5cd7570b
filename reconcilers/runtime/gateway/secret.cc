#include "reconcilers/runtime/gateway/secret.h"

#include "core/base/hash.h"
#include "reconcilers/runtime/tls/authority.h"

namespace esaas::gateway {

Result<store::ClusterSecret> find_secret(const store::SecretStore& secrets) {
  return store::get_cluster_secret(secrets, kSecretId);
}

Result<store::ClusterSecret> ensure_secret(store::SecretStore& secrets) {
  auto found = find_secret(secrets);
  if (found || found.error().code != ErrorCode::kNotFound) return found;
  ESAAS_TRY(const auto authority, tls::make_authority("ESaaS gateways", std::chrono::days{30 * 365}));
  store::ClusterSecret secret{authority.certificate, authority.key, to_hex(to_bytes(blake2b_256(authority.key)))};
  ESAAS_CHECK(store::put_cluster_secret(secrets, kSecretId, secret));
  return secret;
}

std::string token_of(std::string_view key, std::uint32_t port) {
  // BLAKE2 has no length extension, so a secret prefix makes it a keyed hash.
  return to_hex(to_bytes(blake2b_256(std::string(key) + "/" + std::to_string(port))).substr(0, 16));
}

}  // namespace esaas::gateway
