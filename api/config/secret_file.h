#pragma once
// The first line of a file, which holds a secret: a token, a password. However an editor saved it, the secret is the
// same. Thread-safe; blocks on the disk.

#include <istream>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace esaas::api::config {

/// Without a byte order mark and the end of the line; spaces are part of a password. kInvalidArgument, naming the
/// field: it cannot be read, is empty, or is longer than 4,096 bytes. Nothing of the line is repeated.
Result<std::string> read_secret(const std::string& file, std::string_view field = {});
/// The same of a stream that is called `name`.
Result<std::string> read_secret(std::istream& stream, const std::string& name, std::string_view field = {});

/// Without spaces around it, which no token and no name has.
std::string trimmed(std::string_view line);

}  // namespace esaas::api::config
