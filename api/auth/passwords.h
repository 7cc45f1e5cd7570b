#pragma once
// Passwords of local accounts, stored as Argon2id hashes in the secret store. One hash takes 64 MiB and tens of
// milliseconds, so none is computed on an HTTP thread. Thread-safe.

#include <cstdint>
#include <string_view>

#include "core/state/state.pb.h"
#include "store/secrets/secret_store.h"

namespace esaas::api::auth {

inline constexpr std::size_t kPasswordLengthMin = 12;  ///< in characters
inline constexpr std::size_t kPasswordBytesMax = 1024;

/// Length counts; there are no rules of composition.
Result<void> validate_password(std::string_view password, std::string_view user_name);

/// The secret's version.
Result<std::uint32_t> store_password(store::SecretStore& secrets, std::string_view user_name,
                                     std::string_view password);

/// Takes as long when `person` is null or has no password, so that the time does not tell which accounts exist.
bool is_password_of(const store::SecretStore& secrets, const state::Person* person, std::string_view password);

}  // namespace esaas::api::auth
