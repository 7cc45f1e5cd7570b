#include "reconcilers/runtime/ha/keys.h"

#include <sodium.h>

#include "core/base/text.h"
#include "store/os/secret_file.h"

namespace esaas::ha {
namespace {

constexpr std::size_t kKeyCharactersMin = 32;

}  // namespace

std::string Keys::sign(std::initializer_list<std::string_view> parts) const {
  std::string text;
  for (const std::string_view part : parts) text.append(part).push_back('\n');
  Hash signature{};
  static_assert(Hash().size() == crypto_auth_BYTES && Hash().size() == crypto_auth_KEYBYTES);
  crypto_auth(signature.data(), reinterpret_cast<const unsigned char*>(text.data()), text.size(), peers.data());
  return to_hex(to_bytes(signature));
}

Result<Keys> read_keys(const std::filesystem::path& file) {
  ESAAS_TRY(const std::string line, store::read_secret(file.string(), "ha.key_file"));
  const std::string key = std::string(trimmed(line));
  if (key.size() < kKeyCharactersMin) {
    return fail(ErrorCode::kInvalidArgument,
                file.string() + " has a key of fewer than 32 characters: make one with `openssl rand -hex 32`",
                "ha.key_file");
  }
  return Keys{.secrets = blake2b_256("esaas secrets\n" + key), .peers = blake2b_256("esaas peers\n" + key)};
}

}  // namespace esaas::ha
