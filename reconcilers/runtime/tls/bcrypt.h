#pragma once
// Password hashes as Elasticsearch and OpenSearch store them. Thread-safe.

#include <string>

#include "core/base/result.h"

namespace esaas::tls {

/// bcrypt ignores what follows.
inline constexpr std::size_t kPasswordBytesMax = 72;

/// The default cost is Elasticsearch's, and takes some 50 ms.
Result<std::string> bcrypt(const std::string& password, unsigned cost = 10);
bool matches_bcrypt(const std::string& password, const std::string& hash);

}  // namespace esaas::tls
