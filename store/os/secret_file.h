#pragma once
// The first line of a file, which holds a secret: a token, a password. However an editor saved it, the secret is the
// same. Thread-safe; blocks on the disk.

#include <cstdint>
#include <filesystem>
#include <istream>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace esaas::store {

/// A file that holds a secret, and the line that names it, for a mistake that is found only when it is read.
struct SecretFile {
  std::filesystem::path path;  ///< empty: none is named
  std::uint32_t line = 0;
};

/// Without a byte order mark and the end of the line; spaces are part of a password. kInvalidArgument, naming the
/// field: it cannot be read, is empty, or is longer than 4,096 bytes. Nothing of the line is repeated.
Result<std::string> read_secret(const std::string& file, std::string_view field = {});
/// The same of a stream that is called `name`.
Result<std::string> read_secret(std::istream& stream, const std::string& name, std::string_view field = {});

}  // namespace esaas::store
