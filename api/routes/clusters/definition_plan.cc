#include "api/routes/clusters/definition_plan.h"

#include <algorithm>

#include "api/routes/body.h"
#include "api/routes/clusters/proxy_passwords.h"
#include "api/routes/clusters/user_passwords.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/commands/checks.h"
#include "core/commands/validate.h"
#include "core/definition/changes.h"
#include "core/definition/defaults.h"
#include "core/definition/definition.h"
#include "core/definition/forms.h"
#include "core/definition/merging.h"
#include "reconcilers/companions/haproxy/runtime.h"
#include "reconcilers/runtime/tls/bcrypt.h"
#include "store/secrets/user_secret.h"

namespace esaas::api {
namespace {

namespace json = boost::json;
using Form = DefinitionRequest::Form;

const state::Tenant& tenant_of(const DefinitionRequest& request) {
  return request.tenant ? *request.tenant : state::Tenant::default_instance();
}

Result<json::object> wanted_of(const DefinitionRequest& request, const json::object& now) {
  if (request.form == Form::kMergePatch)
    return definition::listed(definition::with_patch(now, tenant_of(request), request.body));
  ESAAS_TRY(const json::object sent, definition::listed(request.body));
  if (request.form == Form::kFile) return definition::with_file(now, sent);
  json::object whole;
  for (const auto& [name, value] : sent) {
    if (!value.is_null()) whole[name] = value;
  }
  return whole;
}

/// A password that its user has already is no change.
void drop_known_passwords(json::value* users, const auto& known_users, const store::SecretStore* secrets,
                          const auto& matches) {
  if (users == nullptr || !users->is_array() || secrets == nullptr) return;
  for (const auto& known : known_users) {
    json::array& all = users->get_array();
    auto* user = std::ranges::find(all, known.name(), [](const json::value& one) { return string_at(one, {"name"}); });
    const std::string password(user == all.end() ? "" : string_at(*user, {"password"}));
    if (password.empty() || password.contains('\0')) continue;
    const auto hash = secrets->get(known.secret_id(), known.secret_version());
    if (!hash) continue;
    const store::UserSecret secret = store::read_user_secret(*hash);
    if constexpr (requires { known.publish(); }) {
      if (is_true(*user, {"publish"}) && !known.publish()) continue;  // it has to be stored now
    }
    if (matches(known.name(), password, secret.hash)) user->get_object().erase("password");
  }
}

void drop_known_passwords(json::object& listed, const model::Definition& now, const store::SecretStore* secrets) {
  json::error_code absent;
  json::value* proxies = listed.if_contains("proxies");
  drop_known_passwords(proxies == nullptr ? nullptr : proxies->find_pointer("/access/users", absent),
                       now.proxies().access().users(), secrets,
                       [](const auto& user, const auto& password, const auto& hash) {
                         return haproxy::digest_of(user, password) == hash;
                       });
  drop_known_passwords(listed.if_contains("users"), now.users(), secrets,
                       [](const auto&, const auto& password, const auto& hash) {
                         return password.size() <= tls::kPasswordBytesMax && tls::matches_bcrypt(password, hash);
                       });
}

/// Only a warm or cold tier can be emptied.
Result<void> refuse_no_nodes(const json::object& listed, const model::Definition& now) {
  const json::array& groups = array_at(listed, {"spec", "node_groups"});
  for (std::size_t at = 0; at < groups.size(); ++at) {
    const model::NodeGroup* present = state::find_group(now.spec(), string_at(groups[at], {"name"}));
    if (present == nullptr || present->count() == 0 || number_at(groups[at], {"count"}, -1) != 0) continue;
    if (command::validate_count(present, 0)) continue;
    return command::refuse("spec.node_groups[" + std::to_string(at) + "].count",
                           "must be at least 1: suspend the cluster to stop its nodes", "range");
  }
  return {};
}

template <typename T>
Result<T> within(const std::string& path, Result<T> result) {
  if (!result && !result.error().field.empty())
    definition::rename_field(result.error(), path + "." + result.error().field);
  return result;
}

Result<void> read_users(const DefinitionRequest& request, const json::array& users, store::SecretReferences* kept,
                        model::Definition& wanted) {
  if (!users.empty() && request.cluster == nullptr)
    return command::refuse("users", "can be added once the cluster exists", "cluster_exists");
  for (const json::value& item : users) {
    const std::string path = "users[" + std::to_string(wanted.users_size()) + "]";
    if (!item.is_object()) return command::refuse(path, "must be an object", "type");
    json::object body = item.get_object();
    ESAAS_TRY(const std::string name, within(path, take_text(body, "name")));
    std::string password;
    model::ClusterUser& user = *wanted.add_users();
    ESAAS_TRY(user, within(path, read_user(std::move(body), *request.cluster, name, password)));
    if (password.empty()) continue;
    ESAAS_TRY(const std::uint32_t version,
              kept == nullptr ? 0U : keep_user_password(request.secrets, user, password, *kept));
    user.set_secret_version(version);
  }
  return {};
}

Result<model::Definition> read_definition(const DefinitionRequest& request, json::object listed,
                                          store::SecretReferences* kept) {
  if (json::value* proxies = listed.if_contains("proxies"); proxies != nullptr && proxies->is_object()) {
    if (!proxies->get_object().contains("count"))
      return command::refuse("proxies.count", "is required; 0 removes the proxies", "required");
    const state::Cluster& cluster = request.cluster ? *request.cluster : state::Cluster::default_instance();
    store::SecretReferences none;
    ESAAS_CHECK(within("proxies", keep_passwords(proxies->get_object(), request.name, cluster.spec().access(),
                                                 request.secrets, kept == nullptr, kept == nullptr ? none : *kept)));
  }
  const json::array users = array_at(listed, {"users"});
  if (!users.empty()) listed.erase("users");
  model::Definition wanted;
  ESAAS_CHECK(from_json(listed, wanted));
  ESAAS_CHECK(read_users(request, users, kept, wanted));
  if (!wanted.name().empty() && wanted.name() != request.name)
    return command::refuse("name", "differs from the one in the path", "name_in_path");
  wanted.set_name(request.name);
  if (request.cluster == nullptr && wanted.tenant().empty()) wanted.set_tenant(request.default_tenant);
  return wanted;
}

/// The steps know only the cluster's own policies, but without those its tenant's apply.
void tell_policies_in_force(const model::Policies& before, const model::Policies& after,
                            std::vector<definition::Step>& steps) {
  const auto step = std::ranges::find(steps, "spec.policies", &definition::Step::path);
  if (step == steps.end()) return;
  const std::string changes = definition::changes_between(esaas::to_json(before), esaas::to_json(after));
  step->what = step->what.substr(0, step->what.find(':')) + (changes.empty() ? "" : ": " + changes);
}

bool has_password(const json::array& users) {
  return std::ranges::any_of(users, [](const json::value& user) { return !json_at(user, {"password"}).is_null(); });
}

}  // namespace

Result<DefinitionPlan> plan_definition(const DefinitionRequest& request, store::SecretReferences* kept) {
  const model::Definition now = request.cluster ? definition::definition_of(*request.cluster) : model::Definition();
  DefinitionPlan plan;
  ESAAS_TRY(plan.listed, wanted_of(request, request.cluster ? definition::shown(now) : json::object()));
  model::ClusterSpec in_force = now.spec();
  if (!in_force.has_policies()) *in_force.mutable_policies() = tenant_of(request).policies();
  definition::add_defaults(plan.listed, in_force);
  // A patch that names a password sets it, which also puts back one that was changed in the engine.
  if (kept != nullptr && request.form != Form::kMergePatch) drop_known_passwords(plan.listed, now, request.secrets);
  const auto gets_random_password = [&](const json::value& user) {
    return is_true(user, {"publish"}) &&
           std::ranges::count(now.users(), string_at(user, {"name"}), &model::ClusterUser::name) == 0;
  };
  plan.has_passwords = has_password(array_at(plan.listed, {"users"})) ||
                       std::ranges::any_of(array_at(plan.listed, {"users"}), gets_random_password) ||
                       has_password(array_at(plan.listed, {"proxies", "access", "users"}));
  const auto compare = [&]() -> Result<void> {
    ESAAS_TRY(model::Definition wanted, read_definition(request, plan.listed, kept));
    ESAAS_CHECK(refuse_no_nodes(plan.listed, now));
    if (request.form == Form::kFile || (request.form == Form::kWhole && !request.has_etag))
      plan.notes = definition::keep_autoscaled_counts(now, wanted);
    ESAAS_TRY(plan.steps, definition::steps_to(request.cluster.get(), wanted, request.companions));
    if (now.spec().has_policies() != wanted.spec().has_policies()) {
      const model::Policies& after =
          wanted.spec().has_policies() ? wanted.spec().policies() : tenant_of(request).policies();
      tell_policies_in_force(in_force.policies(), after, plan.steps);
    }
    return {};
  };
  Result<void> compared = compare();
  if (compared) return plan;
  definition::name_as_sent(compared.error(), plan.listed, request.body);
  return std::unexpected(std::move(compared).error());
}

}  // namespace esaas::api
