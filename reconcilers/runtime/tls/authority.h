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

/// What a supplied PEM text holds.
struct Contents {
  std::string chain;               ///< its certificates in their order, without the key
  std::string last;                ///< the last of them
  std::string key;                 ///< of the first
  std::vector<std::string> names;  ///< the DNS names and IP addresses of the first, in small letters
  /// When the first and its issuer are both valid. Clients may know another way from there to a root.
  Time begins_at = {};
  Time expires_at = {};
  bool is_authority = false;
  bool has_root = false;  ///< the last has signed itself
};

/// kInvalidArgument: it lacks a certificate, or that one's unencrypted key, or has the chain of another one.
Result<Contents> inspect(const std::string& pem);

Result<KeyPair> make_authority(const std::string& name, Duration lifetime);
Result<KeyPair> issue(const KeyPair& authority, const Order& order);

/// The key is readable, and is that of the first certificate.
bool has_key(const KeyPair& pair);

}  // namespace esaas::tls
