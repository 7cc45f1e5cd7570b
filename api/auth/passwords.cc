#include "api/auth/passwords.h"

#include <sodium.h>
#include <unicode/normalizer2.h>

#include <algorithm>
#include <array>
#include <string>
#include <tuple>

#include "core/base/assert.h"
#include "core/commands/accounts.h"
#include "core/commands/checks.h"
#include "store/secrets/references.h"

namespace esaas::api::auth {
namespace {

/// NFKC: keyboards and editors encode the same characters in different ways.
std::string normalized_password(std::string_view typed) {
  UErrorCode error = U_ZERO_ERROR;
  const icu::Normalizer2* nfkc = icu::Normalizer2::getNFKCInstance(error);
  ESAAS_ASSERT(nfkc != nullptr, "ICU has its data");
  std::string text;
  nfkc->normalize(icu::UnicodeString::fromUTF8(typed), error).toUTF8String(text);
  return text;
}

Result<std::string> argon2id(std::string_view typed) {
  const std::string password = normalized_password(typed);
  std::array<char, crypto_pwhash_STRBYTES> hash{};
  if (crypto_pwhash_str_alg(hash.data(), password.data(), password.size(), crypto_pwhash_OPSLIMIT_INTERACTIVE,
                            crypto_pwhash_MEMLIMIT_INTERACTIVE, crypto_pwhash_ALG_ARGON2ID13) != 0) {
    return fail(ErrorCode::kUnavailable, "there is not enough memory to hash the password");
  }
  return std::string(hash.data());
}

}  // namespace

Result<void> validate_password(std::string_view password, std::string_view user_name) {
  const auto begins_character = [](unsigned char byte) { return (byte & 0xc0U) != 0x80U; };
  if (static_cast<std::size_t>(std::ranges::count_if(password, begins_character)) < kPasswordLengthMin) {
    return command::refuse("password", "must have at least " + std::to_string(kPasswordLengthMin) + " characters",
                           "password_length");
  }
  if (password.starts_with(' ') || password.ends_with(' ') ||
      std::ranges::any_of(password, [](unsigned char c) { return c < ' '; })) {
    return command::refuse("password", "must not begin or end with a space, or contain control characters",
                           "password_is_visible");
  }
  if (command::normal_user_name(password) == user_name)
    return command::refuse("password", "must differ from the user name", "password_is_name");
  return {};
}

Result<std::uint32_t> store_password(store::SecretStore& secrets, std::string_view user_name,
                                     std::string_view password) {
  ESAAS_TRY(const std::string hash, argon2id(password));
  return secrets.put(store::password_id(user_name), hash);
}

bool is_password_of(const store::SecretStore& secrets, const state::Person* person, std::string_view password) {
  if (person != nullptr) {
    const auto hash = secrets.get(store::password_id(person->account().name()), person->secret_version());
    const std::string text = normalized_password(password);
    if (hash) return crypto_pwhash_str_verify(hash->c_str(), text.data(), text.size()) == 0;
  }
  std::ignore = argon2id(password);
  return false;
}

}  // namespace esaas::api::auth
