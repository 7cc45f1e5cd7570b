#pragma once
// A certificate authority and the certificates that it issues, on the curve P-256. Thread-safe. Errors: kInternal.

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"

namespace esaas::tls {

/// Both in PEM.
struct KeyPair {
  std::string certificate;
  std::string key;  ///< PKCS #8; a secret
};

enum class Use : std::uint8_t { kServer, kClient, kBoth };

struct Order {
  std::string name;  ///< the common name
  Use use = Use::kServer;
  std::vector<std::string> hosts = {};  ///< IP addresses and DNS names
  Duration lifetime = {};
};

Result<KeyPair> make_authority(const std::string& name, Duration lifetime);
Result<KeyPair> issue(const KeyPair& authority, const Order& order);

}  // namespace esaas::tls
