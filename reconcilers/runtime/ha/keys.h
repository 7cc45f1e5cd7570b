#pragma once
// Keys: what follows from `ha.key_file`, which all controllers of a log have and Kafka has not. A plain value.

#include <filesystem>
#include <initializer_list>
#include <string>
#include <string_view>

#include "core/base/hash.h"
#include "core/base/result.h"
#include "store/secrets/sealing.h"

namespace esaas::ha {

struct Keys {
  store::SealingKey secrets{};
  Hash peers{};

  /// An HMAC in hexadecimal digits, by which one controller knows another's request. No part has a line break.
  [[nodiscard]] std::string sign(std::initializer_list<std::string_view> parts) const;
};

/// From the file's first line. kInvalidArgument: as store::read_secret, or it is shorter than 32 characters.
Result<Keys> read_keys(const std::filesystem::path& file);

}  // namespace esaas::ha
