#include "reconcilers/engines/rest/security.h"

#include <fmt/format.h>

#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::es {
namespace {

std::string_view role_name(model::UserRole role) {
  if (role == model::USER_ROLE_ADMIN) return "esaas_admin";
  return role == model::USER_ROLE_WRITER ? "esaas_writer" : "esaas_reader";
}

SettingRequest adding_request(model::UserRole role, std::string_view list, std::initializer_list<const char*> actions) {
  std::string body;
  for (const char* action : actions)
    body += fmt::format(R"({}{{"op":"add","path":"{}/-","value":"{}"}})", body.empty() ? "[" : ",", list, action);
  return {"PATCH", fmt::format("/_plugins/_security/api/roles/{}", role_name(role)), body + "]"};
}

}  // namespace

std::string secret_subject(const model::ClusterUser& user) {
  return fmt::format("{}@{}", user.secret_id(), user.secret_version());
}

SettingRequest with_hash(const event::ElasticsearchRequestIntended& request, const std::string& hash) {
  return {request.method(), request.path(),
          hash.empty() ? request.body() : replaced(request.body(), kHashPlaceholder, hash)};
}

SettingRequest user_request(const event::ClusterUserChanged& change, std::string_view version) {
  const bool is_plugin = can::kSecurityPlugin.contains(version);
  const std::string users = is_plugin ? "/_plugins/_security/api/internalusers/" : "/_security/user/";
  if (!change.has_after()) return {"DELETE", users + change.before().name(), {}};
  // The user may have changed its password through the engine since, and the stored one must not come back.
  const bool keeps_password = change.has_before() && secret_subject(change.before()) == secret_subject(change.after());
  const std::string hash =
      keeps_password ? "" : fmt::format(R"("{}":"{}",)", is_plugin ? "hash" : "password_hash", kHashPlaceholder);
  return {"PUT", users + change.after().name(),
          fmt::format(R"({{{}"{}":["{}"]}})", hash, is_plugin ? "opendistro_security_roles" : "roles",
                      role_name(change.after().role()))};
}

std::vector<RoleAddition> role_additions() {
  return {{"reader-1", adding_request(model::USER_ROLE_READER, "/index_permissions/0/allowed_actions",
                                      {"indices:admin/shards/search_shards", "indices:admin/validate/query*",
                                       "indices:admin/analyze*", "indices:admin/data_stream/get"})},
          {"writer-1", adding_request(model::USER_ROLE_WRITER, "/cluster_permissions",
                                      {"cluster:admin/search/pipeline/*", "cluster:admin/tasks/cancel"})}};
}

}  // namespace esaas::es
