#pragma once
// Encrypts a secret for a node's shell, which has only `sha256sum`, and `openssl enc` or Java
// (engines/launch/node_files.cc). Thread-safe.

#include <string>
#include <string_view>

#include "core/base/result.h"

namespace esaas::tls {

/// TAG.BASE64. The second part is what `openssl enc -aes-256-cbc -pbkdf2` writes. That mode has no authentication, so
/// the tag is the SHA-256 of two lines: the key, and the SHA-256 of CONTEXT.BASE64. Their length is fixed, so a tag
/// cannot be extended.
Result<std::string> seal(std::string_view plain, std::string_view key, std::string_view context);

}  // namespace esaas::tls
