#pragma once
// IdentityProvider: the client side of OpenID Connect's authorization code flow with PKCE. State, nonce and code
// verifier derive from one secret that the browser holds, so the server keeps nothing about a sign-in under way.
// Thread-safe; blocks on the network.

#include <boost/json/object.hpp>

#include <mutex>
#include <string>
#include <string_view>
#include <utility>

#include "api/auth/settings.h"
#include "core/base/result.h"
#include "core/base/time.h"
#include "reconcilers/runtime/http/message.h"

namespace esaas::api::auth {

inline constexpr std::string_view kCallbackPath = "/v1/oidc/callback";

class IdentityProvider {
 public:
  IdentityProvider(OidcSettings settings, const std::string& public_url)
      : settings_(std::move(settings)), redirect_uri_(public_url + std::string(kCallbackPath)) {}

  [[nodiscard]] const std::string& issuer() const { return settings_.issuer; }
  /// Where the browser signs in.
  Result<std::string> authorization_url(std::string_view secret, Time now);
  /// What the provider returns with the code.
  static std::string state_of(std::string_view secret);
  /// Who has signed in.
  Result<model::Account> redeem(std::string_view code, std::string_view secret, Time now);

 private:
  Result<boost::json::object> metadata(Time now);
  [[nodiscard]] Result<boost::json::object> fetch(const std::string& url, http_client::Request request = {}) const;
  [[nodiscard]] Result<http_client::Request> token_request(std::string_view code, std::string_view secret) const;

  const OidcSettings settings_;
  const std::string redirect_uri_;
  std::mutex mutex_;
  boost::json::object metadata_;
  Time metadata_until_;
};

}  // namespace esaas::api::auth
