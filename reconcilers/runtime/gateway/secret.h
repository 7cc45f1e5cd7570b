#pragma once
// The installation's secret for its gateways: the authority that issues their certificates unless one is supplied, and
// the key from which their tokens follow. It is made once.

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "store/secrets/cluster_secret.h"

namespace esaas::gateway {

inline constexpr char kSecretId[] = "controller/gateways";

/// kNotFound before a leader has called ensure_secret.
Result<store::ClusterSecret> find_secret(const store::SecretStore& secrets);
Result<store::ClusterSecret> ensure_secret(store::SecretStore& secrets);

/// What a gateway shows to the proxies behind the address with this port. `key` is the secret's password.
std::string token_of(std::string_view key, std::uint32_t port);

}  // namespace esaas::gateway
