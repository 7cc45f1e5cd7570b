#include "core/commands/cluster_security.h"

#include <algorithm>
#include <array>

#include "core/commands/checks.h"
#include "core/commands/validate.h"
#include "core/events/event.pb.h"
#include "core/state/node_facts.h"
#include "core/state/security.h"

namespace esaas::command {
namespace {

constexpr int kClusterUsersMax = 200;
constexpr const char* kFitsSecurity = "fits_security";
constexpr const char* kNoProxyUsers =
    "the nodes of a secured cluster check passwords themselves: use `esaas cluster user` in place of proxy users";

Result<void> validate_user_name(const std::string& name) {
  ESAAS_CHECK(validate_word(name, "name", "._@-", 64));
  if (!is_lower(name.front()) && !is_upper(name.front()) && !is_digit(name.front())) {
    return refuse("name", "must begin with a letter or a digit", "characters");
  }
  constexpr std::array kReserved{"esaas",           "elastic",      "kibana",     "kibana_system",
                                 "logstash_system", "beats_system", "apm_system", "remote_monitoring_user"};
  if (std::ranges::find(kReserved, name) == kReserved.end() && !name.starts_with("esaas-companion-")) return {};
  return refuse("name", name + " is reserved for the controller or the engine", "reserved");
}

Result<void> check_user(const state::Cluster& cluster, const model::ClusterUser& user) {
  const model::ClusterUser* known = state::find_user(cluster, user.name());
  if (known == nullptr && cluster.users().items_size() >= kClusterUsersMax) {
    return refuse("name", "the cluster would have more than " + std::to_string(kClusterUsersMax) + " users",
                  "users_max");
  }
  // A user that came with a copy keeps the source's secret.
  const bool is_kept = known != nullptr && known->secret_id() == user.secret_id();
  if (is_kept || user.secret_id().starts_with(state::user_secrets_prefix(cluster))) return {};
  return refuse("secret_id", "is not a secret of cluster " + cluster.name(), "secret_of_the_cluster");
}

/// A proxy gets its certificates with each list of servers, and needs no restart for them.
bool lacks_last_step(const state::Cluster& cluster, const state::Node& node) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  if (group == nullptr || !state::may_run(node) || !node.task().has_inputs() || !cluster.has_authority_steps())
    return false;
  if (state::is_proxy(*group)) return node.servers_applied_seq() < cluster.servers_seq();
  const model::LaunchInputs& inputs = node.task().inputs();
  if (!state::is_companion(*group)) return inputs.authority_steps() != cluster.authority_steps();
  return inputs.upstream().cluster() == cluster.name() && inputs.upstream().keys() != state::keys_of(cluster);
}

}  // namespace

Result<void> validate(const model::SetSecurity& request) {
  if (!request.has_enabled()) return refuse("enabled", "is missing", "required");
  return {};
}

Result<void> validate(const model::ClusterUser& request) {
  constexpr int kPatternsMax = 100;
  ESAAS_CHECK(validate_user_name(request.name()));
  if (request.role() == model::USER_ROLE_UNSPECIFIED)
    return refuse("role", "must be reader, writer or admin", "required");
  if (request.indices_size() > kPatternsMax)
    return refuse("indices", "has too many entries; the maximum is " + std::to_string(kPatternsMax), "indices_max");
  if (!request.indices().empty() && request.role() == model::USER_ROLE_ADMIN)
    return refuse("indices", "cannot limit an admin, who could change that", "indices_of_admin");
  for (const std::string& pattern : request.indices()) ESAAS_CHECK(validate_word(pattern, "indices", "._-+*", 255));
  return validate_word(request.secret_id(), "secret_id", "._/-", 128);
}

Result<void> validate(const model::RemoveUser& request) { return validate_user_name(request.name()); }

Result<void> check_fits_security(const model::ClusterSpec& spec) {
  if (!spec.access().users().empty()) return fail(ErrorCode::kConflict, kNoProxyUsers, "", kFitsSecurity);
  return {};
}

Result<void> check_security(const state::Cluster& cluster, const model::Request& request) {
  if (!cluster.spec().security()) {
    if (!request.has_set_user() && !request.has_remove_user()) return {};
    return fail(ErrorCode::kConflict,
                "cluster " + cluster.name() +
                    " has no security: its nodes answer anyone who reaches them. Turn it on with `esaas cluster "
                    "security`, or give its proxies users",
                "", kFitsSecurity);
  }
  if (!request.proxies().access().users().empty()) return refuse("access.users", kNoProxyUsers, kFitsSecurity);
  if (request.has_set_user()) return check_user(cluster, request.set_user());
  if (request.has_remove_user() && state::find_user(cluster, request.remove_user().name()) == nullptr) {
    return fail(ErrorCode::kNotFound, "cluster " + cluster.name() + " has no user " + request.remove_user().name());
  }
  return {};
}

Result<void> check_authority_step(const state::Cluster& cluster, model::AuthorityStep step) {
  const std::string& name = cluster.name();
  if (!cluster.spec().security() || !state::has_used_keys(cluster))
    return fail(ErrorCode::kConflict, "cluster " + name + " has no certificate authority in use", "authority",
                kFitsSecurity);
  const model::AuthorityStep next = state::next_authority_step(cluster);
  if (step != next) {
    return fail(ErrorCode::kConflict,
                "the steps are add, use and drop, and the next one is " + std::string(state::name_of(next)),
                "authority", "steps_in_order");
  }
  const auto behind =
      std::ranges::find_if(cluster.nodes(), [&](const auto& node) { return lacks_last_step(cluster, node); });
  if (behind == cluster.nodes().end()) return {};
  const bool is_companion = state::is_companion(*state::find_group(cluster.spec(), behind->group()));
  return fail(
      ErrorCode::kConflict,
      behind->name() +
          " has not taken the step before yet, and would be cut off. Wait for it, or run: esaas cluster restart " +
          name + (is_companion ? " --group " + behind->group() : ""),
      "authority", "step_is_complete");
}

/// The reconcilers rehearse it, and then find that it needs a full restart.
Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::SetSecurity& request) {
  ESAAS_CHECK(must_run(cluster));
  if (request.enabled() == cluster.spec().security()) {
    return refuse("enabled", request.enabled() ? "security is already on" : "security is already off",
                  "changes_something");
  }
  if (request.enabled()) ESAAS_CHECK(check_fits_security(cluster.spec()));
  ESAAS_CHECK(validate_confirm(request.confirm(), cluster.name(),
                               "all nodes restart at once, and clients must change between http and https"));
  Events events{started(id)};
  events.emplace_back().mutable_security_changed()->set_enabled(request.enabled());
  return events;
}

}  // namespace esaas::command
