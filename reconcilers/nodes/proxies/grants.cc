#include "reconcilers/nodes/proxies/grants.h"

#include <fmt/format.h>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <ranges>
#include <set>
#include <tuple>

#include "core/base/hash.h"
#include "core/model/capabilities.h"
#include "core/state/companions.h"
#include "core/state/contents.h"
#include "core/state/node_files.h"
#include "core/state/security.h"
#include "reconcilers/companions/built_in.h"
#include "reconcilers/companions/values.h"
#include "reconcilers/engines/rest/security.h"
#include "reconcilers/plan/facts/certificates.h"
#include "reconcilers/plan/requests/policy_requests.h"

namespace esaas::reconcile {
namespace {

/// Of the subjects that are an es::RoleAddition.
constexpr char kRights[] = "rights/";

struct Grant {
  std::string name;  ///< differs with what is allowed, so tasks keep their rights during an update
  model::CompanionAccess access;
  std::string indices;
};

std::optional<Grant> grant_of(const View& view, const state::Cluster& owner, const model::NodeGroup& group) {
  if (state::is_kibana(group) && group.count() > 0)
    return Grant{"esaas-companion-kibana", model::CompanionAccess::kKibana, ".kibana*"};
  const auto* kind = model::find_companion_kind(view.settings().companions.get(), group.companion().kind());
  if (kind == nullptr || kind->access == model::CompanionAccess::kNone || group.count() == 0) return std::nullopt;
  std::string indices = companion::parameter_value(*kind, group.companion(), kind->index_parameter) + "*";
  // The role of indexers has gained rights, and a role is written only under a new name.
  const char* revision = kind->access == model::CompanionAccess::kIndex ? " 2" : "";
  const Hash hash =
      blake2b_256(fmt::format("{} {} {}{}", owner.created_seq(), static_cast<int>(kind->access), indices, revision));
  return Grant{fmt::format("esaas-companion-{}-{:.8}", group.name(), to_hex(to_bytes(hash))), kind->access,
               std::move(indices)};
}

/// What an access allows besides monitoring, as the members of a list in JSON.
struct Privileges {
  std::string_view of_x_pack;
  std::string_view of_plugin;
  std::string_view of_plugin_in_cluster = {};
};

Privileges privileges_of(model::CompanionAccess access) {
  switch (access) {
    case model::CompanionAccess::kRead:
      return {R"("read","view_index_metadata")", R"("read")", R"(,"cluster_composite_ops_ro")"};
    case model::CompanionAccess::kWrite:
      return {R"("create_index","index","auto_configure")",
              R"("create_index","index","indices:admin/mapping/auto_put")", R"(,"indices:data/write/bulk")"};
    case model::CompanionAccess::kIndex:
      return {R"("create_index","index","read","indices:admin/auto_create","indices:admin/mapping/auto_put",)"
              R"("indices:admin/refresh*")",
              R"("create_index","index","read","indices:admin/mapping/auto_put","indices:admin/refresh*")",
              R"(,"indices:data/write/bulk","indices:data/read/scroll*")"};
    case model::CompanionAccess::kSearch:
      return {R"("read","view_index_metadata","indices:admin/analyze*")",
              R"("read","indices:admin/get","indices:admin/mappings/*get*","indices:admin/aliases/get",)"
              R"("indices:admin/analyze*","indices:admin/validate/query*")",
              R"(,"cluster_composite_ops_ro")"};
    case model::CompanionAccess::kReadWrite:
      return {R"("create_index","read","write","view_index_metadata","auto_configure","indices:admin/refresh*")",
              R"("create_index","crud","indices:admin/get","indices:admin/exists","indices:admin/mappings/*get*",)"
              R"("indices:admin/mapping/auto_put","indices:admin/aliases/get","indices:admin/refresh*",)"
              R"("indices:admin/shards/search_shards")",
              R"(,"cluster_composite_ops_ro","indices:data/write/bulk","indices:data/read/scroll*")"};
    case model::CompanionAccess::kFiles:
      return {R"("view_index_metadata")", R"("indices:admin/aliases/get")", R"(,"cluster_manage_index_templates")"};
    case model::CompanionAccess::kKibana:
    case model::CompanionAccess::kNone:
    case model::CompanionAccess::kMonitor: break;
  }
  return {R"("view_index_metadata")", R"("indices:admin/aliases/get")"};
}

std::string role_body(const Grant& grant, bool is_plugin) {
  boost::json::array names;
  names.emplace_back(grant.indices);
  std::string of_rejections;
  if (grant.access == model::CompanionAccess::kIndex) {
    of_rejections = fmt::format(R"(,{{"{}":[{}],"{}":["delete"]}})", is_plugin ? "index_patterns" : "names",
                                serialize(names.emplace_back(companion::kRejectedPrefix + grant.indices)),
                                is_plugin ? "allowed_actions" : "privileges");
  }
  const Privileges privileges = privileges_of(grant.access);
  if (!is_plugin) {
    return fmt::format(R"({{"cluster":["monitor"{}],"indices":[{{"names":{},"privileges":["monitor",{}]}}{}]}})",
                       grant.access == model::CompanionAccess::kFiles ? R"(,"manage_index_templates")" : "",
                       serialize(names), privileges.of_x_pack, of_rejections);
  }
  const char* tenants =
      grant.access != model::CompanionAccess::kKibana
          ? ""
          : R"("tenant_permissions":[{"tenant_patterns":["global_tenant"],"allowed_actions":["kibana_all_write"]}],)";
  return fmt::format(R"({{{}"cluster_permissions":["cluster_monitor"{}],)"
                     R"("index_permissions":[{{"index_patterns":{},"allowed_actions":["indices_monitor",{}]}}{}]}})",
                     tenants, privileges.of_plugin_in_cluster, serialize(names), privileges.of_plugin, of_rejections);
}

std::string user_body(const Grant& grant, bool is_plugin) {
  // What Kibana itself needs changes with each version, and the engines have a role for it.
  const char* built_in = grant.access != model::CompanionAccess::kKibana ? ""
                         : is_plugin                                     ? R"(,"kibana_server")"
                                                                         : R"(,"kibana_system")";
  return fmt::format(R"({{"{}":"{}","{}":["{}"{}]}})", is_plugin ? "hash" : "password_hash", es::kHashPlaceholder,
                     is_plugin ? "opendistro_security_roles" : "roles", grant.name, built_in);
}

bool is_granted(const state::Cluster& cluster, const std::string& subject) {
  return std::ranges::count(cluster.companion_grants().subjects(), subject) != 0;
}

std::string name_in_subject(const std::string& subject) { return subject.substr(subject.find('/') + 1); }

/// Without a body the subject is deleted.
void send_grant(const View& view, Draft& draft, const std::string& subject, const std::string& body) {
  std::string method = body.empty() ? "DELETE" : "PUT";
  std::string path =
      can::kSecurityPlugin.contains(view.cluster().spec().version())
          ? fmt::format("/_plugins/_security/api/{}/{}", subject.starts_with("role/") ? "roles" : "internalusers",
                        name_in_subject(subject))
          : "/_security/" + subject;
  for (const auto& [name, request] : es::role_additions()) {
    if (subject == kRights + name) std::tie(method, path) = std::tie(request.method, request.path);
  }
  std::string refusal;  // granted_user tells it
  put_right(view, draft,
            {.purpose = std::string(body.empty() ? state::kRevokeCompanion : state::kGrantCompanion),
             .subject = subject,
             .method = method,
             .path = path,
             .body = body},
            refusal);
}

/// Subjects with their bodies: what is missing, then what nobody uses.
std::vector<std::pair<std::string, std::string>> grant_changes(const View& view) {
  const state::Cluster& cluster = view.cluster();
  const bool is_plugin = can::kSecurityPlugin.contains(cluster.spec().version());
  std::vector<const state::Cluster*> owners = view.followers();
  owners.push_back(&cluster);
  // A follower is ready for the companions of its source before the address is switched.
  if (view.source() != nullptr) owners.push_back(view.source());
  std::vector<std::pair<std::string, std::string>> changes;
  std::set<std::string> used;
  const auto want = [&](const Grant& grant) {
    used.insert(grant.name);
    if (!is_granted(cluster, "role/" + grant.name)) {
      changes.emplace_back("role/" + grant.name, role_body(grant, is_plugin));
    } else if (!is_granted(cluster, "user/" + grant.name)) {
      changes.emplace_back("user/" + grant.name, user_body(grant, is_plugin));
    }
  };
  for (const state::Cluster* owner : owners) {
    for (const state::Node& node : owner->nodes()) {
      if (may_run(node) && node.task().inputs().has_upstream()) used.insert(node.task().inputs().upstream().user());
    }
    for (const model::NodeGroup& group : owner->spec().node_groups()) {
      if (const auto grant = grant_of(view, *owner, group)) want(*grant);
    }
  }
  if (cluster.is_searched()) want({state::kSearchUser, model::CompanionAccess::kSearch, "*"});
  if (state::has_node_files(cluster.spec())) want({state::kFilesUser, model::CompanionAccess::kFiles, "esaas-files*"});
  // Once it has a user, the plugin has loaded its roles.
  if (is_plugin && !cluster.users().items().empty() && !cluster.has_outside()) {
    for (const auto& [name, request] : es::role_additions()) {
      if (!is_granted(cluster, kRights + name)) changes.emplace_back(kRights + name, request.body);
    }
  }
  for (const std::string& subject : cluster.companion_grants().subjects() | std::views::reverse) {
    if (!subject.starts_with(kRights) && !used.contains(name_in_subject(subject))) changes.emplace_back(subject, "");
  }
  return changes;
}

}  // namespace

Result<std::string> granted_user(const View& view, const model::NodeGroup& group, const state::Cluster& upstream) {
  const auto grant = grant_of(view, view.cluster(), group);
  if (!grant) return std::string();
  std::string why = "Its user in cluster " + upstream.name() + " is not created yet.";
  bool is_ready = is_granted(upstream, "user/" + grant->name);
  for (const state::ElasticsearchRequest& request : upstream.requests()) {
    if (name_in_subject(request.subject()) != grant->name) continue;
    if (request.answered()) why += " The engine refused: " + request.why();
    is_ready = is_ready && request.answered();
  }
  if (!is_ready) return fail(ErrorCode::kUnavailable, std::move(why));
  return grant->name;
}

/// One request at a time: OpenSearch keeps all users in one document, and refuses concurrent changes of it.
void reconcile_grants(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  if (!cluster.spec().security() || view.settings().companions == nullptr || view.fresh() == nullptr) return;
  if (has_plain_node(view)) return;
  for (const state::ElasticsearchRequest& request : cluster.requests()) {
    if (request.answered()) continue;
    if (request.purpose() == state::kGrantCompanion || request.purpose() == state::kRevokeCompanion) {
      return repeat_request(view, draft, request);
    }
    if (request.purpose() == es::kPutUser || request.purpose() == es::kRemoveUser) return;
  }
  for (const auto& [subject, body] : grant_changes(view)) {
    if (!draft.has_action(action::kAskElasticsearch)) send_grant(view, draft, subject, body);
  }
}

}  // namespace esaas::reconcile
