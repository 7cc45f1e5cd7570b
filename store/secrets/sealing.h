#pragma once
// How one version of a secret is encrypted (XChaCha20-Poly1305), on a disk and in a topic alike. Thread-safe.

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace esaas::store {

using SealingKey = std::array<unsigned char, 32>;

/// Names one version, in the order of ids and versions.
std::string secret_record_key(std::string_view id, std::uint32_t version);

/// `record` is authenticated with the value: it opens under no other name.
std::string seal(const SealingKey& key, std::string_view record, std::string_view value);
std::optional<std::string> unseal(const SealingKey& key, std::string_view record, std::string_view sealed);

}  // namespace esaas::store
