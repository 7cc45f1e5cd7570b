#include "reconcilers/runtime/tls/seal.h"

#include <openssl/evp.h>
#include <openssl/rand.h>
#include <openssl/sha.h>

#include <array>
#include <memory>

#include "core/base/hash.h"
#include "core/base/url.h"

namespace esaas::tls {
namespace {

/// The defaults of `openssl enc -pbkdf2`.
constexpr int kRounds = 10'000;
constexpr int kSaltBytes = 8;
constexpr int kKeyBytes = 32;
constexpr int kBlockBytes = 16;

unsigned char* bytes_of(std::string& text) { return reinterpret_cast<unsigned char*>(text.data()); }

std::string sha256_hex(std::string text) {
  std::string digest(SHA256_DIGEST_LENGTH, '\0');
  SHA256(bytes_of(text), text.size(), bytes_of(digest));
  return to_hex(digest);
}

}  // namespace

Result<std::string> seal(std::string_view plain, std::string_view key, std::string_view context) {
  std::string salt(kSaltBytes, '\0');
  std::string input(plain);
  std::string output(plain.size() + kBlockBytes, '\0');
  std::array<unsigned char, kKeyBytes + kBlockBytes> derived{};
  const std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)> cipher(EVP_CIPHER_CTX_new(),
                                                                               &EVP_CIPHER_CTX_free);
  int body = 0;
  int last = 0;
  if (cipher == nullptr || RAND_bytes(bytes_of(salt), kSaltBytes) != 1 ||
      PKCS5_PBKDF2_HMAC(key.data(), static_cast<int>(key.size()), bytes_of(salt), kSaltBytes, kRounds, EVP_sha256(),
                        static_cast<int>(derived.size()), derived.data()) != 1 ||
      EVP_EncryptInit_ex(cipher.get(), EVP_aes_256_cbc(), nullptr, derived.data(), &derived[kKeyBytes]) != 1 ||
      EVP_EncryptUpdate(cipher.get(), bytes_of(output), &body, bytes_of(input), static_cast<int>(input.size())) != 1 ||
      EVP_EncryptFinal_ex(cipher.get(), bytes_of(output) + body, &last) != 1)
    return fail(ErrorCode::kInternal, "OpenSSL cannot encrypt");
  output.resize(static_cast<std::size_t>(body) + static_cast<std::size_t>(last));
  const std::string sealed = to_base64("Salted__" + salt + output);
  return sha256_hex(std::string(key) + "\n" + sha256_hex(std::string(context) + "." + sealed) + "\n") + "." + sealed;
}

}  // namespace esaas::tls
