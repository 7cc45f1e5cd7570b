#pragma once
// How people sign in: the table [sign_in] of the configuration. Plain values.

#include <chrono>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "core/model/model.pb.h"

namespace esaas::api::auth {

/// Members of a group at the identity provider have this role.
struct GroupGrant {
  std::string group;
  model::Grant grant;
};

struct OidcSettings {
  std::string name = "Single sign-on";  ///< shown on the button
  std::string issuer;
  std::string client_id;
  std::filesystem::path client_secret_file;  ///< empty: a public client
  std::filesystem::path ca_file;             ///< empty: the system's
  std::string scopes;                        ///< empty: by scopes_for
  std::string name_claim = "preferred_username";
  std::string groups_claim = "groups";
  std::vector<GroupGrant> groups;
};

struct SignInSettings {
  std::string public_url;  ///< at which browsers reach the console, without a path
  bool secure_cookies = false;
  std::chrono::seconds session_lifetime{12 * 3600};
  std::optional<OidcSettings> oidc;
};

}  // namespace esaas::api::auth
