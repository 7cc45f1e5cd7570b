#include "api/auth/identity_provider.h"

#include <sodium.h>

#include <array>
#include <optional>

#include "api/auth/id_token.h"
#include "api/auth/token.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/base/text.h"
#include "core/base/url.h"
#include "core/model/web_url.h"
#include "reconcilers/runtime/http/fetch.h"
#include "store/os/secret_file.h"

namespace esaas::api::auth {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;

constexpr std::chrono::seconds kRequestTimeout{6};
constexpr std::chrono::minutes kMetadataLifetime{10};
constexpr std::uint64_t kResponseBytesMax = 1U << 20U;

std::unexpected<Error> provider_failed(const std::string& what) {
  return fail(ErrorCode::kUnavailable, "identity provider: " + what, "", "provider_failed");
}

std::string form_of(std::initializer_list<std::pair<std::string_view, std::string_view>> fields) {
  std::string text;
  for (const auto& [name, value] : fields)
    text.append(text.empty() ? "" : "&").append(name).append("=").append(percent_encode(value));
  return text;
}

std::string challenge_of(std::string_view verifier) {
  std::array<unsigned char, crypto_hash_sha256_BYTES> hash{};
  crypto_hash_sha256(hash.data(), reinterpret_cast<const unsigned char*>(verifier.data()), verifier.size());
  return to_base64url(hash);
}

/// OAuth encodes both parts as in a form first (RFC 6749, 2.3.1).
std::string client_authorization(std::string_view client, std::string_view secret) {
  return basic_authorization(percent_encode(client), percent_encode(secret));
}

/// A provider that speaks HTTPS does so at all of its endpoints.
Result<model::WebUrl> endpoint_of(const std::string& url, const OidcSettings& settings) {
  auto parsed = model::parse_web_url(url);
  if (parsed && (parsed->tls || settings.issuer.starts_with("http://"))) return parsed;
  return provider_failed("the endpoint \"" + url + "\" is not an HTTPS URL");
}

}  // namespace

Result<json::object> IdentityProvider::fetch(const std::string& url, http_client::Request request) const {
  ESAAS_TRY(const model::WebUrl endpoint, endpoint_of(url, settings_));
  request.target = endpoint.target;
  request.headers.emplace_back("Accept", "application/json");
  const auto tls = endpoint.tls ? http_client::trusting(settings_.ca_file) : http_client::Tls();
  if (!tls) return provider_failed(tls.error().detail);
  asio::io_context io(1);
  const auto fetched =
      http_client::wait_for(io, http_client::fetch(io, *tls, {endpoint.host, endpoint.port}, std::move(request),
                                                   kRequestTimeout, kResponseBytesMax));
  if (!fetched) return provider_failed(url + " did not respond: " + fetched.error().why);
  auto body = parse_json(fetched->body);
  const bool is_object = body && body->is_object();
  if (fetched->head.status == 200 && is_object) return std::move(body->get_object());
  return provider_failed(url + " responded " + std::to_string(fetched->head.status) + " " +
                         (is_object ? std::string(string_at(body->get_object(), {"error"})) : "without JSON"));
}

Result<json::object> IdentityProvider::metadata(Time now) {
  if (const std::lock_guard lock(mutex_); now < metadata_until_) return metadata_;
  const std::string& issuer = settings_.issuer;
  ESAAS_TRY(json::object found,
            fetch(issuer + (issuer.ends_with('/') ? "" : "/") + ".well-known/openid-configuration"));
  if (std::string(string_at(found, {"issuer"})) != issuer)
    return provider_failed("its issuer is \"" + std::string(string_at(found, {"issuer"})) +
                           "\", which differs from sign_in.oidc.issuer");
  const std::lock_guard lock(mutex_);
  metadata_ = found;
  metadata_until_ = now + kMetadataLifetime;
  return found;
}

std::string IdentityProvider::state_of(std::string_view secret) { return derived_secret("state", secret); }

Result<std::string> IdentityProvider::authorization_url(std::string_view secret, Time now) {
  ESAAS_TRY(const json::object provider, metadata(now));
  const std::string url = std::string(string_at(provider, {"authorization_endpoint"}));
  ESAAS_CHECK(endpoint_of(url, settings_));
  return url + (url.contains('?') ? "&" : "?") +
         form_of({{"response_type", "code"},
                  {"client_id", settings_.client_id},
                  {"redirect_uri", redirect_uri_},
                  {"scope", scopes_for(settings_, provider)},
                  {"state", state_of(secret)},
                  {"nonce", derived_secret("nonce", secret)},
                  {"code_challenge", challenge_of(derived_secret("verifier", secret))},
                  {"code_challenge_method", "S256"}});
}

/// The client's secret is read each time, so it can be replaced without a restart.
Result<http_client::Request> IdentityProvider::token_request(std::string_view code, std::string_view secret) const {
  http_client::Request request{.method = "POST", .headers = {{"Content-Type", "application/x-www-form-urlencoded"}}};
  request.body = form_of({{"grant_type", "authorization_code"},
                          {"code", code},
                          {"redirect_uri", redirect_uri_},
                          {"code_verifier", derived_secret("verifier", secret)}});
  if (settings_.client_secret_file.empty()) {
    request.body.append("&").append(form_of({{"client_id", settings_.client_id}}));
    return request;
  }
  ESAAS_TRY(const std::string client_secret, store::read_secret(settings_.client_secret_file.string()));
  request.headers.emplace_back("Authorization",
                               client_authorization(settings_.client_id, std::string(trimmed(client_secret))));
  return request;
}

Result<model::Account> IdentityProvider::redeem(std::string_view code, std::string_view secret, Time now) {
  ESAAS_TRY(const json::object provider, metadata(now));
  ESAAS_TRY(http_client::Request request, token_request(code, secret));
  ESAAS_TRY(const json::object tokens, fetch(std::string(string_at(provider, {"token_endpoint"})), std::move(request)));
  ESAAS_TRY(const json::object keys, fetch(std::string(string_at(provider, {"jwks_uri"}))));
  ESAAS_TRY(json::object claims, verify_id_token(std::string(string_at(tokens, {"id_token"})), keys, settings_,
                                                 derived_secret("nonce", secret), now));
  // In the code flow a provider may leave everything but the subject to its UserInfo endpoint.
  const std::string user_info = std::string(string_at(provider, {"userinfo_endpoint"}));
  if (!user_info.empty() && (!claims.contains(settings_.name_claim) || !claims.contains(settings_.groups_claim))) {
    http_client::Request asked{
        .headers = {{"Authorization", "Bearer " + std::string(string_at(tokens, {"access_token"}))}}};
    ESAAS_TRY(const json::object more, fetch(user_info, std::move(asked)));
    if (std::string(string_at(more, {"sub"})) != std::string(string_at(claims, {"sub"})))
      return provider_failed("UserInfo is about another subject");
    for (const auto& [name, value] : more) claims.emplace(name, value);
  }
  return account_of(claims, settings_);
}

}  // namespace esaas::api::auth
