#include "api/routes/clusters/user_passwords.h"

#include <algorithm>

#include "api/auth/token.h"
#include "api/routes/body.h"
#include "core/base/hash.h"
#include "core/base/proto_json.h"
#include "core/state/security.h"
#include "reconcilers/runtime/tls/bcrypt.h"
#include "store/secrets/user_secret.h"

namespace esaas::api {

namespace json = boost::json;

Result<model::ClusterUser> read_user(json::object body, const state::Cluster& cluster, const std::string& name,
                                     std::string& password) {
  const model::ClusterUser* known = state::find_user(cluster, name);
  model::ClusterUser user = known == nullptr ? model::ClusterUser{} : *known;
  user.set_name(name);
  const bool sets_password = body.contains("password") || known == nullptr;
  ESAAS_TRY(password, take_text(body, "password"));
  if (const json::value* role = body.if_contains("role")) {
    model::ClusterUser given;
    ESAAS_CHECK(from_json(json::object{{"role", *role}}, given));
    user.set_role(given.role());
    body.erase("role");
  }
  if (const json::value* publish = body.if_contains("publish")) {
    if (!publish->is_bool())
      return fail(ErrorCode::kInvalidArgument, "publish: must be true or false", "publish", "type");
    publish->get_bool() ? user.set_publish(true) : user.clear_publish();
    body.erase("publish");
  }
  if (const json::value* indices = body.if_contains("indices")) {
    model::ClusterUser given;
    ESAAS_CHECK(from_json(json::object{{"indices", *indices}}, given));
    *user.mutable_indices() = given.indices();
    body.erase("indices");
  }
  ESAAS_CHECK(refuse_rest(body, "password, role, indices, publish"));
  if (user.publish() && password.empty()) {
    if (known == nullptr) password = auth::random_secret();
    if (known != nullptr && !known->publish())
      return fail(ErrorCode::kInvalidArgument,
                  "password: is required to publish a user, because only its hash is stored", "password", "required");
  }
  if (!sets_password) return user;
  if (password.empty() && known == nullptr)
    return fail(ErrorCode::kInvalidArgument, "password: is required for a new user", "password", "required");
  // Printable ASCII is what every client sends as the same bytes.
  if (password.size() < 8 || password.size() > tls::kPasswordBytesMax ||
      !std::ranges::all_of(password, [](char c) { return c >= ' ' && c <= '~'; })) {
    return fail(ErrorCode::kInvalidArgument, "password: must be 8 to 72 printable ASCII characters", "password",
                "password");
  }
  user.set_secret_id(state::user_secrets_prefix(cluster) + to_hex(to_bytes(blake2b_256(name)).substr(0, 16)));
  return user;
}

Result<std::uint32_t> keep_user_password(store::SecretStore* secrets, const model::ClusterUser& user,
                                         const std::string& password, store::SecretReferences& kept) {
  if (secrets == nullptr) return fail(ErrorCode::kUnavailable, "no secret store is available");
  ESAAS_TRY(const std::string hash, tls::bcrypt(password));
  ESAAS_TRY(const std::uint32_t version,
            secrets->put(user.secret_id(), text_of(store::UserSecret{hash, user.publish() ? password : ""})));
  kept.emplace(user.secret_id(), version);
  return version;
}

}  // namespace esaas::api
