#include "store/secrets/sealing.h"

#include <sodium.h>

namespace esaas::store {
namespace {

static_assert(SealingKey().size() == crypto_aead_xchacha20poly1305_ietf_KEYBYTES);
constexpr std::size_t kNonceBytes = crypto_aead_xchacha20poly1305_ietf_NPUBBYTES;
constexpr std::size_t kTagBytes = crypto_aead_xchacha20poly1305_ietf_ABYTES;

const unsigned char* bytes_of(std::string_view text) { return reinterpret_cast<const unsigned char*>(text.data()); }
unsigned char* bytes_of(std::string& text) { return reinterpret_cast<unsigned char*>(text.data()); }

}  // namespace

std::string secret_record_key(std::string_view id, std::uint32_t version) {
  std::string key(id);
  key += '\0';
  for (int shift = 24; shift >= 0; shift -= 8) key += static_cast<char>(version >> shift & 0xFF);
  return key;
}

std::string seal(const SealingKey& key, std::string_view record, std::string_view value) {
  std::string sealed(kNonceBytes + value.size() + kTagBytes, '\0');
  randombytes_buf(sealed.data(), kNonceBytes);
  crypto_aead_xchacha20poly1305_ietf_encrypt(bytes_of(sealed) + kNonceBytes, nullptr, bytes_of(value), value.size(),
                                             bytes_of(record), record.size(), nullptr, bytes_of(sealed), key.data());
  return sealed;
}

std::optional<std::string> unseal(const SealingKey& key, std::string_view record, std::string_view sealed) {
  if (sealed.size() < kNonceBytes + kTagBytes) return std::nullopt;
  std::string value(sealed.size() - kNonceBytes - kTagBytes, '\0');
  const auto* box = bytes_of(sealed) + kNonceBytes;
  const int opened =
      crypto_aead_xchacha20poly1305_ietf_decrypt(bytes_of(value), nullptr, nullptr, box, sealed.size() - kNonceBytes,
                                                 bytes_of(record), record.size(), bytes_of(sealed), key.data());
  if (opened != 0) return std::nullopt;
  return value;
}

}  // namespace esaas::store
