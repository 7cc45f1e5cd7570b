#include "reconcilers/engines/rest/security.h"

#include <fmt/format.h>
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::es {
namespace {

std::string_view role_name(model::UserRole role) {
  if (role == model::USER_ROLE_ADMIN) return "esaas_admin";
  return role == model::USER_ROLE_WRITER ? "esaas_writer" : "esaas_reader";
}

bool needs_own_role(const model::ClusterUser& user, bool lacks_roles) {
  return user.role() != model::USER_ROLE_ADMIN && (lacks_roles || !user.indices().empty());
}

std::string role_of(const model::ClusterUser& user, bool lacks_roles, bool is_plugin) {
  if (needs_own_role(user, lacks_roles)) return "esaas-user-" + user.name();
  if (lacks_roles) return is_plugin ? "all_access" : "superuser";
  return std::string(role_name(user.role()));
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

SettingRequest user_request(const event::ClusterUserChanged& change, std::string_view version, bool lacks_roles) {
  const bool is_plugin = can::kSecurityPlugin.contains(version);
  const std::string users = is_plugin ? "/_plugins/_security/api/internalusers/" : "/_security/user/";
  if (!change.has_after()) return {"DELETE", users + change.before().name(), {}};
  // The user may have changed its password through the engine since, and the stored one must not come back.
  const bool keeps_password = change.has_before() && secret_subject(change.before()) == secret_subject(change.after());
  const std::string hash =
      keeps_password ? "" : fmt::format(R"("{}":"{}",)", is_plugin ? "hash" : "password_hash", kHashPlaceholder);
  return {"PUT", users + change.after().name(),
          fmt::format(R"({{{}"{}":["{}"]}})", hash, is_plugin ? "opendistro_security_roles" : "roles",
                      role_of(change.after(), lacks_roles, is_plugin))};
}

/// Templates, pipelines and scripts apply to all indices, so a writer who is limited to some cannot change them.
std::optional<SettingRequest> role_request(const model::ClusterUser& user, std::string_view version, bool lacks_roles) {
  const bool is_plugin = can::kSecurityPlugin.contains(version);
  if (!needs_own_role(user, lacks_roles)) return std::nullopt;
  const bool writes = user.role() == model::USER_ROLE_WRITER;
  const bool has_all = user.indices().empty();
  const std::string names =
      has_all ? R"(["*"])" : serialize(boost::json::array(user.indices().begin(), user.indices().end()));
  if (!is_plugin) {
    return SettingRequest{
        "PUT", "/_security/role/" + role_of(user, lacks_roles, is_plugin),
        fmt::format(R"({{"cluster":[{}{}],"indices":[{{"names":{},"privileges":[{}]}}]}})",
                    has_all ? R"("monitor")" : R"("cluster:monitor/main","cluster:monitor/health")",
                    writes && has_all ? R"(,"manage_index_templates","manage_pipeline","manage_ilm")" : "", names,
                    writes ? R"("all")" : R"("read","view_index_metadata","monitor")")};
  }
  return SettingRequest{
      "PUT", "/_plugins/_security/api/roles/" + role_of(user, lacks_roles, is_plugin),
      fmt::format(R"({{"cluster_permissions":["cluster_composite_ops_ro","indices:data/read/scroll*",{}{}{}],)"
                  R"("index_permissions":[{{"index_patterns":{},"allowed_actions":[{}]}}]}})",
                  has_all ? R"("cluster_monitor")" : R"("cluster:monitor/main","cluster:monitor/health")",
                  writes ? R"(,"indices:data/write/bulk")" : "",
                  writes && has_all
                      ? R"(,"cluster_composite_ops","cluster_manage_index_templates","cluster_manage_pipelines")"
                      : "",
                  names,
                  writes ? R"("indices_all")"
                         : R"("read","indices_monitor","indices:admin/get","indices:admin/mappings/get")")};
}

std::vector<RoleAddition> role_additions() {
  return {{"reader-1", adding_request(model::USER_ROLE_READER, "/index_permissions/0/allowed_actions",
                                      {"indices:admin/shards/search_shards", "indices:admin/validate/query*",
                                       "indices:admin/analyze*", "indices:admin/data_stream/get"})},
          {"writer-1", adding_request(model::USER_ROLE_WRITER, "/cluster_permissions",
                                      {"cluster:admin/search/pipeline/*", "cluster:admin/tasks/cancel"})}};
}

}  // namespace esaas::es
