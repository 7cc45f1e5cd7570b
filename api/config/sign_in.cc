#include "api/config/sign_in.h"

#include "api/auth/access.h"
#include "api/http/listening.h"
#include "core/model/web_url.h"
#include "store/os/secret_file.h"

namespace esaas::api::config {
namespace {

/// HTTPS, or HTTP that stays on this machine.
bool is_protected(const model::WebUrl& url) {
  const auto address = http::parse_listen_address(url.host);
  return url.tls || url.host == "localhost" || (address && address->is_loopback());
}

auth::GroupGrant read_group(const toml::table* table, std::vector<Mistake>& mistakes) {
  TableReader reader(table, "sign_in.oidc.group.", mistakes);
  auth::GroupGrant mapping;
  std::string tenant;
  std::string role;
  reader.text("name", mapping.group);
  reader.text("tenant", tenant);
  reader.text("role", role);
  if (mapping.group.empty()) reader.mistake("name", "is required: the group's name at the identity provider");
  if (tenant.empty()) reader.mistake("tenant", "is required: a tenant's name, or * for all tenants");
  if (tenant != "*") mapping.grant.set_tenant(tenant);
  mapping.grant.set_role(auth::parse_role(role).value_or(model::TOKEN_ROLE_UNSPECIFIED));
  if (mapping.grant.role() == model::TOKEN_ROLE_UNSPECIFIED || mapping.grant.role() == model::TOKEN_ROLE_GATEWAY)
    reader.mistake("role", "must be viewer, searcher, operator, billing or admin");
  reader.done();
  return mapping;
}

auth::OidcSettings read_oidc(const toml::table* table, const std::filesystem::path& directory,
                             std::vector<Mistake>& mistakes) {
  TableReader reader(table, "sign_in.oidc.", mistakes);
  auth::OidcSettings oidc;
  reader.text("name", oidc.name);
  reader.text("issuer", oidc.issuer);
  if (const auto url = model::parse_web_url(oidc.issuer); !url || !is_protected(*url))
    reader.mistake("issuer", "must be an HTTPS URL");
  reader.text("client_id", oidc.client_id);
  if (oidc.client_id.empty()) reader.mistake("client_id", "is required");
  reader.path("client_secret_file", oidc.client_secret_file, directory);
  if (!oidc.client_secret_file.empty()) {
    if (const auto secret = store::read_secret(oidc.client_secret_file.string()); !secret)
      reader.mistake("client_secret_file", "is unusable: " + secret.error().detail);
  }
  reader.path("ca_file", oidc.ca_file, directory);
  reader.text("scopes", oidc.scopes);
  if (!oidc.scopes.empty() && !oidc.scopes.contains("openid")) reader.mistake("scopes", "must include openid");
  reader.text("name_claim", oidc.name_claim);
  reader.text("groups_claim", oidc.groups_claim);
  if (const toml::array* groups = reader.tables("group")) {
    for (const toml::node& group : *groups) oidc.groups.push_back(read_group(group.as_table(), mistakes));
  }
  if (oidc.groups.empty()) reader.mistake("group", "is required: without a mapped group nobody has a role");
  reader.done();
  return oidc;
}

}  // namespace

auth::SignInSettings read_sign_in(const toml::table* table, const HttpConfig& http,
                                  const std::filesystem::path& directory, std::vector<Mistake>& mistakes) {
  TableReader reader(table, "sign_in.", mistakes);
  auth::SignInSettings settings;
  settings.secure_cookies = !http.certificate_file.empty() || http.allow_plain_remote;
  reader.base_url("public_url", settings.public_url);
  if (!settings.public_url.empty()) {
    const auto url = model::parse_web_url(settings.public_url);
    settings.secure_cookies = !url || url->tls;
  }
  settings.session_lifetime = std::chrono::seconds(
      reader.number("session_s", static_cast<std::uint64_t>(settings.session_lifetime.count()), 60, 2'592'000));
  if (const toml::table* oidc = reader.table("oidc")) {
    settings.oidc = read_oidc(oidc, directory, mistakes);
    if (settings.public_url.empty())
      reader.mistake("public_url", "is required for single sign-on: the identity provider redirects to it");
  }
  reader.done();
  return settings;
}

}  // namespace esaas::api::config
