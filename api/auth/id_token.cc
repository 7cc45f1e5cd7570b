#include "api/auth/id_token.h"

#include <cjose/cjose.h>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <array>
#include <memory>

#include "api/auth/token.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/commands/accounts.h"

namespace esaas::api::auth {
namespace {

namespace json = boost::json;

/// Public-key signatures only: with "none" or an HMAC over a published key, anybody could sign.
constexpr std::array<std::string_view, 9> kAlgorithms{"RS256", "RS384", "RS512", "PS256", "PS384",
                                                      "PS512", "ES256", "ES384", "ES512"};
constexpr double kClockSkewSeconds = 60;

std::unexpected<Error> bad_token(const std::string& what) {
  return fail(ErrorCode::kUnauthenticated, "the ID token " + what, "", "provider_failed");
}

/// A claim is one string or a list of them.
bool claim_has(const json::object& claims, std::string_view name, std::string_view wanted) {
  const json::value* claim = claims.if_contains(name);
  if (claim == nullptr) return false;
  const auto is_wanted = [wanted](const json::value& one) {
    return one.is_string() && std::string_view(one.get_string()) == wanted;
  };
  return claim->is_array() ? std::ranges::any_of(claim->get_array(), is_wanted) : is_wanted(*claim);
}

double seconds_claim(const json::object& claims, std::string_view name) {
  const json::value* claim = claims.if_contains(name);
  return claim != nullptr && claim->is_number() ? claim->to_number<double>() : 0;
}

bool is_signed_by(cjose_jws_t* jws, const json::value& key) {
  if (!key.is_object() || std::string(string_at(key.get_object(), {"use"})) == "enc") return false;
  const char* key_id = cjose_header_get(cjose_jws_get_protected(jws), CJOSE_HDR_KID, nullptr);
  if (key_id != nullptr && std::string(string_at(key.get_object(), {"kid"})) != key_id) return false;
  const std::string text = json::serialize(key);
  const std::unique_ptr<cjose_jwk_t, decltype(&cjose_jwk_release)> jwk(
      cjose_jwk_import(text.data(), text.size(), nullptr), &cjose_jwk_release);
  return jwk != nullptr && cjose_jws_verify(jws, jwk.get(), nullptr);
}

Result<json::object> signed_claims(const std::string& token, const json::object& key_set) {
  const std::unique_ptr<cjose_jws_t, decltype(&cjose_jws_release)> jws(
      cjose_jws_import(token.data(), token.size(), nullptr), &cjose_jws_release);
  if (jws == nullptr) return bad_token("is not a signed JWT");
  const char* algorithm = cjose_header_get(cjose_jws_get_protected(jws.get()), CJOSE_HDR_ALG, nullptr);
  if (algorithm == nullptr || std::ranges::find(kAlgorithms, std::string_view(algorithm)) == kAlgorithms.end())
    return bad_token("must be signed with RSA or ECDSA");
  const auto has_signed = [&](const json::value& key) { return is_signed_by(jws.get(), key); };
  if (std::ranges::none_of(array_at(key_set, {"keys"}), has_signed))
    return bad_token("is not signed by a key of the provider");
  std::uint8_t* bytes = nullptr;
  std::size_t size = 0;
  if (!cjose_jws_get_plaintext(jws.get(), &bytes, &size, nullptr)) return bad_token("has no claims");
  auto claims = parse_json({reinterpret_cast<const char*>(bytes), size});
  if (!claims || !claims->is_object()) return bad_token("has no claims");
  return std::move(claims->get_object());
}

}  // namespace

Result<json::object> verify_id_token(const std::string& token, const json::object& key_set,
                                     const OidcSettings& settings, std::string_view nonce, Time now) {
  ESAAS_TRY(json::object claims, signed_claims(token, key_set));
  if (std::string(string_at(claims, {"iss"})) != settings.issuer) return bad_token("is from another issuer");
  if (!claim_has(claims, "aud", settings.client_id) ||
      (claims.contains("azp") && std::string(string_at(claims, {"azp"})) != settings.client_id))
    return bad_token("is for another client");
  const double seconds = static_cast<double>(to_us(now)) / 1e6;
  if (seconds_claim(claims, "exp") + kClockSkewSeconds < seconds) return bad_token("has expired");
  if (seconds_claim(claims, "nbf") - kClockSkewSeconds > seconds) return bad_token("is not valid yet");
  if (!is_same_secret(std::string(string_at(claims, {"nonce"})), nonce)) return bad_token("is for another sign-in");
  if (std::string(string_at(claims, {"sub"})).empty()) return bad_token("has no subject");
  return claims;
}

Result<model::Account> account_of(const json::object& claims, const OidcSettings& settings) {
  model::Account account;
  account.set_name(command::normal_user_name(std::string(string_at(claims, {settings.name_claim}))));
  if (const auto valid = command::validate_user_name(account.name()); !valid) {
    return bad_token("has no usable user name in the claim " + settings.name_claim + " (" + valid.error().detail + ")");
  }
  account.set_display_name(std::string(string_at(claims, {"name"})));
  account.set_identity(settings.issuer + " " + std::string(string_at(claims, {"sub"})));
  if (!claims.contains(settings.groups_claim) && object_at(claims, {"_claim_names"}).contains(settings.groups_claim)) {
    return bad_token(
        "only points to the groups, because there are too many: have the provider send the groups that are assigned "
        "to the application, or map its roles");
  }
  // Anybody may claim an address that nobody has verified.
  if (settings.groups_claim == "email" && text_at(claims, {"email_verified"}) == "false") return account;
  for (const GroupGrant& mapping : settings.groups) {
    if (claim_has(claims, settings.groups_claim, mapping.group)) *account.add_grants() = mapping.grant;
  }
  return account;
}

/// `groups` is no standard scope. Entra ID, Google and Keycloak reject a sign-in that asks for a scope which they do
/// not list. Other providers may need it without listing it.
std::string scopes_for(const OidcSettings& settings, const json::object& provider) {
  if (!settings.scopes.empty()) return settings.scopes;
  const bool is_strict = provider.contains("msgraph_host") || settings.issuer == "https://accounts.google.com" ||
                         string_at(provider, {"authorization_endpoint"}).ends_with("/protocol/openid-connect/auth");
  std::string scopes = "openid profile";
  if (settings.name_claim == "email" || settings.groups_claim == "email") scopes += " email";
  return !is_strict || claim_has(provider, "scopes_supported", "groups") ? scopes + " groups" : scopes;
}

}  // namespace esaas::api::auth
