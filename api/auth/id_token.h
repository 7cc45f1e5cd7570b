#pragma once
// The ID token of OpenID Connect: whether it is genuine and meant for this sign-in, and whose it is. Pure.

#include <boost/json/object.hpp>

#include <string>
#include <string_view>

#include "api/auth/settings.h"
#include "core/base/result.h"
#include "core/base/time.h"

namespace esaas::api::auth {

/// The token's claims. `key_set` is the provider's JWK Set. kUnauthenticated names the check that failed.
Result<boost::json::object> verify_id_token(const std::string& token, const boost::json::object& key_set,
                                            const OidcSettings& settings, std::string_view nonce, Time now);

/// With the grants of the person's groups.
Result<model::Account> account_of(const boost::json::object& claims, const OidcSettings& settings);

/// What a sign-in asks for, of the provider with this discovery document.
std::string scopes_for(const OidcSettings& settings, const boost::json::object& provider);

}  // namespace esaas::api::auth
