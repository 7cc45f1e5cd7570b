// What clients of a secured cluster need: its certificate authority and its users.

#include <algorithm>
#include <memory>

#include "api/routes/body.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/handlers.h"
#include "api/routes/kept_secrets.h"
#include "api/routes/query.h"
#include "api/routes/read_pool.h"
#include "api/routes/submit.h"
#include "core/base/hash.h"
#include "core/base/proto_json.h"
#include "core/state/security.h"
#include "reconcilers/runtime/tls/bcrypt.h"
#include "store/secrets/cluster_secret.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

/// What the body leaves out stays as it is. Without a password the user is complete.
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
  ESAAS_CHECK(refuse_rest(body, "password, role, reason"));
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

}  // namespace

Result<http::Response> get_security(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  json::array users;
  for (const model::ClusterUser& user : cluster->users().items())
    users.push_back(json::object{{"name", user.name()}, {"role", esaas::to_json(user)["role"]}});
  json::object object{{"enabled", cluster->spec().security()}, {"users", std::move(users)}};
  if (cluster->spec().security() && call.foundation.secrets != nullptr) {
    const auto trusted = store::trusted_authorities(*call.foundation.secrets, state::keys_of(*cluster));
    if (!trusted && trusted.error().code != ErrorCode::kNotFound) return std::unexpected(trusted.error());
    if (trusted) object["ca_certificate"] = *trusted;
    if (trusted) object["next_authority_step"] = state::name_of(state::next_authority_step(*cluster));
  }
  return http::json_response(object);
}

Answer set_user(Call& call) {
  ESAAS_CO_TRY(auto asked, read_cluster_change(call));
  auto& [options, body, operation] = asked;
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, operation.cluster));
  std::string password;
  model::ClusterUser& user = *operation.request.mutable_set_user();
  ESAAS_CO_TRY(user, read_user(std::move(body), *cluster, call.parameters[1], password));
  // A password that somebody changes meanwhile must not come back.
  if (password.empty() && !options.if_match) options.if_match = cluster->revision();
  const auto kept = std::make_shared<store::SecretReferences>();
  if (!password.empty() && !options.dry_run) {
    std::function<Result<std::uint32_t>()> keep = [secrets = call.foundation.secrets, id = user.secret_id(),
                                                   password]() -> Result<std::uint32_t> {
      if (secrets == nullptr) return fail(ErrorCode::kUnavailable, "no secret store is available");
      ESAAS_TRY(const std::string hash, tls::bcrypt(password));
      return secrets->put(id, hash);
    };
    const auto version = co_await call.foundation.reads.run<std::uint32_t>(call.exchange, std::move(keep));
    if (!version) co_return std::unexpected(version.error());
    user.set_secret_version(*version);
    kept->emplace(user.secret_id(), *version);
  }
  auto answer = co_await submit_operation(call, std::move(options), std::move(operation));
  if (came_to_nothing(answer)) co_await forget(call, kept);
  co_return answer;
}

}  // namespace esaas::api
