#pragma once
// The first administrator's token: made when no administrator of all tenants has a valid one, so that a new
// installation can be used, nobody ever needs a default password, and nobody is locked out when the last one has
// expired.

#include <filesystem>

#include "core/base/result.h"
#include "core/base/time.h"
#include "reconcilers/loop/front.h"
#include "store/secrets/secret_store.h"

namespace esaas::api {

/// How long the first token is good for.
inline constexpr Duration kFirstTokenLifetime = std::chrono::hours{24 * 90};

/// Writes the token to `file` (mode 0600, replaced), issues it, and waits until that is durable. True when one was
/// made; false when there are tokens already. kDeadlineExceeded when the controller does not answer.
Result<bool> ensure_first_token(loop::Front& front, const std::filesystem::path& file, Time now);

/// The same for the account `admin` and its random password, when there is no account at all.
Result<bool> ensure_first_account(loop::Front& front, store::SecretStore& secrets, const std::filesystem::path& file);

}  // namespace esaas::api
