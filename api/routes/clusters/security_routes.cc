// What clients of a secured cluster need: its certificate authority and its users.

#include <memory>

#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/clusters/user_passwords.h"
#include "api/routes/handlers.h"
#include "api/routes/kept_secrets.h"
#include "api/routes/query.h"
#include "api/routes/read_pool.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/state/security.h"
#include "store/secrets/cluster_secret.h"

namespace esaas::api {
namespace json = boost::json;

Result<http::Response> get_security(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  json::array users;
  for (const model::ClusterUser& user : cluster->users().items()) {
    json::object& item =
        users.emplace_back(json::object{{"name", user.name()}, {"role", esaas::to_json(user)["role"]}}).as_object();
    if (user.publish()) item["publish"] = true;
    if (!user.indices().empty()) item["indices"] = json::array(user.indices().begin(), user.indices().end());
  }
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
    std::function<Result<std::uint32_t>()> keep = [secrets = call.foundation.secrets, user = user, password, kept] {
      return keep_user_password(secrets, user, password, *kept);
    };
    const auto version = co_await call.foundation.reads.run<std::uint32_t>(call.exchange, std::move(keep));
    if (!version) co_return std::unexpected(version.error());
    user.set_secret_version(*version);
  }
  auto answer = co_await submit_operation(call, std::move(options), std::move(operation));
  if (came_to_nothing(answer)) co_await forget(call, kept);
  co_return answer;
}

}  // namespace esaas::api
